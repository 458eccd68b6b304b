//! `porthole reach`: whether one workload can connect to another, hop by hop.

use porthole_base::i18n::{Lang, Phrase};
use porthole_base::span::Span;
use porthole_base::{phrase, text};
use porthole_diagnose::reach::{self, Hop, Outcome, Reach};
use porthole_export::clean::printable;
use porthole_export::document::{Block, Quotation};
use porthole_share::outgoing::Outgoing;
use serde_json::{Value, json};

use super::{Command, EXIT_CODES, EXIT_NOT_KUBECTL, Operands, Table};
use crate::analysis::analyzed;
use crate::flags::{COLOR, FORMAT, JSON, MASK, MAX_MEMORY};
use crate::options::{Format, Options};
use crate::output::{print_blocks, print_json};
use crate::share;
use crate::{FOUND, NOT_KUBECTL};

/// Exit code: the text does not show enough to decide.
const UNDECIDED: u8 = 4;
/// Characters of a sentence or a quoted line.
const MAX_CHARS: usize = 1000;

pub(crate) const REACH: Command = Command {
    name: "reach",
    operands: Operands::Paths(text!("FROM TO PATH...", "来源 目标 路径...")),
    summary: text!("check whether one workload can connect to another", "判断一个工作负载能否连接另一个"),
    paragraphs: &[
        text!(
            "Checks whether one workload can connect to another, hop by hop: DNS, the Service, its pods and the NetworkPolicies at both \
            ends. Any assumptions are listed. No real connection is made.",
            "判断一个工作负载能否连接另一个。逐跳检查 DNS、Service、它的 Pod 以及两端的 NetworkPolicy，并说明做了哪些假设。\
            不会发起任何连接。"
        ),
        text!(
            "FROM is a workload or a pod: NAME, NAMESPACE/NAME, KIND/NAME or KIND/NAMESPACE/NAME. TO takes the same forms, or a Service, \
            a DNS name, an IP address or a URL. It may end in :PORT or :PORT/udp. If a Service and a workload have the same name, TO means \
            the Service. PATH is the same as for diagnose.",
            "来源是工作负载或 Pod：名称、命名空间/名称、类型/名称，或 类型/命名空间/名称。目标的写法相同，也可以是 Service、域名、\
            IP 地址或 URL，末尾可加 :端口 或 :端口/udp。Service 与工作负载同名时，目标指 Service。路径的写法与 diagnose 相同。"
        ),
    ],
    flags: &[FORMAT, JSON, MASK, MAX_MEMORY, COLOR],
    tables: &[Table {
        title: EXIT_CODES,
        rows: &[
            ("0", text!("FROM can reach TO", "来源可以访问目标")),
            ("1", text!("usage error, unknown or ambiguous name, or unreadable file", "用法错误、名称不存在或有歧义，或文件无法读取")),
            EXIT_NOT_KUBECTL,
            ("3", text!("FROM cannot reach TO", "来源无法访问目标")),
            ("4", text!("not enough information to decide", "输入不足以判断")),
        ],
    }],
    examples: &["porthole reach web db:5432 manifests/", "porthole reach shop/web http://api.billing porthole.txt"],
    run: check,
};

fn check(options: &Options) -> Result<u8, Phrase> {
    let [from, to, ..] = options.words.as_slice() else {
        return Err(options.usage_error(&phrase!("reach requires a source, a destination and a path", "reach 需要来源、目标和路径")));
    };
    let (session, report) = analyzed(&options.paths(2)?, options)?;
    let outgoing = share::for_format(&session, &report, options)?;
    let report = outgoing.as_ref().map_or(&report, Outgoing::report);
    let quote = |span| outgoing.as_ref().map_or_else(|| session.line_text(span), |outgoing| outgoing.line_text(span));
    if !report.understood() {
        return Ok(NOT_KUBECTL);
    }
    let lang = options.lang;
    let answer = reach::reach(&report.cluster, &from.to_string_lossy(), &to.to_string_lossy())
        .map_err(|problem| Phrase::untranslated(translate(&problem, lang)))?;
    match options.format {
        Format::Json => print_json(&to_json(&answer, &quote, lang)),
        Format::Text | Format::Markdown | Format::Assistant => print_blocks(&blocks(&answer, &quote, lang), options),
    }?;
    Ok(match answer.outcome {
        Outcome::Passes => 0,
        Outcome::Fails => FOUND,
        _ => UNDECIDED,
    })
}

fn translate(phrase: &Phrase, lang: Lang) -> String {
    printable(phrase.get(lang), MAX_CHARS)
}

/// Gives the file, the number and the text of a line.
type Quote<'a> = dyn Fn(Span) -> (String, u32, String) + 'a;

fn line(hop: &Hop, quote: &Quote<'_>) -> Option<(String, u32, String)> {
    let (source, number, quoted) = quote(hop.line?);
    Some((printable(&source, MAX_CHARS), number, printable(&quoted, MAX_CHARS)))
}

pub(crate) fn blocks(answer: &Reach, quote: &Quote<'_>, lang: Lang) -> Vec<Block> {
    let mut blocks = vec![Block::Title(translate(&answer.title, lang))];
    for hop in &answer.hops {
        let label =
            phrase!("{stage}: {outcome}", "{stage}：{outcome}", stage = hop.stage.label().phrase(), outcome = hop.outcome.label().phrase());
        blocks.extend([Block::Label(translate(&label, lang)), Block::Paragraph(translate(&hop.what, lang))]);
        if let Some((source, number, text)) = line(hop, quote) {
            blocks.push(Block::Quotes(vec![Quotation { place: format!("{source}:{number}"), text, note: String::new() }]));
        }
    }
    blocks.push(Block::Label(translate(&phrase!("Assumptions (not shown in the input)", "以下为假设，文本中没有显示"), lang)));
    blocks.extend(answer.assumptions.iter().map(|it| Block::Item { depth: 0, text: translate(it, lang) }));
    blocks
}

fn to_json(answer: &Reach, quote: &Quote<'_>, lang: Lang) -> Value {
    let hop = |it: &Hop| {
        let evidence = line(it, quote).map(|(source, number, text)| json!({ "source": source, "line": number, "text": text }));
        json!({ "stage": it.stage.id(), "outcome": it.outcome.id(), "what": translate(&it.what, lang), "evidence": evidence })
    };
    json!({
        "schema": 1,
        "title": translate(&answer.title, lang),
        "outcome": answer.outcome.id(),
        "hops": answer.hops.iter().map(hop).collect::<Vec<_>>(),
        "assumptions": answer.assumptions.iter().map(|it| translate(it, lang)).collect::<Vec<_>>(),
    })
}

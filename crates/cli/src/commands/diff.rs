//! `porthole diff`: two paths → the changes between them.

use std::ffi::OsStr;

use porthole_base::i18n::Phrase;
use porthole_base::span::Span;
use porthole_base::{phrase, text};
use porthole_diagnose::recovery::outcome::Outcome;
use porthole_diagnose::result::finding::Severity;
use porthole_explain::compare::compare;
use porthole_explain::compare::comparison::Comparison;
use porthole_export::clean::printable;
use porthole_export::compared::compose_comparison;
use porthole_export::json::compared::compared_json;
use porthole_export::line::Line;
use porthole_export::shared_comparison::shared_sides;
use porthole_export::short_comparison::short_comparison;
use porthole_session::Session;
use porthole_session::report::Report;
use porthole_share::outgoing::contents::Contents;

use super::{Command, EXIT_CODES, EXIT_FOUND, Operands, Table};
use crate::analysis::{analyze, apply_masks, session, warn_of_stops, warn_of_unused_masks};
use crate::flags::{COLOR, DISMISS, FAIL_ON, FORMAT, JSON, MASK, MAX_MEMORY, VERBOSE};
use crate::options::{Format, Options};
use crate::output::{print_blocks, print_json, print_report_text};
use crate::report::check_dismissals;
use crate::share;
use crate::{FOUND, NOT_KUBECTL};

pub(crate) const DIFF: Command = Command {
    name: "diff",
    operands: Operands::Paths(text!("BEFORE AFTER", "之前 之后")),
    summary: text!("compare two outputs from the same cluster", "指出同一集群的两次输出之间有哪些变化"),
    paragraphs: &[
        text!(
            "Compares two outputs from the same cluster: how its incidents changed, and what is better, worse, new or gone, with evidence \
            from both. The most important change comes first.",
            "指出同一集群的两次输出之间有哪些变化：各故障的变化，哪些对象好转、变差、新出现或消失，并给出两份文本中的原文。\
            第一行是最重要的变化。"
        ),
        text!(
            "Each argument is a file, a folder of outputs captured together, an archive, or - for standard input. The order does not \
            matter if ages or timestamps show which is older. An object is reported as gone only if the newer output would have listed it.",
            "两者各是一个文件、目录、归档文件，或用 - 表示标准输入；一个目录保存同一时刻的多份输出。如果能从文本中的 AGE 或时间判断\
            哪一份更旧，先后顺序无关紧要。只有较新的文本本应列出某个对象时，才会说它消失了。"
        ),
    ],
    flags: &[
        VERBOSE.with_help(text!("list more incidents and changes, with their evidence", "列出更多故障和变化，以及它们的依据")),
        FORMAT,
        JSON,
        FAIL_ON.with_help(text!(
            "exit with code 3 if an incident of this severity or higher is new or worse",
            "有达到该严重程度的故障新出现或变差时，以退出码 3 退出"
        )),
        DISMISS.with_help(text!("ignore a rule's findings", "忽略该规则报告的问题")),
        MASK,
        MAX_MEMORY,
        COLOR,
    ],
    tables: &[Table {
        title: EXIT_CODES,
        rows: &[
            ("0", text!("both inputs were recognised, with or without changes", "两份输入都已识别，无论有什么变化")),
            ("1", text!("usage error or unreadable file", "用法错误，或文件无法读取")),
            ("2", text!("one of the inputs contains no kubectl output", "其中一份输入没有任何 kubectl 输出")),
            EXIT_FOUND,
        ],
    }],
    examples: &["porthole diff yesterday/ today/", "kubectl get pods -A -o wide | porthole diff pods-before.txt -"],
    run: diff,
};

fn diff(options: &Options) -> Result<u8, Phrase> {
    let [before, after] = options.words.as_slice() else {
        let problem = phrase!("diff requires two paths, the earlier and the later output", "diff 需要两个路径：较早的输出和较晚的输出");
        return Err(options.usage_error(&problem));
    };
    check_dismissals(options)?;
    let lang = options.lang;
    let (one, first, masked_in_first) = read(before, 0, options)?;
    let (other, second, masked_in_second) = read(after, u32::try_from(first.sources.len()).unwrap_or(u32::MAX), options)?;
    warn_of_unused_masks(&masked_in_first.iter().zip(masked_in_second).map(|(a, b)| a + b).collect::<Vec<_>>(), lang);
    warn_of_stops(&first, lang);
    warn_of_stops(&second, lang);
    let (before, after) = (before.to_string_lossy(), after.to_string_lossy());
    print_comparison([(&one, &first), (&other, &second)], [&before, &after], false, options)
}

/// Prints the changes between two sides, and returns the exit code. `is_turned` says that a user has reversed their order.
pub(crate) fn print_comparison(
    sides: [(&Session, &Report); 2],
    [before, after]: [&str; 2],
    is_turned: bool,
    options: &Options,
) -> Result<u8, Phrase> {
    let ([(one, first), (other, second)], lang) = (sides, options.lang);
    let own = compare(first, second, is_turned);
    let shared = share::is_for_others(options).then(|| {
        let [one, other] = shared_sides(sides, &Contents::default(), is_turned);
        [one.clone(), other.after(&one)]
    });
    let of_shared = shared.as_ref().map(|[one, other]| compare(one.report(), other.report(), is_turned));
    let comparison = of_shared.as_ref().unwrap_or(&own);
    let quote = |span: Span| {
        let is_first = |report: &Report| (span.source.0 as usize) < report.sources.len();
        Line::from(match &shared {
            Some([one, other]) => if is_first(one.report()) { one } else { other }.line_text(span),
            None => if is_first(first) { one } else { other }.line_text(span),
        })
    };
    let (before, after) = (options.masks.apply(before), options.masks.apply(after));
    let names = if comparison.swapped { (&*after, &*before) } else { (&*before, &*after) };
    match options.format {
        Format::Json => print_json(&compared_json(comparison, names, lang, &quote)),
        Format::Text if !options.verbose => {
            let blocks = short_comparison(comparison, names, lang, &quote);
            let is_whole = blocks.len() == compose_comparison(comparison, names, lang, &quote).len();
            let more = if is_whole { Phrase::default() } else { phrase!("more changes and evidence", "更多变化和依据") };
            print_report_text(&blocks, &more, &printable(comparison.headline.get(lang), usize::MAX), options)
        }
        Format::Text | Format::Markdown | Format::Assistant => print_blocks(&compose_comparison(comparison, names, lang, &quote), options),
    }?;
    Ok(if first.understood() && second.understood() { verdict(&own, options.fail_on) } else { NOT_KUBECTL })
}

/// Reads one side of the comparison, and counts the occurrences of each mask. Sources are numbered from `from`, so that spans of the two
/// sides never collide.
fn read(path: &OsStr, from: u32, options: &Options) -> Result<(Session, Report, Vec<usize>), Phrase> {
    let mut session = session(&[path.into()], options)?;
    session.number_from(from);
    session.dismiss(options.dismissals.clone());
    let counts = apply_masks(&mut session, &options.masks);
    let report = analyze(&mut session);
    Ok((session, report, counts))
}

/// The exit code of a comparison.
fn verdict(it: &Comparison, fail_on: Option<Severity>) -> u8 {
    let worse = |least: Severity| it.story.iter().any(|it| matches!(it.fate, Outcome::New | Outcome::Worse) && it.severity >= least);
    if fail_on.is_some_and(worse) { FOUND } else { 0 }
}

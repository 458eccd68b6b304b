//! `porthole explain` and `porthole rules`.

use porthole_base::i18n::Phrase;
use porthole_base::{phrase, text};
use porthole_export::clean::printable;
use porthole_export::handbook;
use porthole_export::json::handbook::{explanation_json, rules_json};

use super::{Command, Operands};
use crate::flags::{COLOR, FORMAT, JSON};
use crate::options::{Format, Options};
use crate::output::{print_blocks, print_json};
use crate::typos::{nearest, with_suggestion};

pub(crate) const EXPLAIN: Command = Command {
    name: "explain",
    operands: Operands::Named(text!("NAME", "名称")),
    summary: text!("explain a component, kind, state, rule or flag", "说明一个组件、资源类型、状态、规则或参数"),
    paragraphs: &[text!(
        "Explains a component, a kind, a state, an exit code, a rule or a flag of a Kubernetes component.",
        "说明一个组件、资源类型、状态、退出码、规则，或 Kubernetes 组件的参数。"
    )],
    flags: &[FORMAT, JSON, COLOR],
    tables: &[],
    examples: &["porthole explain etcd", "porthole explain CrashLoopBackOff", "porthole explain kube-apiserver --etcd-servers"],
    run: explain,
};

pub(crate) const RULES: Command = Command {
    name: "rules",
    operands: Operands::None,
    summary: text!("list the diagnostic rules", "列出检查的所有问题"),
    paragraphs: &[text!("Lists each rule with its id and the output that it needs.", "列出每条规则的 id 及其所需的输出。")],
    flags: &[FORMAT, JSON, COLOR],
    tables: &[],
    examples: &[],
    run: rules,
};

fn rules(options: &Options) -> Result<u8, Phrase> {
    match options.format {
        Format::Json => print_json(&rules_json(options.lang)),
        Format::Text | Format::Markdown | Format::Assistant => print_blocks(&handbook::rules(options.lang), options),
    }
    .map(|()| 0)
}

fn explain(options: &Options) -> Result<u8, Phrase> {
    if options.words.is_empty() {
        return Err(phrase!(
            "explain requires the name of a component, kind, state, rule or flag, for example: porthole explain etcd",
            "explain 需要一个名称：组件、资源类型、状态、规则或参数，例如：porthole explain etcd",
        ));
    }
    let name = options.words.iter().map(|word| word.to_string_lossy()).collect::<Vec<_>>().join(" ");
    let blocks = handbook::explain(&name, options.lang);
    if blocks.is_empty() {
        let problem = phrase!("no explanation for \"{name}\"", "没有关于 \"{name}\" 的说明", name = printable(&name, 200));
        return Err(phrase!(
            "{problem}; to list the rules, run: {program} rules",
            "{problem}；执行 {program} rules 可列出所有规则",
            problem = with_suggestion(problem, nearest(&name, handbook::names())),
            program = options.program(),
        ));
    }
    match options.format {
        Format::Json => print_json(&explanation_json(&name, options.lang)),
        Format::Text | Format::Markdown | Format::Assistant => print_blocks(&blocks, options),
    }
    .map(|()| 0)
}

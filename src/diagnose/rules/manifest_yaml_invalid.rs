//! A hand-written manifest is not valid YAML. The reader finds the line and the reason.

use std::collections::BTreeMap;

use crate::base::span::Span;
use crate::diagnose::families::wiring::dry_run;
use crate::diagnose::rule::prelude::*;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule =
    Rule { summary: text!("A manifest is not valid YAML.", "清单不是合法的 YAML。"), needs: "manifests", check, ..Rule::DEFAULT };

/// Maximum number of lines that one finding quotes.
const MAX_LINES: usize = 5;

fn check(cluster: &Cluster) -> Vec<Finding> {
    let notes = &cluster.graph.notes;
    let is_bundle = cluster.shows_state();
    let mut by_reason: BTreeMap<&Phrase, Vec<Span>> = BTreeMap::new();
    for error in &notes.syntax_errors {
        let is_template = notes.template.is_some_and(|it| it.source == error.span.source);
        let is_unchosen = is_bundle && cluster.provenance.is_collected(error.span);
        if !is_template && !is_unchosen {
            by_reason.entry(&error.reason).or_default().push(error.span);
        }
    }
    by_reason.into_iter().filter_map(|(reason, lines)| finding(reason, &lines)).collect()
}

fn finding(reason: &Phrase, lines: &[Span]) -> Option<Finding> {
    let (first, others) = lines.split_first()?;
    let proof = others.iter().take(MAX_LINES - 1).fold(Proof::new(*first, reason.clone()), |proof, line| proof.and(*line, reason.clone()));
    Some(
        Finding::warning(phrase!("Invalid YAML: {reason}", "YAML 不合法：{reason}", reason = reason))
            .why(phrase!("kubectl cannot parse this document, so it is not applied.", "kubectl 无法解析这个文档，因此不会应用它。"))
            .fix(phrase!(
                "Correct the quoted line and check the file again: only the first syntax error in each document is shown. If \
                your file differs from this text, paste it again with its indentation intact.",
                "修正引用的这一行，然后重新检查文件：每个文档只显示第一个语法错误。如果你的文件与这段文本不同，请保留缩进重新粘贴。"
            ))
            .run(dry_run())
            .proof(proof),
    )
}

//! A hand-written manifest is not valid YAML. The reader finds the line and the reason.

use std::collections::BTreeMap;

use porthole_base::span::Span;

use crate::families::wiring::dry_run;
use crate::prelude::*;
use crate::texts::rules_manifest_yaml_invalid as texts;

pub(super) const RULE: Rule =
    Rule { summary: texts::summary(), needs: "manifests", depth: Depth::Cause, site: &[Site::Kubectl], check, ..Rule::DEFAULT };

/// Maximum number of lines that one finding quotes.
const MAX_LINES: usize = 5;

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let notes = &input.graph.notes;
    let is_bundle = input.shows_state();
    let mut by_reason: BTreeMap<Wording, Vec<Span>> = BTreeMap::new();
    for error in &notes.syntax_errors {
        let is_template = notes.template.is_some_and(|it| it.source == error.span.source);
        let is_unchosen = is_bundle && input.provenance.is_collected(error.span);
        if !is_template && !is_unchosen {
            by_reason.entry(error.reason.wording()).or_default().push(error.span);
        }
    }
    by_reason.into_iter().filter_map(|(reason, lines)| finding(&reason, &lines)).collect()
}

fn finding(reason: &Wording, lines: &[Span]) -> Option<Candidate> {
    let (first, others) = lines.split_first()?;
    let proof = others.iter().take(MAX_LINES - 1).fold(Proof::new(*first, reason.clone()), |proof, line| proof.and(*line, reason.clone()));
    Some(Candidate::warning(say!(title, reason)).why(say!(why)).fix(say!(fix)).run(dry_run()).proof(proof))
}

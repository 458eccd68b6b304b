//! The faults of a manifest whose object runs with other settings: what would happen if it were applied.

use std::collections::BTreeSet;

use porthole_model::spec::Node;

use super::RULES;
use crate::prelude::*;
use crate::texts::collect_intentions as texts;

/// Those that the live objects do not have already.
pub(crate) fn candidates(input: &Input<'_>, live: &[Candidate]) -> Vec<Candidate> {
    let Some((cluster, changed)) = input.intended.as_deref() else { return Vec::new() };
    let mut lines = BTreeSet::new();
    for manifest in changed.iter().filter_map(|id| cluster.graph.spec(id)) {
        add_lines(&manifest.root, &mut lines);
    }
    let known: BTreeSet<_> = live.iter().map(|candidate| (&candidate.id, &candidate.subject)).collect();
    let intended = Input::read(cluster);
    let mut found = Vec::new();
    for candidate in RULES.iter().flat_map(|rule| rule.candidates(&intended)) {
        let is_in_manifest = candidate.evidence.iter().next().is_some_and(|line| lines.contains(&(line.span.source.0, line.span.line)));
        if candidate.is_alarm() && is_in_manifest && !known.contains(&(&candidate.id, &candidate.subject)) {
            found.push(Candidate {
                title: say!(if_applied).followed_by(candidate.title),
                messages: Vec::new(),
                fix_commands: None,
                ..candidate
            });
        }
    }
    found
}

fn add_lines(field: &Node, lines: &mut BTreeSet<(u32, u32)>) {
    lines.insert((field.span.source.0, field.span.line));
    for inner in field.children() {
        add_lines(inner, lines);
    }
}

//! A variable that a failing container defines twice. Source: kubelet, `makeEnvironmentVariables`: the last value counts.

use std::collections::BTreeMap;

use porthole_model::spec::Node;

use crate::advise::change::words;
use crate::advise::settled::Settled;
use crate::prelude::*;
use crate::texts::advise_lookup_variable as texts;

/// Settles the cause if the error names the variable or its last value. Otherwise, it only adds the fact.
pub(super) fn overridden(input: &Input<'_>, root: &mut Candidate) -> Option<Settled> {
    let spec = input.graph.workload_of(input, &root.subject).filter(|_| matches!(root.phases(input), [Phase::Run | Phase::Ready, ..]))?;
    let (name, first, last) = spec.containers().into_iter().find_map(|container| defined_twice(spec, container))?;
    let is_new = |word: &str| word.len() > 2 && words(first.text().unwrap_or_default()).all(|earlier| earlier != word);
    let own: Vec<&str> = words(last.text().unwrap_or_default()).filter(|word| is_new(word)).chain([name]).collect();
    let is_named = |text: &str| words(text).any(|word| own.contains(&word) || word == "127.0.0.1" && own.contains(&"localhost"));
    if !root.quotes(input).any(|message| is_named(message.statement.text)) {
        root.why = root.why.then(&say!(why, name));
        root.evidence.add(last.span, say!(note_last));
        return None;
    }
    let settled = Settled::new(say!(why, name), say!(fix, name)).because(say!(reason, name));
    Some(settled.shown_by(last.span, say!(note_last)).shown_by(first.span, say!(note_first)))
}

/// The name, the first value and the last one.
fn defined_twice<'a>(spec: &Spec, container: &'a Node) -> Option<(&'a str, &'a Node, &'a Node)> {
    let mut last: BTreeMap<&str, &Node> = BTreeMap::new();
    container.select("env.*").into_iter().rev().find_map(|variable| {
        let (name, value) = (variable.text_at("name")?, variable.get("value").or_else(|| variable.get("valueFrom"))?);
        let counting = *last.entry(name).or_insert(value);
        // `PATH=$(PATH):/opt` extends the earlier value.
        let is_extended =
            counting.text().is_some_and(|text| text.contains("$(")) || spec.expanded.iter().any(|field| field.span == counting.span);
        let differs = counting.text() != value.text() || spec.fingerprint(counting) != spec.fingerprint(value);
        (differs && !is_extended).then_some((name, value, counting))
    })
}

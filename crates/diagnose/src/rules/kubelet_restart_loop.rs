//! The events of a node show that its kubelet starts every few seconds.

use std::collections::BTreeMap;

use porthole_model::event::Event;
use porthole_model::object_ref::NODE;

use crate::prelude::*;
use crate::read::standing::RECENT_SECS;
use crate::texts::rules_kubelet_restart_loop as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe nodes",
    depth: Depth::State,
    site: &[Site::Kubelet],
    check,
    ..Rule::DEFAULT
};

/// An installation or an upgrade starts the kubelet a few times.
const MIN_STARTS: usize = 5;
/// After this long without a start, the loop is over.
const MAX_PAUSE_SECS: i64 = 180;

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut by_node: BTreeMap<Option<&ObjectRef>, Vec<&Event>> = BTreeMap::new();
    for event in input
        .event_history()
        .filter(|event| event.message.starts_with("Starting kubelet") && event.age_secs.is_some_and(|age| age < RECENT_SECS))
    {
        by_node.entry(event.object.as_ref()).or_default().push(event);
    }
    by_node.into_values().filter_map(finding).collect()
}

fn finding(mut starts: Vec<&Event>) -> Option<Candidate> {
    starts.order_by_key(|event| event.age_secs);
    starts.dedup_by_key(|event| event.age_secs);
    let last = starts.first().filter(|last| starts.len() >= MIN_STARTS && last.age_secs <= Some(MAX_PAUSE_SECS))?;
    let subject = last.object.clone().filter(|id| id.kind == Kind::Node);
    let node = subject.as_ref().map_or(NODE, |id| &id.name);
    let proof = starts
        .iter()
        .take(MIN_STARTS)
        .skip(1)
        .fold(Proof::new(last.span, Wording::Empty), |proof, event| proof.and(event.span, Wording::Empty));
    Some(
        Candidate::warning(say!(title, node))
            .likely()
            .about(&subject.clone().unwrap_or_else(ObjectRef::cluster))
            .why(say!(why, n = starts.len()))
            .fix(say!(fix))
            .run(command!("journalctl -u kubelet -n 100 --no-pager").suggest_on(node, say!(shows_exit)))
            .proof(proof),
    )
}

//! The wanted and ready replicas of a custom resource.

use porthole_base::span::Span;

use crate::cluster::Other;
use crate::status::State;
use crate::status::fields::is_history;

pub const WANTED: [&str; 11] = [
    "DESIRED",
    "INSTANCES",
    "REPLICAS",
    "PODS",
    "spec.replicas",
    "spec.instances",
    "spec.members",
    "spec.size",
    "status.desiredReplicas",
    "status.desiredNumberScheduled",
    "status.pods",
];
const READY: [&str; 9] = [
    "READY",
    "AVAILABLE",
    "READY PODS",
    "status.readyReplicas",
    "status.availableReplicas",
    "status.readyInstances",
    "status.readyMembers",
    "status.numberReady",
    "status.readyPods",
];

#[derive(Clone, Copy, Debug)]
pub struct Count {
    pub ready: u64,
    pub wanted: u64,
    pub span: Span,
}

impl Count {
    pub(super) fn state(self) -> State {
        match self.ready {
            _ if self.wanted == 0 => State::Idle,
            0 => State::Bad,
            ready if ready < self.wanted => State::Progressing,
            _ => State::Good,
        }
    }
}

pub(super) fn of(object: &Other) -> Option<Count> {
    let counted = object.at("status.ready").filter(|seen| seen.value.starts_with(|c: char| c.is_ascii_digit()));
    let Some(cell) = object.field(&READY).or(counted) else { return of_groups(object).or_else(|| without_ready(object)) };
    let (ready, wanted) = cell.value.split_once('/').unwrap_or((&cell.value, object.field_text(&WANTED)));
    // A table leaves the cell empty for zero.
    Some(Count { ready: if ready.is_empty() { 0 } else { ready.parse().ok()? }, wanted: wanted.parse().ok()?, span: cell.span })
}

/// A status in the shape of a Deployment's leaves out a count of zero, so without a ready replica it has only the other counts.
fn without_ready(object: &Other) -> Option<Count> {
    let wanted = object.number_at("spec.replicas")?;
    let span = object.field(&["status.unavailableReplicas", "status.updatedReplicas"])?.span;
    let has_other_count = object.below("status").any(|(key, _)| ["ready", "available"].iter().any(|word| key.starts_with(word)));
    let unavailable = object.number_at("status.unavailableReplicas").unwrap_or(wanted);
    (!has_other_count).then_some(Count { ready: wanted.saturating_sub(unavailable), wanted, span })
}

/// The sum over a list of groups in the status, such as the instance sets of a database.
fn of_groups(object: &Other) -> Option<Count> {
    let (list, span) = object.below("status").find_map(|(path, seen)| {
        let (list, key) = list_and_key(path)?;
        // A count of zero is left out, so a group without pods has only its name.
        let is_group = matches!(key, "readyReplicas" | "updatedReplicas") || list == "instances" && key == "name";
        (is_group && !is_history(list)).then_some((list, seen.span))
    })?;
    let sum = |part: &str, key: &str| {
        let fields = object.below(part).filter(|(path, _)| list_and_key(path) == Some((list, key)));
        fields.filter_map(|(_, seen)| seen.value.parse::<u64>().ok()).reduce(u64::saturating_add)
    };
    let wanted = if object.is_switched_off() { 0 } else { sum("spec", "replicas").or_else(|| sum("status", "replicas"))? };
    let ready = sum("status", "readyReplicas").or_else(|| sum("status", "availableReplicas"));
    // Another operator may count its ready replicas under another name.
    let has_other_count = object.below("status").any(|(path, _)| {
        list_and_key(path)
            .is_some_and(|(own, key)| own == list && !matches!(key, "name" | "replicas" | "updatedReplicas") && !key.contains('.'))
    });
    Some(Count { ready: ready.or((!has_other_count).then_some(0))?, wanted, span })
}

/// `instances` and `replicas` for `instances.0.replicas`. A description shows a list of one item as a map.
fn list_and_key(path: &str) -> Option<(&str, &str)> {
    let (list, rest) = path.split_once('.')?;
    match rest.split_once('.') {
        Some((place, key)) if place.parse::<usize>().is_ok() => Some((list, key)),
        _ => (list == "instances").then_some((list, rest)),
    }
}

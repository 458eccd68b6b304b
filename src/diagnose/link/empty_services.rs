//! A Service whose workload has no pods is empty because of whatever rejects or evicts them.

use std::collections::BTreeMap;

use crate::diagnose::families::refused_pods::workload;
use crate::diagnose::link::Edge;
use crate::diagnose::prelude::*;
use crate::diagnose::texts::link_empty_services as texts;

pub(super) fn edges(input: &Input<'_>, candidates: &[Candidate]) -> Vec<Edge> {
    let alarms = || candidates.iter().enumerate().filter(|(_, it)| it.is_alarm());
    let empty: BTreeMap<&ObjectRef, usize> =
        alarms().filter(|(_, it)| it.id == "svc-no-endpoints").map(|(at, it)| (&it.subject, at)).collect();
    let mut edges = Vec::new();
    for (cause, candidate) in alarms().filter(|_| !empty.is_empty()) {
        let quoted = candidate.messages.iter().filter_map(|at| input.message(*at)).map(|it| &it.statement);
        let losses = quoted.filter(|it| matches!(it.reason, Some("FailedCreate" | "Evicted"))).filter_map(|it| it.object.as_ref());
        let owners = losses.map(|id| if id.kind == Kind::Pod { id.clone() } else { workload(id) });
        let effects = owners.flat_map(|id| input.graph.services_behind(input, &id)).filter_map(|it| empty.get(it));
        edges.extend(effects.map(|&effect| Edge { cause, effect, because: say!(lacks_these_pods) }));
    }
    edges
}

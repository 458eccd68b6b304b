//! Pods were evicted by the kubelet.

use porthole_base::span::Seen;
use porthole_catalogue::eviction::{Pressure, pressures};
use porthole_catalogue::stated::states;
use porthole_model::query::pods::pod_reason;
use porthole_model::query::workload::{Group, any_status, groups_by, workload_of};

use crate::families::evictions::evicted_workloads;
use crate::families::termination::shorten_message;
use crate::prelude::*;
use crate::read::recency::{is_eviction_recent, newest_event};
use crate::read::standing::evictions::{repaired, was_evicted};
use crate::texts::rules_pod_evicted as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods; kubectl describe pod …",
    depth: Depth::Cause,
    phases: &[Phase::Stop],
    is_symptom: true,
    site: &[Site::Pod],
    check,
    ..Rule::DEFAULT
};

/// Why the kubelet evicted it: the newest event, else the message of the pod.
fn eviction_message(input: &Input<'_>, pod: &Pod) -> Option<Seen<String>> {
    let event =
        newest_event(input.history_of(&pod.id).filter(|it| it.reason == "Evicted")).map(|it| Seen::new(it.message.clone(), it.span));
    event.or_else(|| pod.fields.get("message").filter(|_| pod_reason(pod) == "Evicted").cloned())
}

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let (in_waves, repaired) = (evicted_workloads(input), repaired(input));
    let pods =
        input.noteworthy_pods().filter(|pod| was_evicted(pod) && !in_waves.contains(&(pod.id.namespace.as_deref(), workload_of(pod))));
    let (new, old): (Vec<_>, Vec<_>) =
        pods.partition(|pod| is_eviction_recent(input, pod) && !input.is_replaced(pod) && !repaired.contains(&pod.id));
    let groups = [(new, true), (old, false)].map(|(pods, recent)| (groups_by(pods, any_status), recent));
    groups.iter().flat_map(|(groups, recent)| groups.iter().map(|group| finding(input, group, *recent))).collect()
}

/// The resource that ran out, for the end of the title.
fn ran_short(message: &str) -> Option<Wording> {
    if pressures(message).any(|it| it == Pressure::Memory) {
        Some(say!(node_ran_low))
    } else if pressures(message).any(|it| it == Pressure::Disk) {
        Some(say!(node_disk_nearly))
    } else if states("ephemeral-limit-exceeded", message) {
        Some(say!(exceeded_disk_limit))
    } else {
        None
    }
}

fn finding(input: &Input<'_>, group: &Group<'_>, recent: bool) -> Candidate {
    let pod = group.first;
    let name = pod.id.name.as_str();
    let of = namespace_flag(&pod.id);
    let mut evidence = group.quote_status(say!(note_pod_status));
    let eviction = group.pods().find_map(|it| eviction_message(input, it));
    if let Some(eviction) = &eviction {
        evidence = evidence.and(eviction.span, say!(note_kubelet_message));
    }
    let message = eviction.map_or_default(|it| it.value);
    let (why, fix) = if states("ephemeral-limit-exceeded", &message) || states("emptydir-limit-exceeded", &message) {
        (say!(why_pod_exceeded, message = shorten_message(&message)), say!(fix_raise_limit))
    } else if pressures(&message).next().is_some() {
        (say!(why_node_ran, message = shorten_message(&message)), say!(fix_free_up))
    } else {
        (say!(why_kubelet_evicted), say!(fix_check_pod))
    };
    let leftovers = || (say!(why_only_pod), say!(fix_delete_pods));
    let (why, fix) = match (recent, message.is_empty()) {
        (true, _) => (why, fix),
        (false, true) => leftovers(),
        (false, false) => (why, leftovers().1),
    };
    let next = match &pod.node {
        Some(node) if !message.is_empty() => command!("kubectl describe node {node}", node = node.value).suggest(say!(shows_node_still)),
        None if !message.is_empty() => command!("kubectl get pod{of} {name} -o wide", of, name).suggest(say!(shows_node_pod)),
        _ => command!("kubectl describe pod{of} {name}", of, name).suggest(say!(shows_resource_ran)),
    };
    let mut title = if recent {
        group.one_or_several(say!(title_evicted, name), |n, workload| say!(title_pods_evicted, n, workload))
    } else {
        group.one_or_several(say!(title_evicted_earlier, name), |n, workload| say!(title_pods_evicted_earlier, n, workload))
    };
    if let Some(reason) = ran_short(&message) {
        title = say!(title_title_reason, title, reason);
    }
    Candidate::with_severity(if recent { Severity::Warning } else { Severity::Info }, title)
        .about(&pod.id)
        .also(group.also())
        .why(why)
        .fix(fix)
        .run(next)
        .proof(evidence)
}

//! The network or the pause container of a pod cannot be set up.

use std::collections::BTreeMap;

use porthole_base::span::Seen;
use porthole_catalogue::{Circumstances, find};
use porthole_model::event::Event;
use porthole_model::object_ref::NODE;
use porthole_model::query::pods::{pod_line, pod_reason};
use porthole_model::query::workload::workload_of;

use crate::prelude::*;
use crate::texts::rules_pod_sandbox_failed as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pod …, kubectl get events",
    depth: Depth::Failure,
    site: &[Site::Runtime],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut by_place: BTreeMap<(&str, Option<&str>, String), Failed<'_>> = BTreeMap::new();
    let unlisted = unlisted(input);
    for pod in input.noteworthy_pods().filter(|pod| waits(input, pod)).chain(&unlisted) {
        if let Some(event) = input.events_of(pod).filter(failed).min_by_key(|it| it.age_secs) {
            // A cause that the catalogue knows is a fault of the node, so all its pods share one finding.
            let cause = cause(event);
            let is_unexplained = cause.is_empty();
            let of = pod.node.as_ref().filter(|_| !is_unexplained).map_or_else(|| workload_of(pod), |it| it.value.clone());
            by_place.entry((cause, pod.id.namespace.as_deref().filter(|_| is_unexplained), of)).or_default().push((pod, event));
        }
    }
    by_place.iter().filter_map(|((cause, _, _), pods)| finding(!cause.is_empty(), pods)).collect()
}

/// Pods, each with the event of its failure.
type Failed<'a> = Vec<(&'a Pod, &'a Event)>;

/// Whether the pod has still not started: a sandbox that was created in the end is not a fault.
fn waits(input: &Input<'_>, pod: &Pod) -> bool {
    let state = pod_reason(pod);
    // Only its events are known.
    if state.is_empty() {
        let has_failed = input.events_of(pod).any(|it| failed(&it) && it.age_secs.is_some());
        return has_failed && !input.events_of(pod).any(|it| matches!(it.reason.as_str(), "Created" | "Started"));
    }
    PodState::of(state).is_starting() || state == "Unknown" || state.contains('/')
}

/// Pods known by their events alone that have not started since.
fn unlisted(input: &Input<'_>) -> Vec<Pod> {
    let mut found: BTreeMap<ObjectRef, Pod> = BTreeMap::new();
    for event in input.events().filter(failed) {
        let Some(id) = event.object.as_ref().filter(|id| id.kind == Kind::Pod && !input.pods.contains_key(id)) else { continue };
        let over = |it: &Event| {
            matches!(it.reason.as_str(), "Created" | "Started" | "Killing" | "AddedInterface") && it.age_secs <= event.age_secs
        };
        if input.history_of(id).any(over) || input.scope.covering(&Kind::Pod, id.namespace.as_deref()).is_some() {
            continue;
        }
        let pod = found.entry(id.clone()).or_insert_with(|| Pod { sightings: vec![event.span], ..input.pod_from_events(id) });
        // `kubelet, w-1`, as the wide list of events names the source.
        let node = event.source.as_deref().and_then(|it| it.strip_prefix("kubelet, "));
        pod.node = pod.node.take().or_else(|| Some(Seen::new(node?.to_owned(), event.span)));
    }
    found.into_values().collect()
}

fn failed(event: &&Event) -> bool {
    matches!(event.reason.as_str(), "FailedCreatePodSandBox" | "FailedPodSandBoxStatus")
}

/// The entry of the catalogue that explains the message; empty if none does.
fn cause(event: &Event) -> &'static str {
    let meaning = find(&event.message, Circumstances { reason: Some(&event.reason), ..Circumstances::default() });
    meaning.filter(|it| !it.entry.general).map_or("", |it| it.entry.id)
}

fn finding(is_explained: bool, pods: &[(&Pod, &Event)]) -> Option<Candidate> {
    let ((first, event), rest) = pods.split_first()?;
    let mut evidence = Proof::new(event.span, say!(note_kubelet_message)).and(pod_line(first), say!(note_pod_still));
    for (pod, _) in rest.iter().take(3) {
        evidence = evidence.and(pod_line(pod), Wording::Empty);
    }
    let name = first.id.name.as_str();
    let is_unread = pods.iter().all(|(_, it)| it.reason == "FailedPodSandBoxStatus");
    let (why, fix) = if is_unread {
        (say!(why_container_runtime), say!(fix_check_container))
    } else {
        (say!(why_runtime_failed), say!(fix_read_kubelet))
    };
    let caption = if is_unread { say!(runtime_error) } else { say!(why_sandbox_creation) };
    Some(
        Candidate::critical(if is_unread && rest.is_empty() {
            say!(title_cannot_start_status, name)
        } else if is_unread {
            say!(title_more_cannot_sandbox, name, more = rest.len())
        } else if rest.is_empty() {
            say!(title_cannot_start_created, name)
        } else {
            say!(title_more_cannot_sandboxes, name, more = rest.len())
        })
        .confidence(if !is_explained || first.status.is_none() { Confidence::Likely } else { Confidence::Certain })
        .about(&first.id)
        .also(rest.iter().map(|(pod, _)| pod.id.clone()).collect())
        .why(why)
        .fix(fix)
        .run(
            command!("journalctl -u kubelet -n 100 --no-pager | grep -i sandbox")
                .suggest_on(first.node.as_ref().map_or(NODE, |it| it.value.as_str()), caption),
        )
        .run(command!("kubectl describe pod{of} {name}", of = namespace_flag(&first.id), name).suggest(say!(shows)))
        .proof(evidence),
    )
}

//! Says who has edited what along a failing path, and when. Objects without revisions record that only in `managedFields`.

use porthole_base::span::Seen;
use porthole_base::time::Stamp;
use porthole_model::component::Role;
use porthole_model::graph::Relation;
use porthole_model::identity::WorkloadId;
use porthole_model::rollout::just_precedes;
use porthole_model::status::SWITCHES;
use porthole_model::writes::{Write, writer_of};

use crate::advise::change::RECENT_CHANGE_SECS;
use crate::advise::failing_path::FailingPath;
use crate::families::name_list::name_list;
use crate::families::wiring::described;
use crate::prelude::*;
use crate::texts::advise_edits as texts;
use crate::wording::duration::duration;

/// The pods of one rollout start within this time of each other.
const ROLLOUT_SECS: i64 = 600;

pub(super) fn add(input: &Input<'_>, root: &mut Candidate, path: &FailingPath<'_>) {
    if !root.is_alarm() {
        return;
    }
    let is_at_onset = |time: Stamp| path.onset.is_some_and(|onset| just_precedes(time, onset));
    let edits = objects_on(input, root, path).into_iter().filter_map(|id| {
        let (write, time) = input.others.get(id)?.last_edit()?;
        let age = input.now.as_ref()?.value.0 - time.0;
        (is_at_onset(time) || path.onset.is_none() && age <= RECENT_CHANGE_SECS).then_some((id, write, time, age))
    });
    let newest = edits.max_by_key(|(_, _, time, _)| (is_at_onset(*time), *time));
    if let Some((id, write, time, age)) = newest {
        root.why = root.why.then(&say!(edited, object = described(id), age = duration(age), manager = write.manager.value));
        if is_at_onset(time) {
            root.why = root.why.then(&say!(failures_began));
        }
        root.evidence.add(write.manager.span, say!(note_editor));
    }
    if let Some(sentence) = started_apart(input, root) {
        root.why = root.why.then(&sentence);
    }
}

/// Names who has scaled, cordoned, paused or suspended an object of a finding.
pub(super) fn name_who_stopped(input: &Input<'_>, candidate: &mut Candidate) {
    let is_question = |step: &Suggestion| step.command.words().any(|word| word == "--show-managed-fields");
    if !candidate.next.iter().any(is_question) {
        return;
    }
    let Some((field, write)) = candidate.objects().find_map(|id| who_stopped(input, id)) else { return };
    let manager = &write.manager.value;
    candidate.why = candidate.why.then(&match write.time {
        Some(time) => say!(set_by_at, field, manager, time = time.utc()),
        None => say!(set_by, field, manager),
    });
    candidate.evidence.add_second(write.manager.span, say!(note_editor));
    candidate.next.retain(|step| !is_question(step));
}

fn who_stopped<'a>(cluster: &'a Cluster, id: &ObjectRef) -> Option<(&'static str, Write<'a>)> {
    let fields = if id.kind == Kind::Node { &cluster.nodes.get(&id.name)?.fields } else { &cluster.others.get(id)?.fields };
    let mut switches = SWITCHES.into_iter().chain([("spec.unschedulable", "true")]);
    let (field, _) = switches.find(|(field, value)| fields.get(*field).is_some_and(|seen| seen.value == *value))?;
    Some((field, writer_of(fields, field)?))
}

/// The configuration of the workloads on a path, its Services and routes, and the policies of their namespaces.
/// A failed lookup also leads to cluster DNS.
fn objects_on<'a>(cluster: &'a Cluster, root: &'a Candidate, path: &'a FailingPath<'_>) -> Vec<&'a ObjectRef> {
    let workloads = || path.own.iter().chain(path.callees.iter().copied());
    let mut all: Vec<&ObjectRef> = workloads().flat_map(|workload| configuration(cluster, workload)).collect();
    if root.site().contains(&Site::Dns) {
        all.extend(cluster.pods_of(Role::Dns).flat_map(|server| configuration(cluster, &server.id)));
    }
    if path.has_traffic || root.subject.kind == Kind::Service {
        all.extend(cluster.graph.services_behind(cluster, &root.subject).into_iter().chain(path.services.iter().copied()));
        all.extend(path.callers.iter().copied().filter(|caller| cluster.graph.workload_of(cluster, caller).is_none()));
    }
    for workload in workloads().filter(|_| path.has_traffic) {
        all.extend(cluster.others_starting(&Kind::NetworkPolicy, workload.namespace.as_deref(), "").map(|policy| &policy.id));
    }
    all
}

/// The `ConfigMaps` and Secrets that a workload reads.
fn configuration<'a>(cluster: &'a Cluster, id: &ObjectRef) -> impl Iterator<Item = &'a ObjectRef> + use<'a> {
    let references = cluster.graph.workload_of(cluster, id).into_iter().flat_map(|workload| cluster.graph.references_from(&workload.id));
    references
        .filter(|reference| reference.relation == Relation::Needs)
        .map(|reference| &reference.wanted)
        .filter(|id| matches!(id.kind, Kind::ConfigMap | Kind::Secret))
}

/// A container reads its variables when it starts, so a replica that started at another time may run with other settings.
fn started_apart(input: &Input<'_>, root: &Candidate) -> Option<Wording> {
    let pod = input.pods.get(&root.subject).filter(|pod| pod.containers.iter().any(|container| container.has_run()))?;
    let works = |sibling: &&Pod| {
        sibling.revision() == pod.revision()
            && sibling.is_ready() == Some(true)
            && !root.is_about(&sibling.id)
            && has_succeeded(input, pod, sibling)
    };
    let mut siblings = WorkloadId::of_replica(pod).replicas(input).filter(works);
    let (own, other) = (start_of(pod)?, start_of(siblings.next()?)?);
    let is_between = |time: Stamp| own.min(other) < time && time <= own.max(other);
    let edit_time = |id: &ObjectRef| Some(input.others.get(id)?.last_edit()?.1);
    let (started, earlier) = (own.utc(), other.utc());
    if let Some(id) = configuration(input, &pod.id).find(|id| edit_time(id).is_some_and(is_between)) {
        return Some(if own > other { say!(started_after, object = described(id)) } else { say!(started_before, object = described(id)) });
    }
    let undated: Vec<String> = configuration(input, &pod.id).filter(|id| edit_time(id).is_none()).map(described).collect();
    let objects = name_list(undated.iter().map(String::as_str));
    (own.0 - other.0 > ROLLOUT_SECS && !undated.is_empty()).then(|| say!(started_later, started, earlier, objects))
}

/// If the failing pod is ready too, only its requests show that a sibling works.
fn has_succeeded(input: &Input<'_>, failing: &Pod, sibling: &Pod) -> bool {
    failing.is_ready() != Some(true)
        || input
            .outages
            .iter()
            .any(|outage| outage.by_pod.contains_key(&failing.id) && outage.working_replicas(input).contains_key(&sibling.id))
}

/// When its containers last started.
fn start_of(pod: &Pod) -> Option<Stamp> {
    let starts = pod.containers.iter().filter_map(|container| container.started.as_ref().or(container.last_finished.as_ref()));
    starts.map(|start: &Seen<Stamp>| start.value).max()
}

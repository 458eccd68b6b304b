//! Volumes that pods wait for: unresolved events of attaching and mounting.

use std::collections::BTreeMap;

use porthole_catalogue::mention::mention;
use porthole_catalogue::said::Said;
use porthole_model::event::Event;
use porthole_model::query::pods::pod_status;
use porthole_model::query::workload::workload_of;

use crate::prelude::*;

/// Pods of one workload that wait for a volume.
pub(crate) struct Trouble<'a> {
    /// The first pod.
    pub id: ObjectRef,
    /// That pod, if the text shows more than its events.
    pub pod: Option<&'a Pod>,
    /// The other pods.
    pub also: Vec<ObjectRef>,
    /// The clearest event.
    pub event: &'a Event,
}

/// The kind of problem. Each has its own rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MountProblem {
    /// The volume is still attached elsewhere.
    MultiAttach,
    /// Attaching fails for another reason.
    Attach,
    /// A ConfigMap or Secret does not exist.
    Missing,
    /// The driver is not on the node.
    NoDriver,
    /// Mounting fails for another reason.
    Mount,
    /// A timeout, which follows from one of the others.
    TimedOut,
}

fn sort(event: &Event) -> Option<MountProblem> {
    match event.reason.as_str() {
        "FailedAttachVolume" if Said::AttachedElsewhere.is_in(&event.message) => Some(MountProblem::MultiAttach),
        "FailedAttachVolume" => Some(MountProblem::Attach),
        "FailedMount" => Some(match Said::first_in(&[Said::DriverMissing, Said::MountTimedOut], &event.message) {
            Some(Said::DriverMissing) => MountProblem::NoDriver,
            _ if missing_object(event).is_some() => MountProblem::Missing,
            Some(_) => MountProblem::TimedOut,
            None => MountProblem::Mount,
        }),
        "FailedMapVolume" => Some(MountProblem::Mount),
        _ => None,
    }
}

/// Kind and name of the missing object of a volume.
pub(crate) fn missing_object(event: &Event) -> Option<(&'static str, &str)> {
    ["configmap", "secret"].into_iter().find_map(|kind| mention(&event.message, kind).filter(|it| it.is_missing).map(|it| (kind, it.name)))
}

/// The pods with the given problem, by workload.
pub(crate) fn mount_problems<'a>(input: &'a Input<'_>, wanted: MountProblem) -> Vec<Trouble<'a>> {
    let mut by_pod: BTreeMap<ObjectRef, (&Event, MountProblem)> = BTreeMap::new();
    for event in input.events() {
        let Some(of) = sort(event) else { continue };
        let Some(id) = about(input, event).filter(|id| still(input, id)) else { continue };
        let best = by_pod.entry(id).or_insert((event, of));
        let rank = |it: &Event, of: MountProblem| (of == MountProblem::TimedOut, it.age_secs.unwrap_or(i64::MAX));
        if rank(event, of) < rank(best.0, best.1) {
            *best = (event, of);
        }
    }
    let mut by_workload: BTreeMap<(Option<String>, String), Trouble<'_>> = BTreeMap::new();
    for (id, (event, _)) in by_pod.iter().filter(|(_, (_, of))| *of == wanted) {
        let pod = input.pods.get(id);
        let workload = pod.map_or_else(|| workload_of(&Pod::new(id.clone())), workload_of);
        let trouble =
            by_workload.entry((id.namespace.clone(), workload)).or_insert_with(|| Trouble { id: id.clone(), pod, also: Vec::new(), event });
        let shown = |pod: Option<&Pod>| pod.is_some_and(|it| it.status.is_some());
        if trouble.id != *id {
            // Prefer a pod whose state the text shows.
            let better = shown(pod) && !shown(trouble.pod);
            let other = if better { std::mem::replace(&mut trouble.id, id.clone()) } else { id.clone() };
            trouble.also.push(other);
            if better {
                (trouble.pod, trouble.event) = (pod, event);
            }
        }
    }
    by_workload.into_values().collect()
}

/// The pod of an event. If only the events were pasted, the first line may name it.
fn about(input: &Input<'_>, event: &Event) -> Option<ObjectRef> {
    if let Some(id) = &event.object {
        return Some(id.clone()).filter(|id| id.kind == Kind::Pod);
    }
    let before = input.events_before(event);
    let placed = before.take_while(|it| it.object.is_none() && it.span.source == event.span.source).find(|it| it.reason == "Scheduled")?;
    let (namespace, name) = placed.message.strip_prefix("Successfully assigned ")?.split(' ').next()?.split_once('/')?;
    Some(ObjectRef::pod(Some(namespace), name))
}

/// Whether the pod still waits: it is not known to run, to be gone, or to have started since.
fn still(cluster: &Cluster, id: &ObjectRef) -> bool {
    match cluster.pods.get(id) {
        Some(pod) => pod.status.is_none() || pod.state().is_starting() || pod_status(pod).starts_with("Init:"),
        None => cluster.scope.covering(&Kind::Pod, id.namespace.as_deref()).is_none(),
    }
}

/// The volume that an event names.
pub(crate) fn volume(event: &Event) -> &str {
    event.message.split_once("volume \"").and_then(|(_, rest)| rest.split('"').next()).unwrap_or_default()
}

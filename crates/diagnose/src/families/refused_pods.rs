//! Pods that a controller could not create: `FailedCreate` events by workload.

use std::collections::BTreeMap;

use porthole_model::event::Event;
use porthole_model::identity::whole_of;

use crate::prelude::*;

/// A workload whose pods are rejected.
pub(crate) struct Refused<'a> {
    /// The Deployment of a ReplicaSet, else the controller itself.
    pub workload: ObjectRef,
    /// The last event.
    pub event: &'a Event,
}

/// The workloads with an event that contains one of these words, unless they have all their pods by now.
pub(crate) fn refused<'a>(input: &'a Input<'_>, words: &[&str]) -> Vec<Refused<'a>> {
    let mut found: BTreeMap<ObjectRef, &Event> = BTreeMap::new();
    for event in input.events().filter(|it| it.reason == "FailedCreate" && words.iter().any(|word| it.message.contains(word))) {
        let Some(id) = event.object.as_ref().filter(|id| !complete(input, id)) else { continue };
        let best = found.entry(workload(input, id)).or_insert(event);
        if event.age_secs < best.age_secs {
            *best = event;
        }
    }
    found.iter().map(|(workload, event)| Refused { workload: workload.clone(), event }).collect()
}

/// Whether the controller has all its pods by now.
fn complete(cluster: &Cluster, id: &ObjectRef) -> bool {
    let replicas = cluster.others.get(id).and_then(Other::replicas);
    replicas.is_some_and(|it| it.created.is_some_and(|created| created >= it.wanted))
}

/// The Deployment of a `ReplicaSet`, else the controller itself.
pub(crate) fn workload(cluster: &Cluster, id: &ObjectRef) -> ObjectRef {
    if id.kind == Kind::ReplicaSet { whole_of(cluster, id) } else { id.clone() }
}

/// The part of a message between two words.
pub(crate) fn between<'a>(message: &'a str, from: &str, to: &str) -> Option<&'a str> {
    let (_, rest) = message.split_once(from)?;
    Some(rest.split_once(to).map_or(rest, |(it, _)| it))
}

//! Pods that a controller could not create: `FailedCreate` events by workload.

use std::collections::BTreeMap;

use crate::catalogue::webhook_call::FailedCall;
use crate::diagnose::families::causal_links::rollout;
use crate::diagnose::families::webhook::called_service;
use crate::diagnose::prelude::*;
use crate::diagnose::texts::families_refused_pods as texts;
use crate::model::event::Event;
use crate::model::query::services::selects_pods_of;
use crate::model::query::workload::workload_of;

/// The links from rejected pods to the workload, its rollout and the Services that lack them.
pub const LACKING_PODS: &[Link] = &[
    Link::new("deploy-rollout-stuck", rollout).tied(Tie::Namespace),
    Link::new("workload-unavailable", same_workload),
    Link::new("svc-selector-no-pods", selects),
    Link::new("svc-no-endpoints", selects),
];

/// The effect is only about the workload whose pods are rejected.
fn same_workload(_: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let rejected = workload(&cause.subject);
    effect.objects().all(|id| *id == rejected).then(|| say!(pods_cannot_created))
}

/// The Service selects the workload, by its labels or else by its name.
fn selects(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let (workload, service) = (&cause.subject, &effect.subject);
    let by_labels = || selects_pods_of(input, service, input.others.get(workload)?);
    let is_selected = workload.namespace == service.namespace && by_labels().unwrap_or(workload.name == service.name);
    is_selected.then(|| say!(pods_service_selects))
}

/// A webhook rejects the pods that the rollout waits for.
pub fn rejected_by_webhook(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let named = |message: &str| FailedCall::read(message).and_then(|call| called_service(&call)).is_some_and(|id| id == cause.subject);
    let rejections = refused(input, &["ailed calling webhook"]).into_iter().filter(|it| it.workload == effect.subject);
    let is_cause =
        rejections.map(|it| it.event).any(|event| named(&event.message) || cause.evidence.iter().any(|line| line.span == event.span));
    is_cause.then(|| say!(webhook_rejects_rollout))
}

/// A workload whose pods are rejected.
pub struct Refused<'a> {
    /// The Deployment of a ReplicaSet, else the controller itself.
    pub workload: ObjectRef,
    /// The last event.
    pub event: &'a Event,
}

/// The workloads with an event that contains one of these words, unless they have all their pods by now.
pub fn refused<'a>(input: &'a Input<'_>, words: &[&str]) -> Vec<Refused<'a>> {
    let mut found: BTreeMap<ObjectRef, &Event> = BTreeMap::new();
    for event in input.events().filter(|it| it.reason == "FailedCreate" && words.iter().any(|word| it.message.contains(word))) {
        let Some(id) = event.object.as_ref().filter(|id| !complete(input, id)) else { continue };
        let best = found.entry(workload(id)).or_insert(event);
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
pub fn workload(id: &ObjectRef) -> ObjectRef {
    let name = workload_of(&Pod::new(id.clone()));
    let kind = if id.kind == Kind::ReplicaSet && name != id.name { Kind::Deployment } else { id.kind.clone() };
    ObjectRef { name: if kind == id.kind { id.name.clone() } else { name }, namespace: id.namespace.clone(), kind }
}

/// The part of a message between two words.
pub fn between<'a>(message: &'a str, from: &str, to: &str) -> Option<&'a str> {
    let (_, rest) = message.split_once(from)?;
    Some(rest.split_once(to).map_or(rest, |(it, _)| it))
}

//! Failing requests that nothing explains probably follow from a workload that is down nearby. Many calls leave no trace in the text.

use porthole_base::time::Stamp;
use porthole_model::graph::Relation;
use porthole_model::identity::{Basis, whole_of};
use porthole_model::pod::BACK_OFF_CAP_SECS;

use crate::families::leftovers::{has_failed_for_long, is_forgotten};
use crate::join::Edge;
use crate::join::faults::{Fault, Faults, Key};
use crate::prelude::*;
use crate::read::standing::RECENT_SECS;
use crate::read::standing::calls::calls_of;
use crate::read::standing::requests::{Outage, outage_of, pods_behind};
use crate::texts::join as texts;

/// The kubelet's back-off reaches its longest pause after this many restarts.
const QUICK_RESTARTS: u64 = 6;

/// The edge from the likeliest cause, if the effect is a count of failed requests without any error.
pub(super) fn edge(faults: &Faults<'_>, effect: &Fault<'_>) -> Option<Edge> {
    let input = faults.input;
    if !effect.has_tag(Tag::FailsRequests) || !effect.messages.is_empty() {
        return None;
    }
    let outage = outage_of(&input.outages, &effect.subject).filter(|outage| !outage.last_failure.is_client_error())?;
    if let Some(inner) = same_requests_behind(faults, outage) {
        return Some(Edge { cause: inner, effect: effect.at, because: say!(probably_needed), basis: Basis::Guessed });
    }
    let mut namespace = outage.subject.namespace.as_deref();
    if outage.has_unknown_backend() {
        // An ingress controller begins the name of a backend with its namespace.
        namespace = input.namespaces().into_iter().rfind(|name| outage.backend.starts_with(&format!("{name}-"))).or(namespace);
    }
    let backends: Vec<ObjectRef> = pods_behind(input, outage.subject).into_iter().map(|pod| whole_of(input, pod)).collect();
    let mut causes = Vec::new();
    for kind in [Kind::Pod, Kind::Deployment, Kind::StatefulSet, Kind::Service] {
        for cause in faults.with(&Key::Kind(kind, namespace.map(str::to_owned))).filter(|cause| !cause.has_tag(Tag::FailsRequests)) {
            let is_backend = backends.iter().any(|backend| cause.wholes.contains(backend)) && !cause.phases.is_empty();
            let is_related = is_backend || is_worker_of(input, outage, cause);
            // A proxy that names its backend rules out the others, and so does a route that leads to the other one.
            let is_near = !outage.is_logged_by_proxy() && !has_own_route(input, cause) && is_down(faults, cause);
            if (is_related || is_near) && !began_at_another_time(input, outage, cause) {
                causes.push(((is_related, cause.pods(input).next().is_some(), cause.severity), cause.at));
            }
        }
    }
    let (_, cause) = causes.into_iter().rev().max_by_key(|(likelihood, _)| *likelihood)?;
    Some(Edge { cause, effect: effect.at, because: say!(probably_needed), basis: Basis::Guessed })
}

/// A proxy that names no backend has passed the requests on to the workload that fails the end of their path with the same status.
fn same_requests_behind(faults: &Faults<'_>, outer: &Outage<'_>) -> Option<usize> {
    let route = outer.route.filter(|_| !outer.is_logged_by_proxy())?;
    let is_behind = |count: &&Fault<'_>| {
        let Some(inner) = outage_of(&faults.input.outages, &count.subject) else { return false };
        // With the same path, only an error shows which of the two is the backend.
        let has_path = |end: &str| route.ends_with(end) && (end != route || !count.messages.is_empty());
        inner.last_failure.status == outer.last_failure.status && inner.route.is_some_and(has_path)
    };
    let key = Key::Kind(Kind::Pod, outer.subject.namespace.clone());
    faults.with(&key).filter(|fault| fault.has_tag(Tag::FailsRequests)).find(is_behind).map(|count| count.at)
}

/// Whether a fault leaves a workload without a ready pod, and that workload is no Job and no leftover.
pub(super) fn is_down(faults: &Faults<'_>, cause: &Fault<'_>) -> bool {
    let input = faults.input;
    let Some(pod) = cause.pods(input).next() else {
        let mut workloads = cause.objects().filter(|id| matches!(id.kind, Kind::Deployment | Kind::StatefulSet));
        return workloads.any(|id| input.others.get(id).and_then(Other::replicas).is_some_and(|replicas| replicas.ready == 0));
    };
    let is_task = pod.has_finished() || matches!(whole_of(input, &pod.id).kind, Kind::Job | Kind::CronJob);
    !is_task && !has_failed_for_long(pod) && !is_forgotten(input, pod) && !faults.has_serving_replica(pod)
}

/// Whether a workload without a Service uses the same backend as the failing one, such as a queue.
fn is_worker_of(cluster: &Cluster, outage: &Outage<'_>, cause: &Fault<'_>) -> bool {
    let Some(worker) = cluster.graph.workload_of(cluster, &cause.subject).map(|spec| &spec.id) else { return false };
    worker.kind == Kind::Deployment
        && cluster.graph.services_of(worker).next().is_none()
        && calls_of(cluster, worker).flat_map(|reference| reference.targets.iter()).any(|target| outage.needs.contains(&target))
}

fn has_own_route(cluster: &Cluster, cause: &Fault<'_>) -> bool {
    let services = cluster.graph.services_behind(cluster, &cause.subject);
    services.into_iter().flat_map(|service| cluster.graph.references_to(service)).any(|reference| reference.relation == Relation::Routes)
}

/// Whether the requests still worked long after the pods went down, or already failed long before they were created.
fn began_at_another_time(cluster: &Cluster, outage: &Outage<'_>, cause: &Fault<'_>) -> bool {
    let (Some(pod), Some(now)) = (cause.pods(cluster).next(), &cluster.now) else { return false };
    let ago = |secs: i64| Stamp(now.value.0.saturating_sub(secs));
    let created = pod.created.as_ref().map(|created| created.value).or(pod.age_secs.as_ref().map(|age| ago(age.value)));
    let slow_restarts = pod.restart_count().saturating_sub(QUICK_RESTARTS);
    let down_since = match pod.conditions.get("Ready").filter(|ready| ready.value.status != "True").and_then(|ready| ready.value.since) {
        Some(time) => Some(time),
        None if pod.state().is_waiting() && !pod.has_restarted() => created,
        None => i64::try_from(slow_restarts).ok().map(|count| ago(count.saturating_mul(BACK_OFF_CAP_SECS))),
    };
    let is_long_before =
        |one: Option<Stamp>, other: Option<Stamp>| one.zip(other).is_some_and(|(one, other)| one.0 + RECENT_SECS < other.0);
    is_long_before(down_since, outage.onset()) || is_long_before(outage.since(), created)
}

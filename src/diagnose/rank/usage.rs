//! Who depends on a failing object: users, other workloads, or nothing that the text shows.

use std::collections::BTreeMap;

use crate::base::time::DAY_SECS;
use crate::diagnose::prelude::*;
use crate::diagnose::rank::Loss;
use crate::model::component::Role;
use crate::model::graph::Relation;
use crate::model::identity::{backends, is_dns_service, parent_of, role_of, whole_of};
use crate::model::query::pods::pod_reason;

/// An object that has been like this for a week is not what the user is asking about.
const LEFTOVER_SECS: i64 = 7 * 86_400;
/// The kubelet's longest pause between two restarts.
const BACK_OFF_SECS: i64 = 300;

/// What is lost with each object, found when it is first needed.
pub(super) struct Usage<'a> {
    cluster: &'a Cluster,
    /// For each namespace, the Services of its workloads.
    services: BTreeMap<Option<String>, BTreeMap<ObjectRef, Vec<ObjectRef>>>,
    losses: BTreeMap<ObjectRef, Loss>,
}

impl<'a> Usage<'a> {
    pub(super) fn new(cluster: &'a Cluster) -> Self {
        Self { cluster, services: BTreeMap::new(), losses: BTreeMap::new() }
    }

    /// What is lost if this pod, workload or Service does not work.
    pub(super) fn loss(&mut self, id: &ObjectRef) -> Loss {
        let cluster = self.cluster;
        let by_workload =
            self.services.entry(id.namespace.clone()).or_insert_with(|| services_by_workload(cluster, id.namespace.as_deref()));
        let services = by_workload.get(&whole_of(cluster, id)).into_iter().flatten();
        let losses = services.map(|service| *self.losses.entry(service.clone()).or_insert_with(|| of_service(cluster, service)));
        losses.max().unwrap_or(Loss::Workload)
    }

    /// Whether it is a Service that has no workload and that nothing uses.
    pub(super) fn is_idle(&mut self, id: &ObjectRef) -> bool {
        id.kind == Kind::Service && self.loss(id) == Loss::Workload && {
            let behind = backends(self.cluster, id);
            let wants_pods =
                |workload: &Other| workload.id.kind != Kind::DaemonSet || workload.replicas().is_none_or(|count| count.wanted > 0);
            behind.pods.is_empty() && !behind.workloads.iter().filter_map(|id| self.cluster.others.get(id)).any(wants_pods)
        }
    }
}

/// Each Service is also listed under itself.
fn services_by_workload(cluster: &Cluster, namespace: Option<&str>) -> BTreeMap<ObjectRef, Vec<ObjectRef>> {
    let mut all: BTreeMap<ObjectRef, Vec<ObjectRef>> = BTreeMap::new();
    for service in cluster.others_starting(&Kind::Service, namespace, "") {
        for id in backends(cluster, &service.id).workloads.into_iter().chain([service.id.clone()]) {
            all.entry(id).or_default().push(service.id.clone());
        }
    }
    all
}

fn of_service(cluster: &Cluster, service: &ObjectRef) -> Loss {
    let graph = &cluster.graph;
    let is_exposed =
        |id: &ObjectRef| cluster.others.get(id).is_some_and(|own| matches!(own.text_at("spec.type"), "LoadBalancer" | "NodePort"));
    let users = graph.dependents([service]);
    let is_reached = users.iter().any(|user| {
        user.link.relation == Relation::Routes
            || matches!(role_of(cluster, &user.link.from), Some((Role::Ingress, _)))
            || graph.services_of(&user.link.from).any(is_exposed)
    });
    if is_dns_service(cluster, service) {
        Loss::Platform
    } else if is_reached || is_exposed(service) {
        Loss::Entry
    } else if users.is_empty() {
        Loss::Workload
    } else {
        Loss::Dependency
    }
}

/// Whether a pod has been failing for over a week. An old pod that has run may have failed a minute ago.
pub(crate) fn has_failed_for_long(pod: &Pod) -> bool {
    let restarts = pod.restarts.as_ref().map_or(0, |restarts| restarts.value.count);
    let has_never_run = restarts == 0 && pod.state().is_waiting();
    let has_looped =
        pod_reason(pod) == "CrashLoopBackOff" && i64::try_from(restarts).is_ok_and(|count| count > LEFTOVER_SECS / BACK_OFF_SECS);
    pod.age_secs.as_ref().is_some_and(|age| age.value > LEFTOVER_SECS) && (has_never_run || has_looped)
}

/// Whether an object other than a pod is over a week old.
pub(super) fn is_old(cluster: &Cluster, id: &ObjectRef) -> bool {
    cluster.others.get(id).and_then(|object| cluster.age_of(object)).is_some_and(|age| age > LEFTOVER_SECS)
}

/// Whether a pod is over a day old, and has neither an owner nor a Service, like one that somebody started for a test.
pub(crate) fn is_forgotten(cluster: &Cluster, pod: &Pod) -> bool {
    pod.age_secs.as_ref().is_some_and(|age| age.value > DAY_SECS)
        && pod.component.is_none()
        && parent_of(cluster, pod).is_none()
        && cluster.graph.services_behind(cluster, &pod.id).is_empty()
}

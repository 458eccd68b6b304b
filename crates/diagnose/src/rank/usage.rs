//! Who depends on a failing object: users, other workloads, or nothing that the text shows.

use std::collections::BTreeMap;

use porthole_model::component::Role;
use porthole_model::graph::Relation;
use porthole_model::identity::{backends, is_dns_service, role_of, whole_of};

use crate::prelude::*;
use crate::rank::Loss;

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
    let is_exposed = |id: &ObjectRef| graph.spec(id).is_some_and(Spec::is_exposed);
    let users = graph.dependents([service]);
    let is_reached = users.iter().any(|user| {
        user.reference.relation == Relation::Routes
            || matches!(role_of(cluster, &user.reference.from), Some((Role::Ingress, _)))
            || graph.services_of(&user.reference.from).any(is_exposed)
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

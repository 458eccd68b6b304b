//! The pods that a drain evicts. Source: k8s.io/kubectl, `pkg/drain/filters.go`.

use porthole_base::kind::Kind;
use porthole_base::pod_status::phase_of;
use porthole_model::cluster::Cluster;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::query::workload::{replica_set, workload_name};

use crate::whatif::controller::{Controller, controller};
use crate::whatif::drain::budgets::Budget;
use crate::whatif::listed::is_listed;

/// A pod that the drain evicts.
pub(crate) struct Evictee<'a> {
    pub pod: &'a Pod,
    /// What replaces it.
    pub controller: Controller,
    /// The indices of the budgets that select it.
    pub budgets: Vec<usize>,
    /// The indices of the budgets that may select it.
    pub possible: Vec<usize>,
    /// The budget that most likely applies.
    pub likely: Option<usize>,
}

impl<'a> Evictee<'a> {
    /// `None` for a pod that stays: one of a DaemonSet, or a static pod.
    pub(crate) fn new(cluster: &Cluster, pod: &'a Pod, all: &[Budget<'_>]) -> Option<Self> {
        let controller = if pod.fields.contains_key("ownerReferences.controller") { Controller::Nobody } else { controller(cluster, pod) };
        if controller == Controller::Node {
            return None;
        }
        let (mut budgets, mut possible) = (Vec::new(), Vec::new());
        for (at, budget) in all.iter().enumerate().filter(|_| !ignores_budgets(pod)) {
            match budget.selects(cluster, pod) {
                Some(true) => budgets.push(at),
                None => possible.push(at),
                Some(false) => {}
            }
        }
        let by_name = possible.iter().copied().find(|at| all.get(*at).is_some_and(|it| it.is_named_after(pod)));
        Some(Self { pod, controller, likely: budgets.first().copied().or(by_name), budgets, possible })
    }

    /// Whether kubectl refuses to evict it without `--force`; `None` if a table leaves its owner in doubt.
    pub(crate) fn is_bare(&self, cluster: &Cluster) -> Option<bool> {
        let pod = self.pod;
        if pod.has_finished() {
            return Some(false);
        }
        if pod.owner.is_some() || !pod.containers.is_empty() {
            return Some(self.controller == Controller::Nobody);
        }
        let namespace = pod.id.namespace.as_deref();
        let exists = |kind: Kind, name: &str| {
            cluster.others.contains_key(&ObjectRef { kind, namespace: pod.id.namespace.clone(), name: name.to_owned() })
        };
        let is_orphan = self.controller == Controller::Replicas
            && is_listed(cluster, &Kind::Deployment, namespace)
            && !exists(Kind::Deployment, workload_name(pod))
            && !replica_set(pod).is_some_and(|it| exists(Kind::ReplicaSet, it));
        (!is_orphan && !matches!(self.controller, Controller::Nobody | Controller::NotShown)).then_some(false)
    }
}

/// Whether the eviction API deletes a pod without checking budgets. Source: `canIgnorePDB`.
pub(crate) fn ignores_budgets(pod: &Pod) -> bool {
    pod.is_over() || is_pending(pod)
}

/// Whether a pod's phase is Pending: one of its containers has never started.
pub(crate) fn is_pending(pod: &Pod) -> bool {
    pod.status.as_ref().is_some_and(|status| phase_of(&status.value, pod.has_restarted()) == "Pending")
}

/// Whether a budget counts a pod as healthy.
pub(crate) fn is_healthy(pod: &Pod) -> bool {
    pod.conditions.get("Ready").map_or_else(|| pod.is_ready() != Some(false), |it| it.value.status == "True")
}

/// A pod of the same ReplicaSet or StatefulSet that fails on a healthy node. A pod that is merely not ready may still be starting.
pub(crate) fn failing_sibling<'a>(cluster: &'a Cluster, pod: &Pod) -> Option<&'a Pod> {
    let is_sibling = |it: &Pod| match replica_set(pod) {
        Some(set) => replica_set(it) == Some(set),
        None => pod.owner.as_ref().zip(it.owner.as_ref()).is_some_and(|(own, other)| own.value == other.value),
    };
    let is_failing = |it: &Pod| it.state().is_failing() && !it.has_ended();
    let is_on_healthy_node = |it: &Pod| {
        it.node.as_ref().is_some_and(|name| cluster.nodes.get(name.value.as_str()).is_none_or(|node| node.is_ready() != Some(false)))
    };
    cluster.pods_in(pod.id.namespace.as_deref()).find(|it| is_failing(it) && is_sibling(it) && is_on_healthy_node(it))
}

/// The first finalizer of a pod that Kubernetes does not remove itself.
pub(crate) fn finalizer(pod: &Pod) -> Option<&str> {
    pod.fields.get("finalizers.0").map(|it| it.value.as_str())
}

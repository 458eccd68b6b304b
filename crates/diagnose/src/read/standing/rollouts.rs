//! Messages that belong to the normal replacement of a pod, and stop once the old pod has terminated.

use std::collections::{BTreeMap, BTreeSet};

use porthole_model::cluster::Cluster;
use porthole_model::identity::WorkloadId;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::query::pods::on_lost_node;
use porthole_model::statement::Statement;

use crate::read::scheduler::{RefusalReason, refusal};
use crate::read::standing::RECENT_SECS;

/// The pods that take part in a replacement.
pub(super) struct Rollouts<'a> {
    terminating: BTreeSet<&'a ObjectRef>,
    /// The terminating pods whose workload has a pod that stays.
    replaced: BTreeSet<&'a ObjectRef>,
    /// New pods that wait for the node of a terminating pod of their workload.
    waiting: BTreeSet<&'a ObjectRef>,
}

impl<'a> Rollouts<'a> {
    pub(super) fn new(cluster: &'a Cluster) -> Self {
        let mut workloads: BTreeMap<_, (Vec<&Pod>, Vec<&Pod>)> = BTreeMap::new();
        for pod in cluster.noteworthy_pods() {
            let workload = || WorkloadId::of_replica(pod);
            // A pod on a lost node does not finish terminating.
            if pod.is_over() && !pod.has_finished() && !on_lost_node(cluster, pod) {
                workloads.entry(workload()).or_default().0.push(pod);
            } else if needs_own_node(pod) {
                workloads.entry(workload()).or_default().1.push(pod);
            }
        }
        let is_new = |pod: &Pod| pod.age_secs.as_ref().is_some_and(|age| age.value <= RECENT_SECS);
        let (mut terminating, mut waiting) = (BTreeSet::new(), BTreeSet::new());
        for (old, new) in workloads.into_values() {
            // Each terminating pod frees one node.
            if new.len() <= old.len() {
                waiting.extend(new.into_iter().filter(|pod| is_new(pod)).map(|pod| &pod.id));
            }
            terminating.extend(old.into_iter().map(|pod| &pod.id));
        }
        let has_successor = |pod: &Pod| WorkloadId::of_replica(pod).replicas(cluster).any(|it| !it.is_over());
        let replaced = cluster.noteworthy_pods().filter(|pod| pod.is_over() && !pod.has_finished() && has_successor(pod));
        Self { replaced: replaced.map(|pod| &pod.id).collect(), terminating, waiting }
    }

    /// Whether the scheduler refuses a new pod only until an old one has terminated.
    pub(super) fn is_wait(&self, statement: &Statement<'_>) -> bool {
        matches!(statement.reason, Some("FailedScheduling" | "Unschedulable"))
            && statement.object.as_ref().is_some_and(|id| self.waiting.contains(id))
    }

    /// Whether it is about the probes or restarts of a pod that is being replaced. Its successor shows whether they still fail.
    pub(super) fn is_of_predecessor(&self, statement: &Statement<'_>) -> bool {
        matches!(statement.reason, Some("Unhealthy" | "BackOff")) && statement.object.as_ref().is_some_and(|id| self.replaced.contains(id))
    }

    /// Whether a terminating pod fails its readiness probe, which is how a program stops its traffic before it exits.
    pub(super) fn is_shutdown(&self, statement: &Statement<'_>) -> bool {
        matches!(statement.reason, Some("Unhealthy" | "ProbeError"))
            && statement.text.starts_with("Readiness probe")
            && statement.object.as_ref().is_some_and(|id| self.terminating.contains(id))
    }
}

/// Whether anti-affinity or a host port keeps a pod off the nodes that fit otherwise.
fn needs_own_node(pod: &Pod) -> bool {
    refusal(pod).is_some_and(|it| matches!(it.closest(), RefusalReason::AntiAffinity | RefusalReason::Ports))
}

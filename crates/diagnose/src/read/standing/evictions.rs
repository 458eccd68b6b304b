//! Evicted pods remain until someone deletes them, also after their workload has been repaired.

use std::collections::{BTreeMap, BTreeSet};

use porthole_catalogue::eviction::{Pressure, pressures};
use porthole_model::cluster::Cluster;
use porthole_model::identity::WorkloadId;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::query::pods::pod_reason;
use porthole_model::query::workload::replica_set;

/// The evicted pods whose workload runs again, and whose reason is gone: there is a new revision, or the disk is no longer full.
pub(crate) fn repaired(cluster: &Cluster) -> BTreeSet<&ObjectRef> {
    let mut by_workload: BTreeMap<_, Vec<&Pod>> = BTreeMap::new();
    for pod in cluster.noteworthy_pods().filter(|pod| pod.has_finished() && was_evicted(pod)) {
        by_workload.entry(WorkloadId::of_replica(pod)).or_default().push(pod);
    }
    let mut found = BTreeSet::new();
    for (workload, evicted) in by_workload {
        let live: Vec<&Pod> = workload.replicas(cluster).filter(|it| !it.is_over()).collect();
        if live.is_empty() || live.iter().any(|it| it.is_well() != Some(true)) {
            continue;
        }
        let revisions: Option<BTreeSet<_>> = live.into_iter().map(replica_set).collect();
        let is_old_revision = |pod: &Pod| revisions.as_ref().zip(replica_set(pod)).is_some_and(|(new, old)| !new.contains(&old));
        found.extend(evicted.into_iter().filter(|pod| is_old_revision(pod) || disk_was_freed(cluster, pod)).map(|pod| &pod.id));
    }
    found
}

/// The status of an evicted pod may show only how its containers ended.
pub(crate) fn was_evicted(pod: &Pod) -> bool {
    match pod_reason(pod) {
        "Evicted" => true,
        "ContainerStatusUnknown" | "Error" | "Failed" | "Completed" => pod.events.iter().any(|it| it.reason == "Evicted"),
        _ => false,
    }
}

/// Memory is freed by the eviction itself, so only a disk proves a repair.
fn disk_was_freed(cluster: &Cluster, pod: &Pod) -> bool {
    let events = pod.events.iter().filter(|it| it.reason == "Evicted").map(|it| &it.message);
    let mut messages = events.chain(pod.fields.get("message").map(|it| &it.value));
    let node = pod.node.as_ref().and_then(|it| cluster.nodes.get(&it.value));
    node.and_then(|it| it.conditions.get("DiskPressure")).is_some_and(|it| it.value.status == "False")
        && messages.any(|message| pressures(message).any(|it| it == Pressure::Disk))
}

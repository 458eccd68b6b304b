//! The pods that are not ready only because they have just been created or deleted.

use std::collections::BTreeSet;

use porthole_model::identity::WorkloadId;
use porthole_model::query::pods::{pod_line, pod_status};

use crate::prelude::*;
use crate::read::standing::RECENT_SECS;

/// An ordinary pod starts within this time.
const START_SECS: i64 = 60;

/// Whether a pod is starting or stopping, and no rule has found that this takes too long.
pub(super) fn is_young_wait(pod: &Pod) -> bool {
    pod.state() == PodState::Terminating || is_starting_within(pod, RECENT_SECS)
}

/// The pods that a dump or collection has caught in an ordinary rollout or at the start of a scheduled run. Every busy cluster has some.
pub(super) fn passing_pods(cluster: &Cluster) -> BTreeSet<&ObjectRef> {
    let collections = cluster.provenance.collections();
    let is_passing = |pod: &&Pod| {
        let is_unchosen = cluster.provenance.is_collected(pod_line(pod)) || collections.contains(&pod_line(pod).source);
        let is_replica = || WorkloadId::of_replica(pod).replicas(cluster).any(|replica| cluster.is_serving(replica) == Some(true));
        let is_changing = pod.state() == PodState::Terminating || (is_starting_within(pod, START_SECS) && pod_status(pod) != "Pending");
        is_unchosen && is_changing && (pod.is_run() || is_replica())
    };
    cluster.noteworthy_pods().filter(is_passing).map(|pod| &pod.id).collect()
}

fn is_starting_within(pod: &Pod, secs: i64) -> bool {
    let is_young = pod.age_secs.as_ref().is_some_and(|age| age.value <= secs);
    is_young && pod.is_well() == Some(false) && !pod.has_restarted() && !pod.has_finished() && !pod.state().is_failing()
}

//! Objects that have been broken for so long that they are not what the user is asking about.

use porthole_base::time::DAY_SECS;
use porthole_model::identity::parent_of;
use porthole_model::pod::BACK_OFF_CAP_SECS;
use porthole_model::query::pods::pod_reason;

use crate::prelude::*;

const LEFTOVER_SECS: i64 = 7 * DAY_SECS;

/// Whether a pod has been failing for over a week. An old pod that has run may have failed a minute ago.
pub(crate) fn has_failed_for_long(pod: &Pod) -> bool {
    let restarts = pod.restart_count();
    let has_never_run = restarts == 0 && pod.state().is_waiting();
    let has_looped =
        pod_reason(pod) == "CrashLoopBackOff" && i64::try_from(restarts).is_ok_and(|count| count > LEFTOVER_SECS / BACK_OFF_CAP_SECS);
    pod.age_secs.as_ref().is_some_and(|age| age.value > LEFTOVER_SECS) && (has_never_run || has_looped)
}

/// Whether an object other than a pod is over a week old.
pub(crate) fn is_old(cluster: &Cluster, id: &ObjectRef) -> bool {
    cluster.others.get(id).and_then(|object| cluster.age_of(object)).is_some_and(|age| age > LEFTOVER_SECS)
}

/// Whether a pod is over a day old, and has neither an owner nor a Service, like one that somebody started for a test.
pub(crate) fn is_forgotten(cluster: &Cluster, pod: &Pod) -> bool {
    pod.age_secs.as_ref().is_some_and(|age| age.value > DAY_SECS)
        && pod.component.is_none()
        && parent_of(cluster, pod).is_none()
        && cluster.graph.services_behind(cluster, &pod.id).is_empty()
}

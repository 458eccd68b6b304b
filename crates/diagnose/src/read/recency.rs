//! How long ago a container exited or a pod was evicted, and which of several events is the newest.

use porthole_base::time::Stamp;
use porthole_catalogue::container_start::{Setback, setback};
use porthole_model::cluster::{Cluster, Other};
use porthole_model::event::Event;
use porthole_model::pod::{Container, Pod};

use crate::read::Input;
use crate::read::standing::is_old;

/// Seconds since a container of the pod last exited; `None` if the text does not show it.
pub(crate) fn ended_ago(cluster: &Cluster, pod: &Pod) -> Option<i64> {
    let shown = pod.restarts.as_ref().and_then(|it| it.value.last_ago_secs);
    let finished = pod.containers.iter().filter_map(|it| it.last_finished.as_ref()).map(|it| it.value).max();
    // The kubelet repeats this event at least every five minutes while it waits.
    let is_back_off = |it: &&Event| it.reason == "BackOff" && setback(&it.message) == Some(Setback::RestartBackOff);
    let waited = || newest_event(pod.events.iter().filter(is_back_off))?.age_secs;
    let Some((finished, now)) = finished.zip(cluster.now.as_ref().map(|it| it.value)) else { return shown.or_else(waited) };
    let by_stamp = (now.0 - finished.0).max(0);
    let started = pod.containers.iter().filter_map(|it| it.started.as_ref()).map(|it| it.value.0).max();
    // "Now" is the newest time in the text. If that is the pod's own restart, it does not show how long ago the restart was.
    let own = now.0 - started.unwrap_or(finished.0).max(finished.0) < 60;
    // Both are lower bounds; only a table can show more than the times.
    if own && shown.is_none_or(|it| it <= by_stamp) { waited() } else { Some(shown.unwrap_or(0).max(by_stamp)) }
}

/// Whether the eviction is recent, by its event or the age of the pod. Older ones only leave objects behind.
pub(crate) fn is_eviction_recent(input: &Input<'_>, pod: &Pod) -> bool {
    let event = newest_event(input.events_of(pod).filter(|it| it.reason == "Evicted")).map(|it| it.age_secs);
    let young = pod.age_secs.as_ref().is_some_and(|it| !is_old(it.value));
    // If the newest thing in the text is the description of an evicted pod, the user is asking about that eviction.
    let newest = pod.fields.contains_key("message") && input.now.as_ref().map(|it| it.value) == pod.started.as_ref().map(|it| it.value);
    young || newest || event.is_some_and(|age| age.is_none_or(|age| !is_old(age)))
}

/// An orderly deletion takes seconds, or as long as the grace periods of pods.
const DELETION_SECS: i64 = 300;

/// Whether the deletion of an object began too recently to be stuck. Without pods or nodes, nothing shows when the text was taken.
pub(crate) fn is_deletion_recent(cluster: &Cluster, it: &Other) -> bool {
    let Some(deleted) = it.at("metadata.deletionTimestamp").and_then(|it| Stamp::parse(&it.value)) else { return false };
    // Beside a table, the deletion is the newest time only because there is no other.
    let has_other_times = |now: Stamp| now > deleted || cluster.has_dated_pod();
    let by_state =
        || cluster.now.as_ref().filter(|now| cluster.shows_state() && has_other_times(now.value)).map(|now| now.value.0 - deleted.0);
    cluster.since(it, deleted).or_else(by_state).is_some_and(|secs| secs < DELETION_SECS)
}

/// A run must outlast the failed one this many times, because the time until a crash varies.
const RECOVERY_FACTOR: i64 = 3;
/// A shorter run proves nothing, however quickly the last one failed: a probe needs this long to kill a container.
const MIN_RECOVERY_SECS: i64 = 120;

/// How long a run must last to have clearly outlived a failed one.
pub(crate) fn secs_to_outlive(failed_run_secs: i64) -> i64 {
    failed_run_secs.saturating_mul(RECOVERY_FACTOR).max(MIN_RECOVERY_SECS)
}

/// For how many seconds a restarted pod has been running, if it is ready and that is far longer than its last failed run.
pub(crate) fn recovered_secs(cluster: &Cluster, pod: &Pod) -> Option<i64> {
    let now = cluster.now.as_ref().filter(|_| pod.is_ready() == Some(true))?.value.0;
    let up_secs = |it: &Container| {
        let failed_run = it.last_run_secs()?;
        let up = now - it.started.as_ref()?.value.0;
        (up >= secs_to_outlive(failed_run)).then_some(up)
    };
    let restarted = pod.containers.iter().filter(|it| (!it.init || it.sidecar) && it.restarts.as_ref().is_some_and(|it| it.value > 0));
    // `None` is the least, so one container without proof decides.
    restarted.map(up_secs).min()?
}

/// The newest event: the lowest age, then the last in the text.
pub(crate) fn newest_event<'a>(events: impl Iterator<Item = &'a Event>) -> Option<&'a Event> {
    events.min_by_key(|it| (it.age_secs.unwrap_or(i64::MAX), std::cmp::Reverse(it.span)))
}

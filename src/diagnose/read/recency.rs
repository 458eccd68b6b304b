//! How long ago a container exited, and which of several events is the newest.

use crate::catalogue::container_start::{Setback, setback};
use crate::model::cluster::Cluster;
use crate::model::event::Event;
use crate::model::pod::Pod;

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

/// The newest event: the lowest age, then the last in the text.
pub(crate) fn newest_event<'a>(events: impl Iterator<Item = &'a Event>) -> Option<&'a Event> {
    events.min_by_key(|it| (it.age_secs.unwrap_or(i64::MAX), std::cmp::Reverse(it.span)))
}

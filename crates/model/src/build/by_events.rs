//! Pods whose STATUS is not in any table: derives it from the kubelet's last events.

use porthole_base::kind::Kind;
use porthole_base::order::Map;
use porthole_base::span::Seen;

use crate::change::Change;
use crate::cluster::Cluster;
use crate::event::Event;
use crate::object_ref::ObjectRef;
use crate::pod::Pod;

/// The kubelet repeats events of an ongoing problem at least every five minutes, its longest back-off.
const RECENT_SECS: i64 = 600;
/// Fewer starts of a container can be its recovery.
const MIN_RESTARTS: i64 = 3;

/// Sets the STATUS of pods that have none from their events, and adds pods known only from events. `by_pod` holds the indices of their
/// events.
pub(super) fn fill_from_events(cluster: &mut Cluster, by_pod: &Map<ObjectRef, Vec<usize>>) {
    let mut more = Vec::new();
    for (id, at) in by_pod {
        let known = cluster.pods.get(id);
        // A list that should contain the pod but does not proves that it is gone.
        let gone = known.is_none() && cluster.scope.covering(&Kind::Pod, id.namespace.as_deref()).is_some();
        let vague = known.is_some_and(is_vague);
        if gone || known.is_some_and(|pod| pod.status.is_some()) && !vague {
            continue;
        }
        let events: Vec<&Event> = at.iter().filter_map(|at| cluster.events.get(*at)).collect();
        let Some(status) = status(&events, vague).or_else(|| still_restarts(&events).filter(|_| !vague)) else { continue };
        match cluster.pods.get_mut(id) {
            Some(pod) => {
                let from = pod.status.replace(status.clone());
                // The pod may be between two successful runs, which rules distinguish from a crash.
                if let Some(from) = from.filter(|it| it.value == "Completed") {
                    cluster.changes.push(Change { object: id.clone(), field: "STATUS".to_owned(), from, to: status });
                }
            }
            None => more.push(Box::new(Pod { sightings: vec![status.span], status: Some(status), ..Pod::new(id.clone()) })),
        }
    }
    cluster.pods.extend(more);
}

fn is(pod: &Pod, status: &str) -> bool {
    pod.status.as_ref().is_some_and(|it| it.value == status)
}

/// Whether the STATUS is compatible with a crash loop. Between restarts, a description shows the phase Running, and after a successful run
/// it is Completed.
fn is_vague(pod: &Pod) -> bool {
    let of_job = pod.owner.as_ref().is_some_and(|it| it.value.kind == Kind::Job);
    is(pod, "Running") && pod.ready.is_none() && pod.containers.is_empty()
        || is(pod, "Completed") && !of_job && pod.restarts.as_ref().is_some_and(|it| it.value.count > 0)
}

/// The state reported by the newest relevant event, unless a later event ends it. If the text also shows a STATUS, only
/// a crash counts, and only if the pod has not been started since.
fn status(events: &[&Event], has_status: bool) -> Option<Seen<String>> {
    // An eviction is final.
    let recent = events.iter().filter(|it| it.reason == "Evicted" || it.age_secs.is_none_or(|age| age <= RECENT_SECS));
    let (event, state) = recent.filter_map(|it| Some((*it, state(it)?))).min_by_key(|(it, state)| (*state == "Running", it.age_secs))?;
    // Restarting the container does not end a crash loop.
    let ends = |it: &Event| {
        it.reason == "Killing"
            || has_status && it.reason == "Started"
            || state.contains("Image") && it.message.starts_with("Successfully pulled")
    };
    let over = events.iter().any(|it| ends(it) && it.age_secs < event.age_secs);
    (!over && (!has_status || state == "CrashLoopBackOff")).then(|| Seen::new(state.to_owned(), event.span))
}

/// A container that was in back-off earlier, and has been created several times in the last minutes, is still crash-looping.
fn still_restarts(events: &[&Event]) -> Option<Seen<String>> {
    let is_frequent = |it: &Event| {
        let count = it.count.and_then(|count| i64::try_from(count).ok()).filter(|count| *count >= MIN_RESTARTS);
        let ages = it.age_secs.zip(it.first_age_secs);
        count.zip(ages).is_some_and(|(count, (last, first))| last <= RECENT_SECS && first - last <= count.saturating_mul(RECENT_SECS))
    };
    let start = events.iter().find(|it| matches!(it.reason.as_str(), "Created" | "Started") && is_frequent(it))?;
    let was_in_back_off = events.iter().any(|it| state(it) == Some("CrashLoopBackOff") && it.age_secs > Some(RECENT_SECS));
    was_in_back_off.then(|| Seen::new("CrashLoopBackOff".to_owned(), start.span))
}

/// The STATUS that corresponds to an event. Source: pkg/kubelet/images and kuberuntime: `Back-off restarting failed container`,
/// `Back-off pulling image`, `Failed to pull image`, `Error: ` with the reason of the waiting container or its message.
fn state(event: &Event) -> Option<&str> {
    let message = event.message.as_str();
    let begins = |words: &str| message.starts_with(words);
    if begins("Back-off restarting failed") {
        return Some("CrashLoopBackOff");
    }
    if begins("Back-off pulling image") {
        return Some("ImagePullBackOff");
    }
    if begins("Failed to pull image") {
        return Some("ErrImagePull");
    }
    if event.reason == "Evicted" {
        return Some("Evicted");
    }
    // Only running containers are probed.
    if event.reason == "Unhealthy" {
        return Some("Running");
    }
    let error = message.strip_prefix("Error: ").filter(|_| event.reason == "Failed")?;
    if error.contains("OCI runtime") {
        return Some("RunContainerError");
    }
    let one_word = !error.contains(' ') && error.starts_with(char::is_uppercase);
    let of_configuration = error.ends_with("not found") || error.starts_with("couldn't find key") || error.contains("runAsNonRoot");
    if one_word { Some(error) } else { of_configuration.then_some("CreateContainerConfigError") }
}

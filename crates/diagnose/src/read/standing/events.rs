//! Whether an event is still true, by later events of its object and by the object's state.

use porthole_base::kind::Kind;
use porthole_base::pod_status::PodState;
use porthole_base::span::Span;
use porthole_catalogue::container_start::{Setback, setback};
use porthole_catalogue::said::Said;
use porthole_model::cluster::Cluster;
use porthole_model::event::Event;
use porthole_model::health::Health;
use porthole_model::query::pods::{on_lost_node, pod_reason};
use porthole_model::timing::Timing;

use crate::read::standing::{MIN_REPEATS, OLD_SECS, RECENT_SECS, Resolution, Standing, State, Timeline, state_of};

/// Failures on the way to a first success, each with the events that show that the object got past them.
/// Source: kubernetes/kubernetes, `pkg/kubelet/events/event.go` and `pkg/controller/volume/events/event.go`.
const START_FAILURES: &[(&[&str], &[&str])] = &[
    (
        &["FailedScheduling", "NotTriggerScaleUp"],
        &[
            "Scheduled",
            "Pulling",
            "Pulled",
            "Created",
            "Started",
            "Failed",
            "BackOff",
            "FailedMount",
            "FailedCreatePodSandBox",
            "Unhealthy",
        ],
    ),
    (&["FailedAttachVolume"], &["SuccessfulAttachVolume", "Pulling", "Pulled", "Created", "Started"]),
    (&["FailedMount", "FailedMapVolume", "FailedCreatePodSandBox", "NetworkNotReady"], &["Pulling", "Pulled", "Created", "Started"]),
    (&["Failed", "ErrImageNeverPull", "InspectFailed"], &["Started"]),
    // Only a working kubelet reports these.
    (&["NodeNotReady"], &["Pulled", "Created", "Started"]),
    (&["FailedCreate"], &["SuccessfulCreate"]),
    (
        &["FailedBinding", "ExternalProvisioning", "ProvisioningFailed", "VolumeMismatch", "WaitForFirstConsumer", "WaitForPodScheduled"],
        &["ProvisioningSucceeded"],
    ),
    (&["SyncLoadBalancerFailed", "AllocationFailed"], &["EnsuredLoadBalancer", "IPAllocated"]),
    (&["MissSchedule", "TooManyMissedTimes", "FailedNeedsStart", "UnknownTimeZone"], &["SuccessfulCreate"]),
    (&["VolumeResizeFailed", "FileSystemResizeFailed"], &["VolumeResizeSuccessful", "FileSystemResizeSuccessful"]),
    (&["FailedToCreateEndpoint"], &[]),
    // Source: operator-framework/api, `pkg/operators/v1alpha1/clusterserviceversion_types.go`.
    (&["RequirementsNotMet"], &["AllRequirementsMet"]),
];

/// Words in the STATUS of the resources of Flux, Argo CD and External Secrets.
const SYNC_SUCCESSES: [&str; 4] = ["applied", "stored", "succeeded", "synced"];
/// A controller repeats its current error. An event that is this much older than a newer warning has been superseded.
const REPLACED_SECS: i64 = 1_800;

/// A controller retries at least every 1,000 seconds. Source: client-go, `DefaultTypedControllerRateLimiter`.
const MAX_RETRY_SECS: i64 = 1_200;

/// Three default periods of a probe.
const PROBE_SILENCE_SECS: i64 = 30;

/// Maximum number of comparisons among the events of one object. Beyond 2,000 events, each is compared only with the last ones.
const MAX_COMPARISONS: usize = 4_000_000;

impl Timeline<'_> {
    pub(super) fn of_event(&self, event: &Event) -> Standing {
        let state = event.object.as_ref().map_or(State::Unknown, |id| state_of(self.cluster, id));
        let siblings = self.events.get(&event.object.as_ref()).map_or(&[][..], Vec::as_slice);
        let skipped = siblings.len().saturating_sub(MAX_COMPARISONS / siblings.len().max(1));
        let later: Vec<&Event> = siblings.iter().skip(skipped).copied().filter(|other| self.is_later(other, event)).collect();
        if let Some(resolution) = self.by_later_events(event, &later, state) {
            return Standing::Resolved(resolution);
        }
        if has_got_further(self.cluster, event) || (state == State::Healthy && has_synced_since(self.cluster, event)) {
            return Standing::Resolved(Resolution::Succeeded);
        }
        // Controllers also log their events. Such a copy has no age, and may be as old as the log.
        if state != State::Harmed && event.age_secs.is_none() && self.is_beside_state(event.span) && self.is_logged(event.span) {
            return Standing::Resolved(Resolution::Unchosen);
        }
        // A bundle keeps hours of events, also of objects that it no longer shows.
        if self.is_beside_state(event.span)
            && event.object.as_ref().is_none_or(|id| matches!(self.cluster.health(id), Health::Gone | Health::Unknown))
        {
            if event.age_secs.zip(self.newest_secs).is_some_and(|(age, newest)| age - newest > REPLACED_SECS) {
                return Standing::Resolved(Resolution::Old);
            }
            if state == State::Unknown && event.kind == "Normal" && event.count < Some(MIN_REPEATS) {
                return Standing::Resolved(Resolution::Isolated);
            }
        }
        // A controller retries within seconds, and counts each failure.
        let is_of_controller = event.object.as_ref().is_some_and(|id| !matches!(id.kind, Kind::Pod | Kind::Node));
        if self.shows_state && is_of_controller && state == State::Unknown && event.count == Some(1) && event.age_secs > Some(OLD_SECS) {
            return Standing::Resolved(Resolution::Old);
        }
        let has_stopped = event.age_secs.zip(self.newest_secs).is_some_and(|(age, newest)| age - newest > MAX_RETRY_SECS);
        if self.is_beside_state(event.span) && is_of_controller && state == State::Unknown && has_stopped {
            return Standing::Resolved(Resolution::Old);
        }
        let is_old = event.age_secs.zip(self.newest_secs).is_some_and(|(age, newest)| age - newest > OLD_SECS);
        match state {
            State::Gone => Standing::Resolved(Resolution::Gone),
            State::Healthy | State::Restarting if success_reasons(event).is_some() && state == State::Healthy || !is_recent(event) => {
                Standing::Resolved(Resolution::Healthy)
            }
            State::Restarting => Standing::Recurring,
            // Readiness shows the faults of a pod or node. Other kinds have faults that their state does not show.
            State::Healthy if !matches!(event.object.as_ref().map(|id| &id.kind), Some(Kind::Pod | Kind::Node)) => Standing::Current,
            State::Healthy if event.count >= Some(MIN_REPEATS) && lasted_secs(event) >= Some(RECENT_SECS) => Standing::Recurring,
            State::Healthy => Standing::Resolved(Resolution::Isolated),
            // An old event still applies while a pod waits for its volumes or its image, or if it is the last warning of an unhealthy object.
            State::Harmed | State::Unknown if is_old && !is_still_retried(event, &later) => {
                let is_last = state == State::Harmed && later.iter().all(|other| other.kind == "Normal");
                if is_last { Standing::Current } else { Standing::Resolved(Resolution::Old) }
            }
            State::Harmed | State::Unknown if is_passing_probe(event) => Standing::Resolved(Resolution::Occasional),
            State::Harmed => Standing::Current,
            State::Unknown => Standing::Unknown,
        }
    }

    /// Printed ages count from their own output, so an event is compared with its copy in the other output.
    /// Without a copy, only the second output can show a later event: a younger one, or any if it repeats the command.
    fn is_later(&self, other: &Event, event: &Event) -> bool {
        let command = |event: &Event| self.cluster.provenance.origin(event.span).filter(|origin| !origin.collected && event.last.is_none());
        let timing = &self.cluster.provenance.timing;
        let outputs = command(other)
            .zip(command(event))
            .filter(|(its, own)| its.start != own.start && timing.are_in_one_text(other.span, event.span));
        let Some((its, own)) = outputs else { return is_later(other, event, timing) };
        match self.printed.get(&(its.start, event.object.as_ref(), event.message.as_str())) {
            Some(copy) => is_later(other, copy, timing) && (its.start > own.start || event.age_secs >= copy.age_secs),
            None => its.start > own.start && (its.command == own.command || is_later(other, event, timing)),
        }
    }

    fn by_later_events(&self, event: &Event, later: &[&Event], state: State) -> Option<Resolution> {
        let object = event.object.as_ref();
        if event.reason == "FailedCreate" && later.iter().any(|other| has_replaced(other, event)) {
            return Some(Resolution::Superseded);
        }
        // Other pods may have been created since, but some are still missing.
        if event.reason == "FailedCreate" && object.and_then(|id| self.cluster.others.get(id)?.replicas()?.created).is_some() {
            return None;
        }
        let succeeded = success_reasons(event).is_some_and(|reasons| later.iter().any(|other| reasons.contains(&other.reason.as_str())));
        if succeeded && !still_waits(self.cluster, event) {
            return Some(Resolution::Succeeded);
        }
        // The scheduler checks all nodes again each time. Without ages, the order in the text counts.
        let is_newer = |other: &Event| event.age_secs.is_none() || other.age_secs != event.age_secs;
        if event.reason == "FailedScheduling" && later.iter().any(|other| other.reason == event.reason && is_newer(other)) {
            return Some(Resolution::Superseded);
        }
        // A kubelet that has stopped reporting has not probed since.
        let is_unwatched = || object.and_then(|id| self.cluster.pods.get(id)).is_some_and(|pod| on_lost_node(self.cluster, pod));
        if event.reason == "Unhealthy" && (later.iter().any(|other| is_new_probe_result(other, event)) || is_unwatched()) {
            return Some(Resolution::Superseded);
        }
        if state == State::Harmed && has_node_worked_since(later) {
            return Some(Resolution::Succeeded);
        }
        // The events of a pod are about several containers and steps, so one does not replace another.
        if object.is_none_or(|id| matches!(id.kind, Kind::Pod | Kind::Node)) || event.kind == "Normal" {
            return None;
        }
        let newer_by = |other: &Event| event.age_secs.zip(other.age_secs).map_or(0, |(age, other)| age - other);
        // An autoscaler reads its target before any metric, so it no longer gets as far as its earlier errors.
        if event.reason.contains("Metric") && later.iter().any(|other| other.reason == "FailedGetScale" && newer_by(other) > 0) {
            return Some(Resolution::Superseded);
        }
        let is_success = |other: &Event| {
            other.kind == "Normal" && (other.reason == event.reason || other.reason.contains("Succe") && !other.reason.contains("Delete"))
        };
        if state != State::Harmed && later.iter().any(|other| is_success(other) && newer_by(other) > 0) {
            return Some(Resolution::Succeeded);
        }
        later.iter().any(|other| other.kind != "Normal" && newer_by(other) > REPLACED_SECS).then_some(Resolution::Superseded)
    }
}

/// Whether an event was last seen within the time in which an ongoing fault is repeated, or has no age.
pub(crate) fn is_recent(event: &Event) -> bool {
    event.age_secs.is_none_or(|age| age <= RECENT_SECS)
}

/// Seconds between the first and the last time that an event was seen.
pub(crate) fn lasted_secs(event: &Event) -> Option<i64> {
    Some(event.first_age_secs? - event.age_secs?)
}

/// Whether `other` is later than `event`. With equal or missing ages, the order in the text decides: `kubectl describe` prints the newest
/// last.
fn is_later(other: &Event, event: &Event, timing: &Timing) -> bool {
    match (other.age_secs, event.age_secs) {
        (Some(other), Some(own)) if other != own => other < own,
        (Some(_), Some(_)) | (None, None) => timing.follows(other.span, event.span),
        _ => false,
    }
}

fn success_reasons(event: &Event) -> Option<&'static [&'static str]> {
    if event.reason == "Failed" && setback(&event.message) == Some(Setback::PullFailed) {
        return Some(&["Pulled", "Started"]);
    }
    // The kubelet backs off from pulls and from restarts with the same reason.
    let waits_to_pull = event.reason == "BackOff" && setback(&event.message) == Some(Setback::PullBackOff);
    let reason = if waits_to_pull { "Failed" } else { &event.reason };
    START_FAILURES.iter().find(|(failures, _)| failures.contains(&reason)).map(|(_, successes)| *successes)
}

/// Whether the pod's state shows that another of its containers was the one that started.
fn still_waits(cluster: &Cluster, event: &Event) -> bool {
    let pod = event.object.as_ref().and_then(|id| cluster.pods.get(id));
    let has_failed_to_start = |reason: &str| !PodState::of(reason).has_run() && !matches!(reason, "Completed" | "");
    matches!(event.reason.as_str(), "Failed" | "BackOff" | "ErrImageNeverPull" | "InspectFailed")
        && pod.is_some_and(|pod| has_failed_to_start(pod_reason(pod)))
}

/// Whether a later output shows that the pod has got past the step of its start at which an event failed.
fn has_got_further(cluster: &Cluster, event: &Event) -> bool {
    let Some(pod) = event.object.as_ref().and_then(|id| cluster.pods.get(id)) else { return false };
    let Some(status) = &pod.status else { return false };
    let state = PodState::of(&status.value);
    let is_creating_container = matches!(state, PodState::CannotPull | PodState::CannotConfigure);
    // The STATUS of a pod with several containers is that of only one of them.
    let is_alone = pod.ready.as_ref().is_some_and(|ready| ready.value.total == 1);
    let is_past = match (event.reason.as_str(), setback(&event.message)) {
        ("FailedScheduling", _) => state == PodState::Creating || is_creating_container || state.has_run(),
        // After a reboot, a pod keeps the STATUS of its last run while its volumes and its sandbox are set up again.
        ("FailedMount" | "FailedAttachVolume", _) => is_creating_container || state == PodState::CrashLooping,
        ("FailedCreatePodSandBox", _) => is_creating_container || state == PodState::Running,
        (_, Some(setback)) if setback.is_of_pull() => is_alone && (state == PodState::CannotConfigure || state.has_run()),
        ("Failed", _) => is_alone && state.has_run() && Said::EnvSourceMissing.is_in(&event.message),
        _ => false,
    };
    is_past && is_in_later_output(cluster, status.span, event)
}

/// Whether a healthy object that keeps synchronising reports a success after a single failure. Being ready alone shows less: a
/// Certificate is ready while its renewal fails.
fn has_synced_since(cluster: &Cluster, event: &Event) -> bool {
    let Some(object) = event.object.as_ref().and_then(|id| cluster.others.get(id)) else { return false };
    let is_success = |status: &str| SYNC_SUCCESSES.iter().any(|success| status.to_ascii_lowercase().contains(success));
    let success = if object.id.kind == Kind::HorizontalPodAutoscaler {
        object.column("summary.metrics").filter(|_| event.reason.contains("Metric"))
    } else {
        object.field(&["STATUS", "SYNC STATUS"]).filter(|status| object.id.kind.is_custom() && is_success(&status.value))
    };
    success.is_some_and(|cell| event.count < Some(MIN_REPEATS) && is_in_later_output(cluster, cell.span, event))
}

fn is_in_later_output(cluster: &Cluster, line: Span, event: &Event) -> bool {
    let provenance = &cluster.provenance;
    provenance.origin(line) != provenance.origin(event.span) && provenance.timing.follows(line, event.span)
}

/// Whether a node became ready after an event, and failed again only much later. A flapping node's earlier events still explain it.
fn has_node_worked_since(later: &[&Event]) -> bool {
    let last = |reason: &str| later.iter().filter(|event| event.reason == reason).filter_map(|event| event.age_secs).min();
    last("NodeReady").zip(last("NodeNotReady")).is_some_and(|(ready, failed)| ready - failed > RECENT_SECS)
}

/// The kubelet limits its events, so the one with the reason can be hours older than the last sign of the same retries.
fn is_still_retried(event: &Event, later: &[&Event]) -> bool {
    if matches!(event.reason.as_str(), "FailedAttachVolume" | "FailedMount") {
        return later.iter().any(|other| other.reason == "FailedMount");
    }
    let is_setback = |event: &Event, kind: Setback<'_>| setback(&event.message) == Some(kind);
    is_setback(event, Setback::PullFailed)
        && later.iter().any(|other| is_setback(other, Setback::PullBackOff))
        && !later.iter().any(|other| is_setback(other, Setback::PullFailed))
}

/// Whether the retries that gave one error have given another ever since.
fn has_replaced(new: &Event, old: &Event) -> bool {
    let began_after = new.first_age_secs.zip(old.age_secs).is_some_and(|(began, ended)| began <= ended);
    new.reason == old.reason && new.count >= Some(MIN_REPEATS) && began_after && new.age_secs < old.age_secs
}

/// Whether a probe has gone on to fail differently, as it does once a program that was starting has opened its port.
fn is_new_probe_result(new: &Event, old: &Event) -> bool {
    let probe = |it: &Event| it.message.split_once(':').filter(|_| it.reason == "Unhealthy").map(|(probe, _)| probe.to_owned());
    let has_stopped = old.age_secs.zip(new.age_secs).is_some_and(|(old, new)| old - new > PROBE_SILENCE_SECS);
    has_stopped && old.count < Some(MIN_REPEATS) && new.count >= Some(MIN_REPEATS) && probe(new).is_some() && probe(new) == probe(old)
}

/// A probe that failed once or twice, minutes ago, as is usual while a program starts or is busy.
fn is_passing_probe(event: &Event) -> bool {
    event.reason == "Unhealthy" && event.count < Some(MIN_REPEATS) && event.age_secs.is_some_and(|age| age > 120)
}

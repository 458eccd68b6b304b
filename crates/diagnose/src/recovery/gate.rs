//! The one gate before "Resolved". A proof counts only if it is from the same place, has passed the same test, and outlasts a relapse.

use porthole_base::span::Span;
use porthole_model::identity::WorkloadId;
use porthole_model::query::pods::pod_line;
use porthole_model::query::workload::replica_set;

use crate::prelude::*;
use crate::read::standing::RECENT_SECS;
use crate::read::standing::course::MISSED_REPEATS;
use crate::recovery::failure::{Failure, shows_run_time};
use crate::recovery::proof::NewerOutputs;
use crate::recovery::same_test::{has_changed_test, has_only_set_logging};
use crate::texts::recovery_gate as texts;

/// Why newer outputs in which a failure looks repaired do not prove that.
pub(super) fn objection(failure: &Failure<'_>, later: &NewerOutputs<'_>) -> Option<Wording> {
    other_place(failure, later).or_else(|| other_test(failure, later)).or_else(|| relapse(failure, later))
}

/// The other tests need the same object or the same command, which shows the place.
fn other_place(failure: &Failure<'_>, later: &NewerOutputs<'_>) -> Option<Wording> {
    let (pod, line): (&ObjectRef, Span) = match failure {
        Failure::Start(pod) | Failure::Crash(pod) => (&pod.id, pod_line(pod)),
        Failure::Logged(pod, _, line) => (pod, *line),
        Failure::Requests(pod, route) => (pod, route.requests.back()?.line),
        _ => return None,
    };
    let has_context = later.now.names_context() && later.then.access == later.now.access;
    let is_same = has_context
        || later.shares_object()
        || later.has_own_log(pod)
        || later.restarts().has_command_after(line)
        || has_younger_pod(pod, later);
    (!is_same).then(|| say!(other_place))
}

/// Each age counts from its own output. Another revision shows a change, and the check may have asked for a wait after that.
fn has_younger_pod(failed: &ObjectRef, later: &NewerOutputs<'_>) -> bool {
    let age = |pod: &Pod| pod.age_secs.as_ref().map(|age| age.value);
    let old = later.then.pods.get(failed);
    let old_age = old.and_then(age);
    later.pods(failed).into_iter().any(|new| {
        let wait = if old_age.is_some() && replica_set(new) == old.and_then(replica_set) { 0 } else { RECENT_SECS };
        age(new).is_some_and(|secs| secs <= old_age.unwrap_or_default() + wait)
    })
}

fn other_test(failure: &Failure<'_>, later: &NewerOutputs<'_>) -> Option<Wording> {
    if let Failure::Logged(pod, ..) = failure {
        return has_only_set_logging(later).then(|| say!(only_logging, name = WorkloadId::of(pod).name()));
    }
    let (Failure::Start(pod) | Failure::Crash(pod)) = failure else { return None };
    let name = WorkloadId::of(&pod.id).name();
    let is_new_run = |run: &&Pod| run.is_completed() && !later.then.pods.get(&run.id).is_some_and(Pod::has_finished);
    if pod.is_run() && later.pods(&pod.id).iter().any(is_new_run) {
        None
    } else if pod.is_run() && matches!(failure, Failure::Crash(_)) {
        Some(say!(lacks_completed_run, name))
    } else {
        needs_work(failure, later).then(|| say!(other_test, name))
    }
}

/// Whether Ready proves nothing, because the command or the probe that showed the fault was changed, and no log shows work yet.
pub(super) fn needs_work(failure: &Failure<'_>, later: &NewerOutputs<'_>) -> bool {
    matches!(failure, Failure::Start(pod) | Failure::Crash(pod) if has_changed_test(pod, later) && !later.has_work(&pod.id))
}

/// The tests of crashes, requests and logged errors measure the good period against the earlier ones, if the text shows those.
fn relapse(failure: &Failure<'_>, later: &NewerOutputs<'_>) -> Option<Wording> {
    match failure {
        Failure::Start(Pod { id, .. }) | Failure::Object(id) => {
            let states = later.now.history.relapses.get(id).cloned().or_else(|| states_by_events(id, later))?;
            Some(say!(relapse, name = id.name, n = missing_successes(&states)?))
        }
        Failure::Crash(pod) => {
            later.restarts().only_restart(pod_line(pod)..=pod_line(pod), &[&pod.id])?;
            (!shows_run_time(pod)).then(|| say!(only_restarted, name = WorkloadId::of(&pod.id).name()))
        }
        Failure::Command(origin) => Some(say!(lacks_more_runs, n = missing_successes(&later.results_of_request(origin))?)),
        _ => None,
    }
}

/// The events of a node count how often it has become `NotReady`. Its good periods were then too short for any output to show.
fn states_by_events(id: &ObjectRef, later: &NewerOutputs<'_>) -> Option<Vec<bool>> {
    later.then.events_about(id).find(|event| id.kind == Kind::Node && event.reason == "NodeNotReady" && event.count > Some(2))?;
    let since = later.now.sightings(id).iter().filter(|line| (later.has)(**line));
    Some([false, true, false].into_iter().chain(since.map(|_| true)).collect())
}

/// What has failed again after a success fails only now and then. It must then succeed much more often in a row than it did.
fn missing_successes(results: &[bool]) -> Option<usize> {
    let mut streaks: Vec<usize> = results.split(|has_succeeded| !has_succeeded).skip(1).map(<[bool]>::len).collect();
    let current = streaks.pop()?;
    let needed = streaks.into_iter().max()? * MISSED_REPEATS as usize;
    needed.checked_sub(current).filter(|missing| *missing > 0)
}

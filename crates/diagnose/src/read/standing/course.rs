//! Whether something in a log continues, is over, or is unknown.
//!
//! "Over" needs a positive sign. The order of the lines is always there; times refine it, and none is required.

use porthole_base::span::Span;
use porthole_base::time::{Clock, Stamp};
use porthole_model::cluster::Cluster;
use porthole_model::log_fact::LogFact;
use porthole_model::object_ref::ObjectRef;
use porthole_model::observations::Series;
use porthole_model::traffic::{Flow, start_of_recovery};

use crate::read::standing::requests::flows_of;
use crate::read::standing::{MIN_REPEATS, RECENT_SECS};

/// Something has stopped when it has failed to appear this many times in a row, and for at least this long.
pub(crate) const MISSED_REPEATS: u32 = 3;
const MIN_SILENT_SECS: i64 = 30;
/// Fewer lines after an error may be its own details.
pub(crate) const MIN_PROGRESS_LINES: u32 = 3;
/// The outputs of one input are printed within this time.
const MAX_DELAY_SECS: i64 = RECENT_SECS;
/// Time zones differ from UTC by a multiple of the first, and by at most the second.
const ZONE_STEP_SECS: i64 = 900;
const MAX_ZONE_SECS: i64 = 14 * 3_600;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Course {
    Continues,
    Over,
    Unknown,
}

/// What follows the last occurrence in its log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Sequel {
    /// No more than between its repetitions.
    AsBefore,
    /// A little normal work.
    Little,
    /// Much more normal work than between its repetitions.
    Work,
    /// Successes of what had failed, or a newer run that works.
    Recovery,
    /// It is an alarm, and no line clears it.
    StillSet,
}

/// How long it has at least been absent, and the longest pause that would still be usual.
#[derive(Clone, Copy)]
pub(super) struct Silence {
    pub secs: i64,
    pub usual_secs: i64,
}

pub(super) fn course(sequel: Sequel, silence: Option<Silence>) -> Course {
    let is_overdue = silence.map(|silence| silence.secs > silence.usual_secs);
    match (sequel, is_overdue) {
        (Sequel::StillSet, _) => Course::Continues,
        (Sequel::Recovery, _) | (Sequel::Work, None) | (_, Some(true)) => Course::Over,
        (Sequel::AsBefore, _) | (Sequel::Little, Some(false)) => Course::Continues,
        (Sequel::Work, Some(false)) | (Sequel::Little, None) => Course::Unknown,
    }
}

/// For a program that is ready.
pub(super) fn of_error(cluster: &Cluster, fact: &LogFact, series: &Series) -> Course {
    let sequel = if cluster.provenance.is_of_previous_run(fact.last_span) || ended_with_outage(cluster, fact) {
        Sequel::Recovery
    } else if is_open_alarm(cluster, fact) {
        Sequel::StillSet
    } else {
        sequel_of(series)
    };
    let silence = series.last.filter(|_| !series.is_undated).map(|last| {
        // The components of the cluster log in UTC.
        let age = age(cluster, fact.last_span, last, !fact.is_of_application(cluster));
        let usual_secs = if series.repeats < MIN_REPEATS { RECENT_SECS / 2 } else { series.gap_secs.saturating_mul(MISSED_REPEATS.into()) };
        // An error that comes with each request pauses whenever nobody calls.
        let is_idle = sequel == Sequel::AsBefore && !cluster.provenance.is_collected(fact.last_span);
        let least = if is_idle { RECENT_SECS / 2 } else { MIN_SILENT_SECS };
        Silence { secs: age.max(series.silent_secs).unwrap_or_default(), usual_secs: usual_secs.clamp(least, RECENT_SECS) }
    });
    course(sequel, silence)
}

/// Whether the rest of its log, or the time, shows that an error has stopped.
pub(crate) fn has_ended(cluster: &Cluster, fact: &LogFact) -> bool {
    cluster.observations.series(fact.span).is_some_and(|series| of_error(cluster, fact, series) == Course::Over)
}

/// Whether an error was last logged during an outage in its own log that is over.
fn ended_with_outage(cluster: &Cluster, fact: &LogFact) -> bool {
    let pod = ObjectRef::pod(fact.namespace.as_deref(), fact.name.as_deref().unwrap_or_default());
    let backends = flows_of(cluster, &pod).filter(|flow| flow.route.is_none());
    backends.filter_map(Flow::past_outage).any(|requests| {
        requests.first().zip(start_of_recovery(&requests)).is_some_and(|(began, ended)| (began.line..ended.line).contains(&fact.last_span))
    })
}

fn sequel_of(series: &Series) -> Sequel {
    match unusual_progress(series) {
        0 => Sequel::AsBefore,
        1..MIN_PROGRESS_LINES => Sequel::Little,
        _ => Sequel::Work,
    }
}

/// The lines of normal work after an error; 0 if that many are usual between its repetitions.
pub fn unusual_progress(series: &Series) -> u32 {
    if series.progress_after > series.gap_lines.saturating_mul(MISSED_REPEATS) { series.progress_after } else { 0 }
}

pub(super) fn is_open_alarm(cluster: &Cluster, fact: &LogFact) -> bool {
    let is_cleared = || {
        cluster
            .logs_meaning("alarm-cleared")
            .any(|later| (&later.namespace, &later.name) == (&fact.namespace, &fact.name) && later.last_span > fact.last_span)
    };
    !fact.signature.is_empty() && fact.message.contains("alarm set") && !is_cleared()
}

/// The seconds that had at least passed since a line when its log was read.
pub(crate) fn age(cluster: &Cluster, line: Span, time: Clock, is_utc: bool) -> Option<i64> {
    let now = cluster.now.as_ref()?;
    let mut secs = Clock::Exact(Stamp(now.value.0.saturating_add(MAX_ZONE_SECS))).since(time)? - MAX_ZONE_SECS;
    if !is_utc && !matches!(time, Clock::Exact(_)) {
        // The minutes are the same in every zone. Only heartbeats keep the current time exact enough to compare them.
        let in_any_zone = (secs + ZONE_STEP_SECS / 2).rem_euclid(ZONE_STEP_SECS) - ZONE_STEP_SECS / 2;
        secs = (secs - MAX_ZONE_SECS).max(if cluster.nodes.is_empty() { 0 } else { in_any_zone });
    }
    let delay = cluster.read_at(line).map_or(MAX_DELAY_SECS, |read| (now.value.0 - read.0).clamp(0, MAX_DELAY_SECS));
    Some((secs - delay).max(0))
}

//! The tests that read newer logs: for requests, and for a logged error.

use std::collections::BTreeMap;

use porthole_base::span::Span;
use porthole_base::strings::template_of;
use porthole_base::time::Clock;
use porthole_catalogue::entries::entry;
use porthole_catalogue::entry::Harm;
use porthole_model::identity::WorkloadId;
use porthole_model::log_fact::{LogFact, LogText};
use porthole_model::observations::{Activity, Series};
use porthole_model::provenance::Origin;
use porthole_model::traffic::{Answered, Flow, MIN_SUCCESSES, TREND, has_recovered};

use crate::prelude::*;
use crate::read::standing::RECENT_SECS;
use crate::read::standing::course::{MIN_PROGRESS_LINES, MISSED_REPEATS, age, has_ended};
use crate::read::standing::requests::flows_of;
use crate::recovery::failure::{is_shown, writer_of};
use crate::recovery::proof::{NewerOutputs, TestResult};
use crate::texts::recovery_proof as texts;

/// Even a frequent error pauses for a while if it comes with requests. So this many must be overdue, within these bounds in seconds.
const OVERDUE_ERRORS: i64 = 10;
const SILENCE_BOUNDS: (i64, i64) = (30, 120);

/// An error in a log of the earlier state.
struct LoggedFault<'a> {
    pod: &'a ObjectRef,
    log: &'a LogText,
    /// Its first line.
    began: Span,
    series: &'a Series,
}

impl<'a> NewerOutputs<'a> {
    /// The newer logs of a pod or of its replacements. A sibling that worked before says nothing while the pod is still there.
    fn logs_of(&self, pod: &ObjectRef) -> Vec<&(ObjectRef, &'a LogText)> {
        let by_workload = self.logs.get_or_init(|| {
            let mut all: BTreeMap<String, Vec<_>> = BTreeMap::new();
            for log in self.now.log_texts.iter().filter(|log| (self.has)(log.span)) {
                let origin = self.now.provenance.origin(log.span);
                let shows_end = origin.is_none_or(|origin| !origin.previous_run && !is_filtered(origin));
                if let Some(writer) = writer_of(self.now, log).filter(|_| shows_end) {
                    all.entry(WorkloadId::of(&writer).name().to_owned()).or_default().push((writer, log));
                }
            }
            all
        });
        let is_gone = is_shown(self.then, pod) && !is_shown(self.now, pod);
        let is_of_workload = |writer: &ObjectRef| {
            writer.may_share_namespace(pod) && WorkloadId::of(writer).in_namespace(pod.namespace.as_deref()).is_same(WorkloadId::of(pod))
        };
        let counts = |writer: &ObjectRef| {
            let has_failed_too = || flows_of(self.then, writer).any(|flow| flow.ends_in_outage() || !flow.last_failures().is_empty());
            writer.name == pod.name || is_gone || pod.kind != Kind::Pod || !self.then.pods.contains_key(writer) || has_failed_too()
        };
        by_workload
            .get(WorkloadId::of(pod).name())
            .into_iter()
            .flatten()
            .filter(|(writer, _)| is_of_workload(writer) && counts(writer))
            .collect()
    }

    pub(in crate::recovery) fn has_successes(&self, pod: &ObjectRef, failing: &Flow) -> TestResult {
        if let Some(gone) = self.vanished(pod) {
            return gone;
        }
        let outage = failing.since_failures();
        let was_slow = !failing.slow_end().is_empty() && !failing.requests.back().is_some_and(Answered::has_failed) && outage.is_empty();
        let is_bad = |request: &Answered| request.has_failed() || (was_slow && request.is_slow());
        let last_failure = failing.requests.iter().rfind(|request| is_bad(request)).and_then(|request| request.time);
        // The address of a backend changes with its pod.
        let has_name = |flow: &Flow| flow.backend.starts_with(char::is_alphabetic);
        let is_same = |flow: &&Flow| {
            (flow.method, &flow.route) == (failing.method, &failing.route)
                && (flow.backend == failing.backend || !has_name(flow) || !has_name(failing))
        };
        let mut successes: Vec<Answered> = Vec::new();
        for (writer, log) in self.logs_of(pod) {
            let requests = flows_of(self.now, writer).filter(is_same).flat_map(|flow| &flow.requests);
            let mut requests: Vec<Answered> = requests.filter(|request| log.contains_line(request.line)).copied().collect();
            requests.order_by_key(|request| request.number);
            // A stray error after many successes is no relapse.
            let mut runs = requests.rsplit(is_bad);
            let (last_run, run_before) = (runs.next().unwrap_or_default(), runs.next().unwrap_or_default());
            let is_stray = !outage.is_empty() && run_before.len() >= 2 * TREND && has_recovered(outage.iter().chain(run_before));
            if requests.last().is_some_and(is_bad) && !is_stray {
                return TestResult::Fails;
            }
            successes
                .extend(run_before.iter().filter(|_| is_stray).chain(last_run).filter(|request| !is_before(request.time, last_failure)));
        }
        let are_enough = successes.len() >= MIN_SUCCESSES && (outage.is_empty() || has_recovered(outage.iter().chain(&successes)));
        let (name, route) = (WorkloadId::of(pod).name(), failing.route.as_deref().unwrap_or_default());
        match successes.last().filter(|_| are_enough) {
            Some(last) => TestResult::Works(last.line, say!(requests, n = successes.len(), route, name)),
            None => TestResult::Unproved(say!(lacks_requests, route, name)),
        }
    }

    pub(in crate::recovery) fn has_clean_log(&self, pod: &ObjectRef, earlier: &LogText, line: Span) -> TestResult {
        if let Some(gone) = self.vanished(pod) {
            return gone;
        }
        let error =
            facts_in(self.then, earlier).min_by_key(|fact| fact.span.line.abs_diff(line.line).min(fact.last_span.line.abs_diff(line.line)));
        let series = error.and_then(|fact| self.then.observations.series(fact.span)).cloned().unwrap_or_default();
        let is_same = |fact: &&LogFact| {
            error.is_some_and(|own| {
                own.signature == fact.signature && (!own.signature.is_empty() || template_of(&own.message) == template_of(&fact.message))
            })
        };
        let fault = LoggedFault { pod, log: earlier, began: error.map_or(line, |fact| fact.span), series: &series };
        let mut proof = None;
        for (writer, log) in self.logs_of(pod) {
            if log.program.is_some() && earlier.program.is_some() && log.program != earlier.program {
                continue;
            }
            if facts_in(self.now, log).filter(is_same).any(|fact| !has_ended(self.now, fact)) {
                proof = None;
                break;
            }
            let Some(activity) = self.now.observations.activity.get(&log.span) else { continue };
            let last_error = facts_in(self.now, log).filter(is_same).max_by_key(|fact| fact.last_span);
            let follows_errors = |line: &Span| last_error.is_none_or(|fact| *line > fact.last_span);
            // A dump's log has no times. The newer log supplies them if it reaches back to the errors.
            let dated = last_error.and_then(|fact| self.now.observations.series(fact.span)).filter(|_| series.last.is_none());
            let timed = LoggedFault { series: dated.unwrap_or(&series), ..fault };
            let work = self.new_work(&fault, writer, log, activity).filter(follows_errors);
            proof = proof.or(work).or_else(|| self.long_silence(&timed, log, activity).filter(follows_errors));
        }
        let name = WorkloadId::of(pod).name();
        proof.map_or_else(|| TestResult::Unproved(say!(lacks_log, name)), |line| TestResult::Works(line, say!(clean_log, name)))
    }

    /// The last line of a kind of work that did not appear during the fault. A heartbeat or a health check did, and so proves nothing.
    fn new_work(&self, fault: &LoggedFault<'_>, writer: &ObjectRef, log: &LogText, activity: &Activity) -> Option<Span> {
        let series = fault.series;
        let has_enough = activity.lines >= series.gap_lines.saturating_mul(MISSED_REPEATS).max(MIN_PROGRESS_LINES);
        let secs_later = activity.period.as_ref().and_then(|(_, last)| last.value.since(series.last?));
        if !has_enough && secs_later <= Some(needed_silence_secs(series)) {
            return None;
        }
        let during_fault = |line: Span| line > fault.began && fault.log.contains_line(line);
        let was_served = |route: &Flow| {
            let mut same = flows_of(self.then, fault.pod).filter(|old| (old.method, &old.route) == (route.method, &route.route));
            same.any(|old| old.requests.back().is_some_and(|last| !last.has_failed() && during_fault(last.line)))
        };
        // Requests prove nothing about other work, such as a background task.
        let is_of_requests = flows_of(self.then, fault.pod).flat_map(|flow| &flow.requests).any(Answered::has_failed);
        let mut work = None;
        for route in flows_of(self.now, writer).filter(|flow| is_of_requests && flow.route.is_some() && !was_served(flow)) {
            let last = route.requests.back().filter(|last| !last.has_failed() && log.contains_line(last.line));
            work = work.max(last.filter(|last| !is_before(last.time, series.last)).map(|last| last.line));
        }
        // After `grep`, the other lines of the fault are unknown.
        let was_filtered = self.then.provenance.origin(fault.log.span).is_some_and(is_filtered);
        if was_filtered || activity.period.as_ref().is_none_or(|(_, last)| is_before(Some(last.value), series.last)) {
            return work;
        }
        let old_kinds = self.then.observations.activity.get(&fault.log.span).map_or(&[][..], |old| &old.kinds);
        // The lines with which a new container starts are no work.
        let is_same_run = writer == fault.pod && self.is_same_run(writer);
        for kind in activity.kinds.iter().filter(|kind| kind.is_routine || is_same_run) {
            if !old_kinds.iter().any(|old| old.template == kind.template && during_fault(old.last)) {
                work = work.max(Some(kind.last));
            }
        }
        work
    }

    /// The end of a log that has had no error for much longer than the pauses between them. A restart often stops an error for a while.
    fn long_silence(&self, fault: &LoggedFault<'_>, log: &LogText, activity: &Activity) -> Option<Span> {
        let series = fault.series;
        let (began, last) = activity.period.as_ref()?;
        // A tail does not show what was logged before its first line.
        let since = if is_before(Some(*began), series.last) { series.last? } else { *began };
        let secs = last.value.since(since).max(age(self.now, log.span, since, false))?;
        let is_only_restarted = || self.restarts().only_restart(fault.began..=fault.began, &[fault.pod]).is_some();
        (series.last.is_some() && secs > needed_silence_secs(series) && !is_only_restarted()).then_some(last.span)
    }

    /// Whether a newer output has any log of this pod's workload.
    pub(in crate::recovery) fn has_log(&self, pod: &ObjectRef) -> bool {
        !self.logs_of(pod).is_empty()
    }

    /// Whether a newer output has the log of this very pod.
    pub(in crate::recovery) fn has_own_log(&self, pod: &ObjectRef) -> bool {
        self.logs_of(pod).iter().any(|(writer, _)| writer.name == pod.name)
    }

    /// Whether a newer log of its workload has a successful request, or lines that recur over time. Start-up messages are no work.
    pub(in crate::recovery) fn has_work(&self, pod: &ObjectRef) -> bool {
        self.logs_of(pod).into_iter().any(|(writer, log)| {
            let mut last_requests = flows_of(self.now, writer).filter_map(|flow| flow.requests.back());
            let kinds = self.now.observations.activity.get(&log.span).map_or(&[][..], |activity| &activity.kinds);
            last_requests.any(|last| !last.has_failed() && log.contains_line(last.line)) || kinds.iter().any(|kind| kind.is_routine)
        })
    }

    /// Whether such a log has anything but probes and errors.
    pub(in crate::recovery) fn has_active_log(&self, pod: &ObjectRef) -> bool {
        self.logs_of(pod).iter().any(|(_, log)| self.now.observations.activity.get(&log.span).is_some_and(|activity| activity.lines > 0))
    }

    fn vanished(&self, pod: &ObjectRef) -> Option<TestResult> {
        Some(self.absence(pod)).filter(|outcome| matches!(outcome, TestResult::Gone(_)) && self.pods(pod).is_empty())
    }

    /// Whether a pod has neither restarted nor been created again under its name.
    fn is_same_run(&self, pod: &ObjectRef) -> bool {
        let restarts = |cluster: &Cluster| Some(cluster.pods.get(pod)?.restarts.as_ref()?.value.count);
        let age = |cluster: &Cluster| Some(cluster.pods.get(pod)?.age_secs.as_ref()?.value);
        pod.kind == Kind::Pod && restarts(self.then) == restarts(self.now) && age(self.now) >= age(self.then)
    }
}

fn needed_silence_secs(series: &Series) -> i64 {
    let least = match series.lasted_secs.zip(i64::try_from(series.repeats).ok()) {
        Some((secs, repeats)) if repeats >= MISSED_REPEATS.into() => {
            (secs.saturating_mul(OVERDUE_ERRORS) / (repeats - 1)).clamp(SILENCE_BOUNDS.0, SILENCE_BOUNDS.1)
        }
        _ => RECENT_SECS / 2,
    };
    series.gap_secs.saturating_mul(MISSED_REPEATS.into()).max(least)
}

/// `tail` keeps the end of a log as it is.
fn is_filtered(origin: &Origin) -> bool {
    origin.typed.filtering_pipes().any(|pipe| !pipe.starts_with("tail"))
}

fn facts_in<'a>(cluster: &'a Cluster, log: &'a LogText) -> impl Iterator<Item = &'a LogFact> {
    cluster.logs_named(log.name.as_deref().unwrap_or_default()).filter(|fact| log.contains_line(fact.last_span))
}

/// Whether the times show that a line is older than the last failure, as in a longer tail of the same log.
fn is_before(time: Option<Clock>, failure: Option<Clock>) -> bool {
    let Some((time, failure)) = time.zip(failure) else { return false };
    // Without a date, a much earlier time may be of the next day.
    failure.since(time).is_some_and(|secs| secs > 0 && (secs < RECENT_SECS || matches!(time, Clock::Exact(_))))
}

/// Whether a line reports more than progress or success.
pub(super) fn is_complaint(fact: &LogFact) -> bool {
    entry(&fact.signature).map_or(fact.is_error(), |known| known.harm != Harm::None)
}

//! Tests an earlier incident against the newer outputs and the current alarms, and collects the signs for the decision.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::span::Span;
use porthole_model::health::Health;
use porthole_model::identity::WorkloadId;
use porthole_model::statement::Carrier;

use crate::prelude::*;
use crate::read::standing::requests::{Outage, outage_of};
use crate::recovery::EarlierIncident;
use crate::recovery::check::check;
use crate::recovery::decision::{Signs, Tested, decide, result, test};
use crate::recovery::failure::{Failure, Needs, failures_of};
use crate::recovery::matcher::Matcher;
use crate::recovery::outcome::Outcome;
use crate::recovery::proof::{NewerOutputs, TestResult};
use crate::result::answer::{Check, State};
use crate::result::finding::Finding;

/// This many objects of a finding are searched for new pods.
const MAX_OBJECTS: usize = 8;

/// An earlier incident that the current findings do not report.
pub(crate) struct Reviewed<'a> {
    pub earlier: EarlierIncident<'a>,
    /// `None` if it is still open.
    pub(super) state: Option<State>,
    pub(super) cause: Vec<Tested<'a>>,
    /// Whether users are served again, if their requests were among its effects.
    pub(super) requests: Option<Tested<'a>>,
    /// For each of its findings: whether it works or fails again, if a newer output shows that.
    pub(super) members: Vec<Option<bool>>,
    /// The output of the restart, if nothing else was done.
    pub(super) restart: Option<Span>,
    /// A current pod for each replaced one.
    pub(super) successors: BTreeMap<ObjectRef, ObjectRef>,
    pub(super) check: Check,
}

/// The current alarms, as they relate to one earlier state.
pub(super) struct Present<'a> {
    pub input: &'a Input<'a>,
    pub later: NewerOutputs<'a>,
    pub candidates: &'a [Candidate],
    /// Those candidates that are alarms.
    pub alarms: &'a Matcher<'a>,
    /// The objects with a field that a newer output has changed.
    pub changed: BTreeSet<WorkloadId<'a>>,
    /// The findings of all earlier incidents.
    pub known: &'a Matcher<'a>,
}

impl Present<'_> {
    /// `None` if the current findings report the incident, or more evidence has refuted it.
    pub(super) fn review<'a>(&self, earlier: &EarlierIncident<'a>) -> Option<Reviewed<'a>> {
        let (later, then, root) = (&self.later, &earlier.state.cluster, earlier.members().next()?);
        if self.same_as(root).any(|(_, alarm)| self.is_seen_again(alarm) && !self.is_about_last_run(alarm)) {
            return None;
        }
        let needs = Needs::new(then, earlier.members(), usize::MAX);
        let mut cause = test(needs.cause, later);
        let requests =
            test(needs.requests, later).into_iter().min_by_key(|(_, outcome)| (!matches!(outcome, TestResult::Fails), !outcome.works()));
        let are_requests_served = cause.iter().chain(&requests).any(|(failure, outcome)| failure.is_of_requests() && outcome.works());
        if are_requests_served {
            // A program that logs nothing while it works has done that work if the requests succeed.
            cause.retain(|tested| !matches!(tested, (Failure::Logged(pod, ..), TestResult::Unproved(_)) if later.has_log(pod)));
        }
        let subjects: Vec<&ObjectRef> = earlier.members().map(|member| &member.subject).collect();
        let mut successors = BTreeMap::new();
        for pod in subjects.iter().filter(|id| then.pods.contains_key(**id) && !self.input.pods.contains_key(**id)) {
            successors.extend(later.pods(pod).first().map(|next| ((*pod).clone(), next.id.clone())));
        }
        let lines = root.evidence.iter().map(|line| line.span).min()?..=root.evidence.iter().map(|line| line.span).max()?;
        let mut reviewed = Reviewed {
            earlier: earlier.clone(),
            state: None,
            members: earlier.members().map(|member| result(&test(failures_of(then, member, usize::MAX), later))).collect(),
            restart: later.restarts().only_restart(lines, &subjects),
            check: check(then, root, cause.iter().chain(&requests).map(|(failure, outcome)| (failure, outcome.works())), Some(later)),
            cause,
            requests,
            successors,
        };
        let outcome = decide(&reviewed.cause, &Signs { are_requests_served, ..self.signs(&reviewed, root) });
        reviewed.state = State::after(outcome);
        (reviewed.state.is_some() || self.must_be_kept(&reviewed, root, outcome)).then_some(reviewed)
    }

    fn signs(&self, reviewed: &Reviewed<'_>, root: &Finding) -> Signs {
        let was_only_restarted = reviewed.restart.is_some();
        // The events about a workload outlast its repair.
        let has_new_pods = !was_only_restarted && root.subject.kind != Kind::Pod && self.later.has_new_healthy_pod(&root.subject);
        let is_of_events = |alarm: &Candidate| alarm.lead(self.input).is_some_and(|message| message.statement.carrier != Carrier::Log);
        let is_still_found = self.same_as(root).any(|(_, alarm)| !(has_new_pods && is_of_events(alarm)));
        let effects = reviewed.members.get(1..).unwrap_or_default();
        let have_effects_ended = effects.contains(&Some(true)) && !effects.contains(&Some(false));
        let mut signs = Signs {
            was_only_restarted,
            is_seen_again: self.about(root).any(|(_, alarm)| self.is_seen_again(alarm)),
            was_changed: have_effects_ended || self.has_changed_objects(reviewed, root) || self.looks_well_after_change(reviewed, root),
            ..Signs::default()
        };
        for (failure, _) in &reviewed.cause {
            match failure {
                Failure::Object(id) if self.later.then.health(id) != Health::Harmed && !have_effects_ended => {
                    signs.has_weak_proof |= is_still_found || (id.kind == Kind::Pod && was_only_restarted);
                }
                // The same pod between two crashes.
                Failure::Crash(pod) => {
                    signs.is_seen_again |= is_still_found && self.input.pods.get(&pod.id).is_some_and(Pod::has_restarted);
                }
                Failure::Command(origin) => signs.was_changed |= self.later.has_unjudged_run(origin),
                _ => {}
            }
        }
        signs
    }

    /// An object that is printed for the first time has not changed.
    fn has_changed_objects(&self, reviewed: &Reviewed<'_>, root: &Finding) -> bool {
        let later = &self.later;
        let has_recovered =
            |id: &ObjectRef| id.kind == Kind::Pod && later.then.health(id) == Health::Harmed && later.has_ready_pods(id).works();
        WorkloadId::of(&root.subject).is_in(&self.changed)
            || later.is_edited(&root.subject)
            || root.objects().take(MAX_OBJECTS).any(|id| later.has_new_healthy_pod(id))
            || reviewed.earlier.members().flat_map(|member| member.objects().take(MAX_OBJECTS)).any(has_recovered)
    }

    /// Whether a command or a replaced pod shows a change, and the newer outputs lack the fault.
    fn looks_well_after_change(&self, reviewed: &Reviewed<'_>, root: &Finding) -> bool {
        let has_command = root.evidence.iter().next().is_some_and(|line| self.later.restarts().has_change_after(line.span));
        let is_read_again = reviewed.cause.iter().filter_map(|(failure, _)| failure.writer()).any(|pod| self.later.has_active_log(pod));
        let has_quiet_log = is_read_again && !reviewed.members.contains(&Some(false));
        let is_no_longer_found = self.same_as(root).next().is_none() && !self.has_same_writer(reviewed, root);
        (has_command || !reviewed.successors.is_empty()) && (has_quiet_log || is_no_longer_found)
    }

    /// Whether a log has shown the fault, and its pod is still there. The lines may then only have aged.
    fn has_same_writer(&self, reviewed: &Reviewed<'_>, root: &Finding) -> bool {
        let is_replaced = self.later.then.pods.contains_key(&root.subject) && !self.input.pods.contains_key(&root.subject);
        !is_replaced && reviewed.cause.iter().any(|(failure, _)| failure.writer().is_some())
    }

    /// Whether an open incident says more than the current findings. It never vanishes without its proof, unless it was only a suspicion.
    fn must_be_kept(&self, reviewed: &Reviewed<'_>, root: &Finding, outcome: Outcome) -> bool {
        let is_new = |alarm: &Candidate| alarm.depth > Depth::State && !self.is_known(alarm);
        let has_new_cause = self.about(root).any(|(_, alarm)| is_new(alarm) && (reviewed.restart.is_none() || self.is_seen_again(alarm)));
        // The last attempt of a command counts, whatever its error.
        if has_new_cause || matches!(reviewed.cause[..], [(Failure::Command(_) | Failure::Access(_), TestResult::Fails)]) {
            return false;
        }
        let is_sure = outcome == Outcome::Unchanged || (!reviewed.cause.is_empty() && root.confidence > Confidence::Possible);
        // Newer objects can give the same line to a more exact rule.
        let quotes_root =
            |alarm: &Candidate| root.evidence.iter().take(1).any(|own| alarm.evidence.iter().any(|line| line.span == own.span));
        let is_reported = |alarm: &Candidate| alarm.id == root.rule || (!alarm.has_tag(Tag::FailsRequests) && quotes_root(alarm));
        let has_aged = self.has_same_writer(reviewed, root) && !self.about(root).any(|(_, alarm)| is_reported(alarm));
        reviewed.restart.is_some() || has_aged || (is_sure && self.about(root).next().is_none())
    }

    /// The alarms about a finding's workload or object.
    fn about<'s>(&'s self, finding: &'s Finding) -> impl Iterator<Item = (usize, &'s Candidate)> {
        let near = self.alarms.about(WorkloadId::of(&finding.subject)).filter_map(|at| Some((at, self.candidates.get(at)?)));
        near.filter(|(_, alarm)| finding.subject.kind != Kind::Cluster || alarm.id == finding.rule)
    }

    pub(super) fn same_as<'s>(&'s self, finding: &'s Finding) -> impl Iterator<Item = (usize, &'s Candidate)> {
        self.alarms.same(&finding.rule, WorkloadId::of(&finding.subject)).filter_map(|at| Some((at, self.candidates.get(at)?)))
    }

    /// Whether a newer output shows the fault of an alarm, and is not merely quoted beside the old ones.
    pub(super) fn is_seen_again(&self, alarm: &Candidate) -> bool {
        let is_newer = &self.later.has;
        if let Some(outage) = outage_of(&self.input.outages, &alarm.subject).filter(|_| alarm.has_tag(Tag::FailsRequests)) {
            return self.has_newer_requests(outage);
        }
        let is_harmed_now =
            |id: &ObjectRef| id.kind == Kind::Pod && self.input.health(id) == Health::Harmed && self.later.sighting(id).is_some();
        alarm.evidence.iter().take(1).any(|line| is_newer(line.span))
            || alarm.quotes(self.input).any(|message| message.is_open() && is_newer(message.statement.span))
            || alarm.objects().any(is_harmed_now)
    }

    pub(super) fn has_newer_requests(&self, outage: &Outage<'_>) -> bool {
        outage.by_pod.values().filter_map(|requests| requests.last()).any(|last| (self.later.has)(last.line))
    }

    pub(super) fn is_known(&self, alarm: &Candidate) -> bool {
        alarm.objects().any(|id| self.known.same(alarm.id, WorkloadId::of(id)).next().is_some())
    }

    /// Whether an alarm only rests on the restarts of ready pods.
    pub(super) fn is_about_last_run(&self, alarm: &Candidate) -> bool {
        let is_ready_again =
            |id: &ObjectRef| self.later.then.pods.get(id).is_some_and(|pod| pod.has_restarted() && self.later.has_longer_run(pod).works());
        let quotes_newer_log = alarm.evidence.iter().any(|line| (self.later.has)(line.span) && self.input.log_around(line.span).is_some());
        !quotes_newer_log && (alarm.messages.is_empty() || self.is_known(alarm)) && is_ready_again(&alarm.subject)
    }
}

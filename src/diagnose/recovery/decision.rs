//! What has become of one earlier incident: is it open, not confirmed, resolved or gone?

use std::collections::{BTreeMap, BTreeSet};

use crate::base::span::Span;
use crate::diagnose::finding::Finding;
use crate::diagnose::prelude::*;
use crate::diagnose::read::standing::requests::{Outage, outage_of};
use crate::diagnose::recovery::failure::{Failure, Needs, failures_of};
use crate::diagnose::recovery::proof::{Later, Outcome};
use crate::diagnose::recovery::{EarlierIncident, State};
use crate::model::health::Health;
use crate::model::identity::{WorkloadId, backends};
use crate::model::statement::Carrier;

/// This many objects of a root are searched for new pods.
const MAX_OBJECTS: usize = 8;

pub(super) type Tested<'a> = (Failure<'a>, Outcome);

/// An earlier incident that the current findings do not report.
pub(in crate::diagnose) struct Reviewed<'a> {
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
}

/// The current alarms, as they relate to one earlier state.
pub(super) struct Present<'a> {
    pub input: &'a Input<'a>,
    pub later: Later<'a>,
    /// By each of their objects, with their indices among the candidates.
    pub alarms: &'a BTreeMap<WorkloadId<'a>, BTreeMap<usize, &'a Candidate>>,
    /// The objects with a field that a newer output has changed.
    pub changed: BTreeSet<WorkloadId<'a>>,
    /// The rule and subject of each earlier finding.
    pub known: &'a BTreeSet<(&'a str, WorkloadId<'a>)>,
}

impl Present<'_> {
    /// The alarms about a finding's workload or object.
    pub(super) fn about<'s>(&'s self, finding: &'s Finding) -> impl Iterator<Item = (usize, &'s Candidate)> {
        let near = WorkloadId::of(&finding.subject).values_in(self.alarms).flatten().map(|(at, alarm)| (*at, *alarm));
        near.filter(|(_, alarm)| finding.subject.kind != Kind::Cluster || alarm.id == finding.rule)
    }

    pub(super) fn same_as<'s>(&'s self, finding: &'s Finding) -> impl Iterator<Item = (usize, &'s Candidate)> {
        self.about(finding).filter(|(_, alarm)| alarm.id == finding.rule)
    }

    /// Whether a newer output shows the fault of an alarm, and is not merely quoted beside the old ones.
    pub(super) fn is_seen_again(&self, alarm: &Candidate) -> bool {
        let is_newer = &self.later.has;
        if let Some(outage) = outage_of(&self.input.outages, &alarm.subject).filter(|_| alarm.has_tag(Tag::FailsRequests)) {
            return self.has_newer_requests(outage);
        }
        alarm.evidence.iter().take(1).any(|line| is_newer(line.span))
            || alarm.quotes(self.input).any(|message| message.is_open() && is_newer(message.statement.span))
            || alarm
                .objects()
                .any(|id| id.kind == Kind::Pod && self.input.health(id) == Health::Harmed && self.later.sighting(id).is_some())
    }

    pub(super) fn has_newer_requests(&self, outage: &Outage<'_>) -> bool {
        outage.by_pod.values().filter_map(|requests| requests.last()).any(|last| (self.later.has)(last.line))
    }

    pub(super) fn is_known(&self, alarm: &Candidate) -> bool {
        alarm.objects().any(|id| self.known.contains(&(alarm.id, WorkloadId::of(id))))
    }

    /// Whether only old lines raise a new alarm: a deletion had just begun and the text now has a later time, or a Service had no
    /// endpoints and now has ready pods.
    pub(super) fn has_only_aged(&self, alarm: &Candidate) -> bool {
        if self.is_known(alarm) || self.is_seen_again(alarm) {
            return false;
        }
        if alarm.subject.kind == Kind::Service && alarm.depth < Depth::Cause && alarm.call.is_none() {
            return backends(self.input, &alarm.subject).workloads.iter().any(|workload| self.later.has_new_healthy_pod(workload));
        }
        let has_later_time = self.input.now.as_ref().is_some_and(|now| (self.later.has)(now.span));
        has_later_time && !alarm.evidence.iter().any(|line| (self.later.has)(line.span))
    }

    /// Whether an alarm only rests on the restarts of ready pods.
    pub(super) fn is_about_last_run(&self, alarm: &Candidate) -> bool {
        let is_ready_again =
            |id: &ObjectRef| self.later.then.pods.get(id).is_some_and(|pod| pod.has_restarted() && self.later.has_longer_run(pod).works());
        let quotes_newer_log = alarm.evidence.iter().any(|line| (self.later.has)(line.span) && self.input.log_around(line.span).is_some());
        !quotes_newer_log && (alarm.messages.is_empty() || self.is_known(alarm)) && is_ready_again(&alarm.subject)
    }

    fn test<'a>(&self, failures: Vec<Failure<'a>>) -> Vec<Tested<'a>> {
        failures.into_iter().map(|failure| (failure.clone(), failure.test(&self.later))).collect()
    }

    /// `None` if the current findings report the incident, or more evidence has refuted it.
    pub(super) fn decide<'a>(&self, earlier: &EarlierIncident<'a>) -> Option<Reviewed<'a>> {
        let (then, root) = (&earlier.state.cluster, earlier.members().next()?);
        if self.same_as(root).any(|(_, alarm)| self.is_seen_again(alarm) && !self.is_about_last_run(alarm)) {
            return None;
        }
        let needs = Needs::new(then, earlier.members(), usize::MAX);
        let (mut cause, requests) = (self.test(needs.cause), self.test(needs.requests));
        // The last attempt counts, whatever its error.
        if matches!(cause[..], [(Failure::Command(_) | Failure::Access(_), Outcome::Fails)]) {
            return None;
        }
        let requests = requests.into_iter().min_by_key(|(_, outcome)| (!matches!(outcome, Outcome::Fails), !outcome.works()));
        let members: Vec<_> = earlier.members().map(|member| result(&self.test(failures_of(then, member, usize::MAX)))).collect();
        // A program that logs nothing while it works has done that work if the requests succeed.
        let is_served = cause.iter().chain(&requests).any(|(failure, outcome)| failure.is_of_requests() && outcome.works());
        cause
            .retain(|tested| !(is_served && matches!(tested, (Failure::Logged(pod, ..), Outcome::Unproved(_)) if self.later.has_log(pod))));
        let subjects: Vec<&ObjectRef> = earlier.members().map(|member| &member.subject).collect();
        let lines = root.evidence.iter().map(|line| line.span).min()?..=root.evidence.iter().map(|line| line.span).max()?;
        let mut successors = BTreeMap::new();
        for pod in subjects.iter().filter(|id| then.pods.contains_key(**id) && !self.input.pods.contains_key(**id)) {
            successors.extend(self.later.pods(pod).first().map(|next| ((*pod).clone(), next.id.clone())));
        }
        let restart = self.later.restarts().only_restart(lines, &subjects);
        let mut reviewed = Reviewed { earlier: earlier.clone(), state: None, cause, requests, members, restart, successors };
        reviewed.state = self.state(&reviewed, root, is_served);
        if reviewed.state.is_none() && !self.must_be_kept(&reviewed, root) {
            // An incident never vanishes without its proof, unless it was only a suspicion.
            let has_vanished = self.about(root).next().is_none() && !reviewed.cause.is_empty() && root.confidence > Confidence::Possible;
            if !has_vanished {
                return None;
            }
            reviewed.state = self.shows_change(&reviewed, root).then_some(State::Unconfirmed);
        }
        Some(reviewed)
    }

    fn state(&self, reviewed: &Reviewed<'_>, root: &Finding, is_served: bool) -> Option<State> {
        let Reviewed { cause, members, restart, .. } = reviewed;
        // The events about a workload outlast its repair.
        let has_new_pods = restart.is_none() && self.later.has_new_healthy_pod(&root.subject) && root.subject.kind != Kind::Pod;
        let is_of_events = |alarm: &Candidate| alarm.lead(self.input).is_some_and(|message| message.statement.carrier != Carrier::Log);
        let is_found = self.same_as(root).any(|(_, alarm)| !(has_new_pods && is_of_events(alarm)));
        let effects = members.get(1..).unwrap_or_default();
        let have_effects_ended = effects.contains(&Some(true)) && !effects.contains(&Some(false));
        // A healthy object that is printed again proves nothing while its rule still finds the fault, and neither do its restarted pods.
        let is_setting =
            |id: &ObjectRef| self.later.then.health(id) != Health::Harmed && (is_found || (id.kind == Kind::Pod && restart.is_some()));
        let is_doubtful = !have_effects_ended && cause.iter().any(|(failure, _)| matches!(failure, Failure::Object(id) if is_setting(id)));
        let is_gone = |(_, outcome): &Tested<'_>| matches!(outcome, Outcome::Gone(_));
        let has_vanished = cause.iter().any(is_gone) && cause.iter().all(|tested| is_gone(tested) || tested.1.works());
        let is_seen_in_other_form = self.about(root).any(|(_, alarm)| self.is_seen_again(alarm));
        // The same pod between two crashes.
        let has_restarted = |pod: &Pod| self.input.pods.get(&pod.id).is_some_and(Pod::has_restarted);
        let is_same_pod = is_found && cause.iter().any(|(failure, _)| matches!(failure, Failure::Crash(pod) if has_restarted(pod)));
        match result(cause) {
            Some(false) => None,
            Some(true) if !is_doubtful => Some(State::Resolved),
            _ if is_served && (cause.is_empty() || has_vanished) => Some(State::Resolved),
            _ if has_vanished => Some(State::Gone),
            _ if restart.is_some() || is_seen_in_other_form || is_same_pod || cause.is_empty() => None,
            _ => (have_effects_ended || self.looks_repaired(reviewed, root)).then_some(State::Unconfirmed),
        }
    }

    /// Whether the text shows a change to an incident's objects. One that is printed for the first time has not changed.
    fn shows_change(&self, reviewed: &Reviewed<'_>, root: &Finding) -> bool {
        !reviewed.successors.is_empty() || self.has_changed_objects(reviewed, root) || self.has_change_command(root)
    }

    fn has_changed_objects(&self, reviewed: &Reviewed<'_>, root: &Finding) -> bool {
        let later = &self.later;
        let has_recovered =
            |id: &ObjectRef| id.kind == Kind::Pod && later.then.health(id) == Health::Harmed && later.has_ready_pods(id).works();
        WorkloadId::of(&root.subject).is_in(&self.changed)
            || later.is_edited(&root.subject)
            || root.objects().take(MAX_OBJECTS).any(|id| later.has_new_healthy_pod(id))
            || reviewed.earlier.members().flat_map(|member| member.objects().take(MAX_OBJECTS)).any(has_recovered)
    }

    fn has_change_command(&self, root: &Finding) -> bool {
        root.evidence.iter().next().is_some_and(|line| self.later.restarts().has_change_after(line.span))
    }

    /// Whether an incident's objects have changed, and the newer outputs show nothing wrong with them.
    fn looks_repaired(&self, reviewed: &Reviewed<'_>, root: &Finding) -> bool {
        let later = &self.later;
        let was_read_again = |(failure, _): &Tested<'_>| match failure {
            Failure::Logged(pod, ..) | Failure::Requests(pod, _) => later.has_active_log(pod),
            _ => false,
        };
        let has_quiet_log = reviewed.cause.iter().any(was_read_again) && !reviewed.members.contains(&Some(false));
        let is_printed_sound =
            root.subject.kind != Kind::Pod && later.sighting(&root.subject).is_some() && self.same_as(root).next().is_none();
        self.has_changed_objects(reviewed, root) || (self.has_change_command(root) && (has_quiet_log || is_printed_sound))
    }

    /// Whether an open incident says more than the current findings, because its lines were replaced or have aged.
    fn must_be_kept(&self, reviewed: &Reviewed<'_>, root: &Finding) -> bool {
        let is_known = |alarm: &Candidate| alarm.depth <= Depth::State || self.is_known(alarm);
        if self.about(root).any(|(_, alarm)| !is_known(alarm) && (reviewed.restart.is_none() || self.is_seen_again(alarm))) {
            return false;
        }
        let is_in_log = reviewed.cause.iter().any(|(failure, _)| matches!(failure, Failure::Logged(..) | Failure::Requests(..)));
        let is_replaced = self.later.then.pods.contains_key(&root.subject) && !self.input.pods.contains_key(&root.subject);
        let is_unreported = result(&reviewed.cause) == Some(false) && self.about(root).next().is_none();
        reviewed.restart.is_some() || is_unreported || (is_in_log && !is_replaced && self.same_as(root).next().is_none())
    }
}

/// `Some(false)` if any fails again, and `Some(true)` if all work.
fn result(tests: &[Tested<'_>]) -> Option<bool> {
    if tests.iter().any(|(_, outcome)| matches!(outcome, Outcome::Fails)) {
        return Some(false);
    }
    (!tests.is_empty() && tests.iter().all(|(_, outcome)| outcome.works())).then_some(true)
}

//! After a repair, the text still has the outputs from before it. What only they show about an incident's objects is outdated.

use std::collections::BTreeSet;

use porthole_base::span::Span;
use porthole_model::health::Health;
use porthole_model::identity::{WorkloadId, backends};

use crate::families::reported::is_reported;
use crate::prelude::*;
use crate::read::Record;
use crate::read::standing::{Resolution, Standing};
use crate::recovery::EarlierIncident;
use crate::recovery::matcher::Matcher;
use crate::recovery::proof::NewerOutputs;
use crate::recovery::review::{Present, Reviewed};
use crate::result::finding::Finding;

#[derive(Default)]
pub(crate) struct Outdated {
    pub objects: BTreeSet<ObjectRef>,
    /// The last request of each such log, and the lines that its incident has quoted.
    pub requests: BTreeSet<Span>,
    /// The indices of the candidates and of the messages.
    alarms: BTreeSet<usize>,
    messages: Vec<usize>,
}

/// The earlier incidents that the current alarms do not report, and what they make outdated.
pub(crate) fn review<'a>(input: &Input<'_>, candidates: &[Candidate], earlier: &[EarlierIncident<'a>]) -> (Vec<Reviewed<'a>>, Outdated) {
    let (mut all, mut outdated) = (Vec::new(), Outdated::default());
    let members = earlier.iter().flat_map(EarlierIncident::members);
    let known = &Matcher::of_findings(members, WorkloadId::of);
    let current = || candidates.iter().enumerate().filter(|(_, candidate)| candidate.is_alarm() && !earlier.is_empty());
    let mut alarms = Matcher::default();
    for (at, alarm) in current() {
        for id in alarm.objects() {
            alarms.add(at, alarm.id, id, WorkloadId::of(id));
        }
    }
    // The alarms of the faults that go on stay, even if a repair concerns their objects.
    let mut open = BTreeSet::new();
    for incidents in earlier.chunk_by(|one, other| std::ptr::eq(one.state, other.state)) {
        let Some(state) = incidents.first().map(|first| first.state) else { continue };
        let changed = input.changes.iter().filter(|change| change.object.kind != Kind::Pod && state.precedes(change.to.span));
        let changed = changed.map(|change| WorkloadId::of(&change.object)).collect();
        let later = NewerOutputs::new(&state.cluster, input.cluster, |line| state.precedes(line));
        let present = Present { input, later, candidates, alarms: &alarms, changed, known };
        let mut reviewed = Vec::new();
        for incident in incidents {
            let review = present.review(incident);
            for (at, member) in incident.members().enumerate() {
                if review.as_ref().is_none_or(|own| own.state.is_some() && own.members.get(at) == Some(&Some(false))) {
                    open.extend(present.same_as(member).map(|(at, _)| at));
                }
            }
            reviewed.extend(review);
        }
        outdated.add(&present, &reviewed);
        outdated.alarms.extend(current().filter(|(_, alarm)| has_only_aged(&present, alarm)).map(|(at, _)| at));
        if reviewed.iter().any(|incident| incident.state.is_some()) {
            // The repair has replaced the pods that these requests went to, so that they seem to have another backend.
            let is_old = |alarm: &Candidate| alarm.has_tag(Tag::FailsRequests) && !present.is_known(alarm) && !present.is_seen_again(alarm);
            for (at, alarm) in current().filter(|(_, alarm)| is_old(alarm)) {
                outdated.alarms.insert(at);
                outdated.requests.extend(alarm.evidence.iter().map(|line| line.span));
            }
        }
        all.extend(reviewed);
    }
    // A reported symptom goes with the incident that has explained it.
    for (at, symptom) in candidates.iter().enumerate().filter(|(_, candidate)| !all.is_empty() && is_reported(input, candidate)) {
        if symptom.evidence.iter().all(|line| outdated.requests.contains(&line.span)) {
            outdated.alarms.insert(at);
        }
    }
    outdated.alarms.retain(|at| !open.contains(at));
    (all, outdated)
}

impl Outdated {
    /// Adds what preceded the newer outputs, for the objects of the reviewed incidents of one state.
    fn add(&mut self, present: &Present<'_>, reviewed: &[Reviewed<'_>]) {
        let Present { input, later, .. } = present;
        let mut concerned = BTreeSet::new();
        for Reviewed { earlier, state, .. } in reviewed {
            // An effect that is only possible may have a cause of its own, so it does not go with the repair.
            let goes_with_root =
                |member: &&Finding| !member.is_possible_effect() || state.is_none() || later.has_ready_pods(&member.subject).works();
            for member in earlier.members().filter(goes_with_root) {
                // An open incident is shown as it was, in place of its current alarms.
                let is_replaced = |(_, alarm): &(usize, &Candidate)| state.is_none() || present.is_about_last_run(alarm);
                self.alarms.extend(present.same_as(member).filter(is_replaced).map(|(at, _)| at));
                // A proxy logs the requests to a Service, and is none of the incident's objects.
                self.requests.extend(member.evidence.iter().map(|line| line.span));
                for id in member.objects() {
                    concerned.extend(later.then.graph.services_behind(later.then, id).into_iter().chain([id]).map(WorkloadId::of));
                    concerned.extend(later.then.pods.get(id).map(WorkloadId::around));
                }
            }
            concerned.extend(earlier.incident.affected.iter().map(WorkloadId::of));
        }
        let is_concerned = |id: &ObjectRef| WorkloadId::of(id).is_in(&concerned);
        let alarms =
            concerned.iter().flat_map(|workload| present.alarms.about(*workload)).filter_map(|at| Some((at, present.candidates.get(at)?)));
        // A newer log repeats the errors of an older one, and only the failed requests of that make them look harmful.
        let are_outages_old = !input.outages.is_empty() && !input.outages.iter().any(|outage| present.has_newer_requests(outage));
        let is_repeated = |alarm: &Candidate| {
            let is_of_ready_pod = input.health(&alarm.subject) == Health::Healthy && !present.is_known(alarm);
            are_outages_old && is_of_ready_pod && later.then.logs_named(&alarm.subject.name).any(|fact| fact.signature == alarm.id)
        };
        self.alarms.extend(alarms.filter(|(_, alarm)| !present.is_seen_again(alarm) || is_repeated(alarm)).map(|(at, _)| at));
        let logs = input.observations.traffic.iter().filter(|log| is_concerned(&log.pod) && !(later.has)(log.first_line));
        self.requests.extend(logs.filter_map(|log| Some(log.last?.line)));
        let objects = input.pods.keys().chain(input.others.keys());
        // A pod that has been replaced is still listed while it terminates.
        let is_leaving =
            |id: &ObjectRef| input.pods.get(id).is_some_and(|pod| pod.state() == PodState::Terminating) && later.has_ready_pods(id).works();
        self.objects.extend(objects.filter(|id| is_concerned(id) && (later.sighting(id).is_none() || is_leaving(id))).cloned());
        for (at, message) in input.messages.iter().enumerate() {
            // A newer log can repeat a line from before the repair.
            let logged = if let Record::Log(fact) = message.record { fact.last } else { None };
            let is_reprinted = logged.zip(later.then.now.as_ref()).is_some_and(|(logged, then)| logged <= then.value);
            if (is_reprinted || !(later.has)(message.statement.span)) && message.statement.object.as_ref().is_some_and(is_concerned) {
                self.messages.push(at);
            }
        }
    }

    /// Takes the outdated alarms and messages out of the diagnosis. A message stays open while another alarm quotes it.
    pub(crate) fn set_aside(&self, input: &mut Input<'_>, candidates: Vec<Candidate>) -> Vec<Candidate> {
        let (mut kept, mut messages) = (Vec::new(), self.messages.clone());
        for (at, candidate) in candidates.into_iter().enumerate() {
            if self.alarms.contains(&at) {
                messages.extend(candidate.messages);
            } else {
                kept.push(candidate);
            }
        }
        let quoted: BTreeSet<&usize> = kept.iter().filter(|candidate| candidate.is_alarm()).flat_map(|alarm| &alarm.messages).collect();
        for at in messages.into_iter().filter(|at| !quoted.contains(at)) {
            if let Some(message) = input.messages.get_mut(at) {
                (message.standing, message.continues) = (Standing::Resolved(Resolution::Superseded), false);
            }
        }
        kept
    }
}

/// Whether only old lines raise a new alarm: a deletion had just begun and the text now has a later time, or a Service had no
/// endpoints and now has ready pods.
fn has_only_aged(present: &Present<'_>, alarm: &Candidate) -> bool {
    let Present { input, later, .. } = present;
    if present.is_known(alarm) || present.is_seen_again(alarm) {
        return false;
    }
    if alarm.subject.kind == Kind::Service && alarm.depth < Depth::Cause && alarm.call.is_none() {
        return backends(input, &alarm.subject).workloads.iter().any(|workload| later.has_new_healthy_pod(workload));
    }
    // Newer objects may only have shown that an older error in a log matters.
    let quotes_log = alarm.evidence.iter().any(|line| input.log_around(line.span).is_some());
    let has_later_time = input.now.as_ref().is_some_and(|now| (later.has)(now.span));
    has_later_time && !quotes_log && !alarm.evidence.iter().any(|line| (later.has)(line.span))
}

//! Reviews the earlier incidents, and removes the current candidates that only repeat old outputs.

use std::collections::{BTreeMap, BTreeSet};

use crate::diagnose::families::reported::is_reported;
use crate::diagnose::finding::Finding;
use crate::diagnose::judge::Outdated;
use crate::diagnose::prelude::*;
use crate::diagnose::read::standing::{Resolution, Standing};
use crate::diagnose::recovery::EarlierIncident;
use crate::diagnose::recovery::decision::{Present, Reviewed};
use crate::diagnose::recovery::proof::Later;
use crate::model::health::Health;
use crate::model::identity::{WorkloadId, whole_of};
use crate::model::statement::Carrier;

#[derive(Default)]
pub(in crate::diagnose) struct Review<'a> {
    pub incidents: Vec<Reviewed<'a>>,
    pub outdated: Outdated,
}

/// What the earlier incidents mean for the current candidates and messages, which are given by their indices.
#[derive(Default)]
struct Corrections {
    obsolete: BTreeSet<usize>,
    /// Those that belong to an open incident, and stay even if a repair concerns their objects.
    standing: BTreeSet<usize>,
    old_messages: Vec<usize>,
    /// The subject that an incident has had so far. Its lines may now come in another order.
    subjects: BTreeMap<usize, ObjectRef>,
}

pub(in crate::diagnose) fn review<'a>(
    input: &mut Input<'_>,
    candidates: &mut Vec<Candidate>,
    earlier: &[EarlierIncident<'a>],
) -> Review<'a> {
    let mut review = Review::default();
    if earlier.is_empty() {
        return review;
    }
    let known =
        &earlier.iter().flat_map(EarlierIncident::members).map(|member| (member.rule.as_str(), WorkloadId::of(&member.subject))).collect();
    let mut alarms: BTreeMap<WorkloadId<'_>, BTreeMap<usize, &Candidate>> = BTreeMap::new();
    for (at, alarm) in candidates.iter().enumerate().filter(|(_, candidate)| candidate.is_alarm()) {
        for id in alarm.objects() {
            alarms.entry(WorkloadId::of(id)).or_default().insert(at, alarm);
        }
    }
    let mut corrections = Corrections::default();
    for incidents in earlier.chunk_by(|one, other| std::ptr::eq(one.state, other.state)) {
        let Some(state) = incidents.first().map(|first| first.state) else { continue };
        let changed = input.changes.iter().filter(|change| change.object.kind != Kind::Pod && state.precedes(change.to.span));
        let changed = changed.map(|change| WorkloadId::of(&change.object)).collect();
        let later = Later::new(&state.cluster, input.cluster, |line| state.precedes(line));
        let present = Present { input, later, alarms: &alarms, changed, known };
        review.add(&present, incidents, &mut corrections);
        // Without a repair, newer objects may only have shown that an older error in a log matters.
        let has_repair = review.incidents.iter().any(|incident| incident.state.is_some());
        let can_age = |alarm: &Candidate| has_repair || alarm.quotes(input).all(|message| message.statement.carrier != Carrier::Log);
        let aged = candidates.iter().enumerate().filter(|(_, alarm)| alarm.is_alarm() && can_age(alarm) && present.has_only_aged(alarm));
        corrections.obsolete.extend(aged.map(|(at, _)| at));
    }
    // A reported symptom goes with the incident that has explained it.
    for (at, symptom) in candidates.iter().enumerate() {
        if is_reported(input, symptom) && symptom.evidence.iter().all(|line| review.outdated.requests.contains(&line.span)) {
            corrections.obsolete.insert(at);
        }
    }
    correct(input, candidates, corrections);
    review
}

impl<'a> Review<'a> {
    /// Reviews the incidents of one state.
    fn add(&mut self, present: &Present<'_>, incidents: &[EarlierIncident<'a>], corrections: &mut Corrections) {
        let Present { input, later, .. } = present;
        let mut concerned = BTreeSet::new();
        for incident in incidents {
            let Some(reviewed) = present.decide(incident) else {
                corrections.standing.extend(incident.members().flat_map(|member| present.same_as(member)).map(|(at, _)| at));
                incident.members().take(1).for_each(|root| keep_root(present, root, corrections));
                continue;
            };
            for (member, works) in incident.members().zip(&reviewed.members) {
                let same = present.same_as(member).map(|(at, _)| at);
                let of_last_run = present.about(member).filter(|(_, alarm)| present.is_about_last_run(alarm));
                match (reviewed.state, works) {
                    (None, _) => corrections.obsolete.extend(same),
                    (_, Some(false)) => corrections.standing.extend(same),
                    (_, Some(true)) => corrections.obsolete.extend(of_last_run.map(|(at, _)| at)),
                    (_, None) => {}
                }
                // A proxy logs the requests to a Service, and is none of the incident's objects.
                self.outdated.requests.extend(member.evidence.iter().map(|line| line.span));
                for id in member.objects() {
                    concerned.extend(later.then.graph.services_behind(later.then, id).into_iter().chain([id]).map(WorkloadId::of));
                    concerned.extend(later.then.pods.get(id).map(WorkloadId::around));
                }
            }
            concerned.extend(incident.incident.affected.iter().map(WorkloadId::of));
            self.incidents.push(reviewed);
        }
        // Only the failed requests in an old log make such an error look harmful.
        let are_outages_old = !input.outages.is_empty() && input.outages.iter().all(|outage| !present.has_newer_requests(outage));
        for (at, alarm) in concerned.iter().flat_map(|workload| workload.values_in(present.alarms)).flatten() {
            if !present.is_seen_again(alarm) || (are_outages_old && was_background(present, alarm)) {
                corrections.obsolete.insert(*at);
            }
        }
        let is_concerned = |id: &ObjectRef| WorkloadId::of(id).is_in(&concerned);
        let logs = input.provenance.traffic.iter().filter(|log| is_concerned(&log.pod) && !(later.has)(log.first_line));
        self.outdated.requests.extend(logs.filter_map(|log| Some(log.last?.line)));
        let objects = input.pods.keys().chain(input.others.keys());
        self.outdated.objects.extend(objects.filter(|id| is_concerned(id) && later.sighting(id).is_none()).cloned());
        for (at, message) in input.messages.iter().enumerate() {
            if !(later.has)(message.statement.span) && message.statement.object.as_ref().is_some_and(is_concerned) {
                corrections.old_messages.push(at);
            }
        }
    }
}

/// An incident that is seen again keeps its subject. A shorter log does not blame an error that the longer one has shown as background.
fn keep_root(present: &Present<'_>, root: &Finding, corrections: &mut Corrections) {
    let is_count = root.has_tag(Tag::FailsRequests) && present.same_as(root).next().is_some();
    for (at, alarm) in present.about(root) {
        let is_other_part = alarm.is_about(&root.subject) || whole_of(present.input, &alarm.subject) == root.subject;
        if alarm.id == root.rule && is_other_part && alarm.subject != root.subject {
            corrections.subjects.insert(at, root.subject.clone());
        }
        if is_count && was_background(present, alarm) {
            corrections.obsolete.insert(at);
        }
    }
}

/// Whether a ready pod logged the same error in the earlier state, where it was no fault.
fn was_background(present: &Present<'_>, alarm: &Candidate) -> bool {
    !present.is_known(alarm)
        && present.input.health(&alarm.subject) == Health::Healthy
        && present.later.then.logs_named(&alarm.subject.name).any(|fact| fact.signature == alarm.id)
}

/// Removes candidates, and closes their messages and the other old ones, unless a remaining alarm quotes them.
fn correct(input: &mut Input<'_>, candidates: &mut Vec<Candidate>, corrections: Corrections) {
    let Corrections { obsolete, standing, old_messages: mut messages, mut subjects } = corrections;
    for (at, mut candidate) in std::mem::take(candidates).into_iter().enumerate() {
        if let Some(subject) = subjects.remove(&at) {
            candidate.also.retain(|id| *id != subject);
            candidate.also.push(std::mem::replace(&mut candidate.subject, subject));
        }
        if obsolete.contains(&at) && !standing.contains(&at) {
            messages.extend(candidate.messages);
        } else {
            candidates.push(candidate);
        }
    }
    let quoted: BTreeSet<&usize> = candidates.iter().filter(|candidate| candidate.is_alarm()).flat_map(|alarm| &alarm.messages).collect();
    for at in messages.into_iter().filter(|at| !quoted.contains(at)) {
        if let Some(message) = input.messages.get_mut(at) {
            (message.standing, message.continues) = (Standing::Resolved(Resolution::Superseded), false);
        }
    }
}

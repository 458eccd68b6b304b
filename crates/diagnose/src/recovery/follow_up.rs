//! How new output changes earlier findings.

mod index;

use std::collections::BTreeMap;

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_base::span::Span;
use porthole_model::cluster::Cluster;
use porthole_model::health::Health;
use porthole_model::identity::WorkloadId;
use porthole_model::object_ref::ObjectRef;
use porthole_model::query::pods::on_lost_node;
use serde::{Deserialize, Serialize};

use crate::recovery::follow_up::index::Index;
use crate::recovery::outcome::Outcome;
use crate::result::answer::State;
use crate::result::diagnosis::Diagnosis;
use crate::result::finding::{Confidence, Evidence, Finding, Severity, Step};
use crate::result::headline::Subject;
use crate::result::incident::Incident;
use crate::result::verdict::Verdict;

/// How many objects of an earlier finding are looked up in the new findings.
const MAX_COMPARED_OBJECTS: usize = 16;

/// An earlier finding and its outcome, with the evidence for both.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Answer {
    pub outcome: Outcome,
    /// The earlier title.
    pub was: Phrase,
    /// The new title, if there is one.
    pub now: Option<Phrase>,
    /// The earlier evidence.
    pub before: Evidence,
    /// The new evidence.
    pub after: Evidence,
}

/// One additional output, with its effect on the earlier findings.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Round {
    /// The number of the round's first source.
    pub source: u32,
    /// The outcomes for earlier findings, most severe first. Empty if the output settles nothing.
    pub answers: Vec<Answer>,
}

/// The outcomes for the critical and warning findings of `before`. New texts are the sources from `first_new` on; findings that they
/// neither prove nor contradict are left out.
pub fn follow_up(before: &Diagnosis, cluster: &Cluster, after: &Diagnosis, first_new: u32) -> Vec<Answer> {
    let new = |span: &Span| span.source.0 >= first_new;
    let alarms = before.findings.iter().enumerate().filter(|(_, it)| it.severity >= Severity::Warning);
    let (earlier, later) = (Index::new(before), Index::new(after));
    // The proof for each finding of the incidents that are no longer open, if the new texts have it.
    let mut past = BTreeMap::new();
    for (note, answer) in after.past_incidents() {
        let incident = &answer.recovery;
        let proof = note.evidence.iter().take(incident.proofs.len()).find(|line| new(&line.span));
        past.extend(incident.members.iter().map(|(rule, subject, is_over)| ((rule, WorkloadId::of(subject)), proof.filter(|_| *is_over))));
    }
    let mut answers = Vec::new();
    for (at, was) in alarms {
        let key = (&was.rule, WorkloadId::of(&was.subject));
        answers.extend(match past.get(&key).filter(|_| !later.contains(was)) {
            Some(proof) => proof.and_then(|line| recovered(&was.title, was, line)),
            None => answer(at, &earlier, cluster, &later, &new),
        });
    }
    for (note, answer) in before.past_incidents().filter(|(note, _)| !note.next.is_empty()) {
        let incident = &answer.recovery;
        let proof = past.get(&(&incident.rule, WorkloadId::of(&note.subject))).copied().flatten();
        answers.extend(proof.and_then(|line| recovered(&incident.fault, note, line)));
    }
    if answers.is_empty() { found(&earlier, after, &new).into_iter().collect() } else { answers }
}

/// How the headline has changed, or that a part of its check is answered. `line` is the new output.
pub fn change_of_answer(before: &Diagnosis, after: &Diagnosis, line: Evidence) -> Option<Answer> {
    let (was, now) = (before.headline().title, after.headline().title);
    let has_cause = after.incidents.first().is_some_and(|first| after.causes.contains(&first.root));
    let outcome = match (leading(before), leading(after)) {
        (Some(old), Some(new))
            if old.past == new.past && old.finding.rule == new.finding.rule && is_same_workload(old.finding, new.finding) =>
        {
            if Verdict::from_diagnosis(before) == Verdict::from_diagnosis(after) {
                (new.answered_checks > old.answered_checks).then_some(Outcome::PartlyChecked)?
            } else {
                Outcome::Changed
            }
        }
        _ if was == now => return None,
        (_, Some(new)) if new.past == Some(State::Unconfirmed) => Outcome::Unconfirmed,
        (_, Some(new)) if new.past == Some(State::Resolved) => Outcome::Resolved,
        (Some(old), Some(new)) if has_cause && is_same_workload(old.finding, new.finding) && old.past.is_none() => Outcome::Explained,
        _ if before.incidents.is_empty() && !after.incidents.is_empty() => Outcome::New,
        _ => Outcome::Changed,
    };
    Some(Answer { outcome, now: Some(now).filter(|now| *now != was), was, before: line.clone(), after: line })
}

/// What the headline is about.
struct Leading<'a> {
    finding: &'a Finding,
    /// The state of an incident that is no longer open.
    past: Option<State>,
    answered_checks: usize,
}

fn leading(diagnosis: &Diagnosis) -> Option<Leading<'_>> {
    let (finding, past, answered_checks) = match diagnosis.subject() {
        Subject::Incident(incident) => (diagnosis.findings.get(incident.root)?, None, incident.answer.check.answered.len()),
        Subject::Past(note, answer) => (note, Some(answer.state), answer.check.answered.len()),
        Subject::Note(note) => (note, None, 0),
        Subject::Input => return None,
    };
    Some(Leading { finding, past, answered_checks })
}

fn is_same_workload(one: &Finding, other: &Finding) -> bool {
    WorkloadId::of(&one.subject).is_same(WorkloadId::of(&other.subject))
}

fn recovered(title: &Phrase, was: &Finding, proof: &Evidence) -> Option<Answer> {
    Some(Answer {
        outcome: Outcome::Resolved,
        was: title.clone(),
        now: None,
        before: was.evidence.iter().next()?.clone(),
        after: proof.clone(),
    })
}

/// Turns the user's yes or no about a suggested command into an answer. A no proposes the alternative cause at index `number`.
pub fn answered_by_hand(
    before: &Diagnosis,
    is_suggested: &dyn Fn(&Step) -> bool,
    yes: bool,
    line: Evidence,
    number: usize,
) -> Option<Answer> {
    let (incident, step) = asked_by(before, is_suggested)?;
    let was = step.purpose.clone();
    let next = || {
        let cause = incident.alternatives.get(number)?;
        Some(phrase!("Also possible: {cause}", "也可能是：{cause}", cause = cause))
    };
    let (outcome, now) = if yes { (Outcome::Seen, None) } else { (Outcome::Unseen, next()) };
    Some(Answer { outcome, was, now, before: line.clone(), after: line })
}

/// What the output of a suggested command has done to its incident, if it neither proves nor contradicts a finding.
pub fn acknowledged(before: &Diagnosis, after: &Diagnosis, is_suggested: &dyn Fn(&Step) -> bool, line: Evidence) -> Option<Answer> {
    let (incident, _) = asked_by(before, is_suggested)?;
    let was = before.findings.get(incident.root)?;
    let same = |other: &&Incident| after.findings.get(other.root).is_some_and(|now| now.rule == was.rule && now.subject == was.subject);
    let remaining = after.incidents.iter().find(same)?;
    let fix = &after.findings.get(remaining.root)?.fix;
    let is_narrowed = *fix != was.fix || remaining.alternatives.len() < incident.alternatives.len();
    let (outcome, now) = if is_narrowed { (Outcome::Narrowed, Some(fix.clone())) } else { (Outcome::Unchanged, None) };
    Some(Answer { outcome, was: was.title.clone(), now, before: line.clone(), after: line })
}

/// The first incident that suggests a command, with that step.
pub fn asked_by<'a>(diagnosis: &'a Diagnosis, is_suggested: &dyn Fn(&Step) -> bool) -> Option<(&'a Incident, &'a Step)> {
    diagnosis.incidents.iter().find_map(|incident| Some((incident, steps_of(diagnosis, incident).find(|step| is_suggested(step))?)))
}

/// The steps that settle an incident, then those of its findings.
pub fn steps_of<'a>(diagnosis: &'a Diagnosis, incident: &'a Incident) -> impl Iterator<Item = &'a Step> {
    let of_findings = incident.findings().filter_map(|at| diagnosis.findings.get(at)).flat_map(|finding| &finding.next);
    incident.settle.iter().chain(of_findings)
}

/// The most severe fault that only the new texts show.
fn found(before: &Index<'_>, after: &Diagnosis, new: &dyn Fn(&Span) -> bool) -> Option<Answer> {
    let roots = after.incidents.iter().filter_map(|it| after.findings.get(it.root));
    let mut fresh = roots.filter(|it| !before.contains(it));
    let (it, line) = fresh.find_map(|it| Some((it, it.evidence.iter().next().filter(|line| new(&line.span))?)))?;
    Some(Answer { outcome: Outcome::New, was: it.title.clone(), now: None, before: line.clone(), after: line.clone() })
}

fn answer(was_at: usize, before: &Index<'_>, cluster: &Cluster, after: &Index<'_>, new: &dyn Fn(&Span) -> bool) -> Option<Answer> {
    let was = before.diagnosis.findings.get(was_at)?;
    let first = was.evidence.iter().next()?.clone();
    let make_answer = |outcome, now: Option<Phrase>, decides: Evidence| {
        Some(Answer { outcome, was: was.title.clone(), now, before: first.clone(), after: decides })
    };
    let fresh = |finding: &Finding| finding.evidence.iter().find(|it| new(&it.span)).cloned();
    let same = |it: &Finding| it.rule == was.rule && (it.subject == was.subject || it.also.contains(&was.subject));
    if let Some((at, now)) = after.counterpart(was) {
        if strength(was) < strength(now) && now.confidence > Confidence::Possible {
            return make_answer(Outcome::Confirmed, (now.title != was.title).then(|| now.title.clone()), fresh(now)?);
        }
        // A new cause, or one that was a separate incident.
        let is_same_cause =
            |root: &Finding| before.cause_of(was_at).is_some_and(|old| old.rule == root.rule && old.subject == root.subject);
        if let Some(root) = after.cause_of(at).filter(|root| !is_same_cause(root)) {
            return make_answer(Outcome::Explained, Some(root.title.clone()), fresh(root).or_else(|| fresh(now))?);
        }
        // The same finding is more specific if it has a new kind of evidence or a different fix. Changed numbers alone do not count.
        let is_new_kind = |line: &Evidence| new(&line.span) && was.evidence.iter().all(|old| old.note != line.note);
        let is_more_exact = now.title != was.title && (now.fix != was.fix || now.evidence.iter().any(is_new_kind));
        let has_same_objects = now.subject == was.subject && now.also == was.also;
        if has_same_objects && is_more_exact {
            return make_answer(Outcome::Explained, Some(now.title.clone()), fresh(now)?);
        }
        let reason = now
            .evidence
            .iter()
            .find(|line| is_new_kind(line) && !line.span.is_end_of_log())
            .filter(|_| has_same_objects && now.why != was.why)?;
        return make_answer(Outcome::Confirmed, None, reason.clone());
    }
    let health: Vec<Health> = was.objects().map(|id| health_now(cluster, id)).collect();
    let alarms = |id| after.about(id).filter(|(_, it)| it.severity >= Severity::Warning);
    let is_new = |(_, it): &(usize, &Finding)| !before.contains(it);
    let about_objects = was.objects().take(MAX_COMPARED_OBJECTS).filter(|id| id.kind != Kind::Cluster).flat_map(alarms);
    let about_cluster = alarms(&was.subject).filter(|(_, it)| it.subject == was.subject);
    // Another rule now reports the same objects.
    if let Some((at, now)) = about_objects.chain(about_cluster).find(is_new) {
        let root = after.cause_of(at).unwrap_or(now);
        if let Some(decides) = fresh(root).or_else(|| fresh(now)) {
            return make_answer(Outcome::Explained, Some(root.title.clone()), decides);
        }
    }
    if after.diagnosis.dismissed.iter().any(|it| same(&it.finding)) {
        return None;
    }
    // The new list of nodes disproves the suspected shared node, whatever the state of the pods.
    let node = || cluster.nodes.values().flat_map(|it| &it.sightings).find(|span| new(span));
    if let Some(span) = node().filter(|_| was.rule == "pods-hang-together" && strength(was) < Confidence::Certain) {
        return make_answer(
            Outcome::Refuted,
            None,
            Evidence { span: *span, note: phrase!("the nodes in the newer output", "新输出中的节点") },
        );
    }
    // A finding that disappears while its objects are still harmed has not recovered.
    let is_still_critical = |it: &Finding| it.severity == Severity::Critical && it.subject == was.subject;
    if health.contains(&Health::Harmed) || alarms(&was.subject).any(|(_, it)| is_still_critical(it)) {
        return None;
    }
    let shown = was.objects().find_map(|object| cluster.sightings(object).iter().find(|span| new(span)))?;
    make_answer(Outcome::Refuted, None, Evidence { span: *shown, note: phrase!("state in the newer output", "它在新输出中的状态") })
}

/// The health of an object. A pod on a lost node keeps its last reported status, which proves nothing.
fn health_now(cluster: &Cluster, object: &ObjectRef) -> Health {
    let is_unreachable = cluster.pods.get(object).is_some_and(|pod| on_lost_node(cluster, pod));
    if is_unreachable { Health::Harmed } else { cluster.health(object) }
}

/// How well the evidence shows a finding. Its reported confidence also rises when it is explained, which confirms nothing.
fn strength(finding: &Finding) -> Confidence {
    if finding.is_observed { Confidence::Certain } else { finding.confidence }
}

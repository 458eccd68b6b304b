//! A cascade of findings → an incident with its impact and its other possible causes.

use std::collections::BTreeSet;

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_catalogue::schema::Tag;
use porthole_model::cluster::Cluster;
use porthole_model::identity::{Basis, WorkloadId, whole_of};
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::query::pods::on_lost_node;

use crate::candidate::Candidate;
use crate::candidate::depth::Depth;
use crate::command::complete::Completer;
use crate::families::name_list::name_list;
use crate::join::{Cascade, Edge};
use crate::rank::Rank;
use crate::read::Input;
use crate::render::answer::trouble;
use crate::render::story::story;
use crate::render::{Reasoned, impact};
use crate::result::answer::{Answer, FixUrgency};
use crate::result::finding::{Confidence, Finding};
use crate::result::incident::{Effect, Incident};

/// One outage can fire hundreds of alerts.
const MAX_REPORTED: usize = 3;
/// Every pod of a large workload can be an effect.
const MAX_REPLICAS: usize = 32;

/// `waiting` has the pods that are not scheduled, for no reason that the text shows.
pub(super) fn incident(
    reasoned: &Reasoned<'_>,
    findings: &[Finding],
    waiting: &BTreeSet<&ObjectRef>,
    names: &[String],
    (cascade, rank): &(Cascade, Rank),
    answer: Answer,
) -> Option<Incident> {
    let cluster = reasoned.input.cluster;
    let (root, candidate) = (findings.get(cascade.root)?, reasoned.candidates.get(cascade.root)?);
    let story_of = |at: usize| Some(story(reasoned.input, reasoned.candidates.get(at)?));
    let completer = Completer::new(cluster, names, root);
    let mut story = story_of(cascade.root)?;
    let settle = std::mem::take(&mut story.settle);
    story.alternatives = story.alternatives.iter().map(|sentence| completer.sentence(sentence)).collect();
    // A message has no story of its own. What works despite its first effect still works.
    if candidate.rule.is_none() {
        story.still_works = cascade.effects.first().and_then(|at| story_of(*at)).unwrap_or_default().still_works;
    }
    let members: Vec<&Finding> = cascade.members().filter_map(|at| findings.get(at)).collect();
    let (affected, first_caller) = impact::add(cluster, &reasoned.replicas, &members, &mut story);
    if let Some(requests) = outermost_requests(cluster, &reasoned.candidates, cascade).and_then(story_of) {
        story.hit.retain(|sentence| !requests.hit.contains(sentence));
        story.hit.splice(..0, requests.hit);
    }
    let own: BTreeSet<&ObjectRef> = members.iter().flat_map(|member| member.objects()).filter(|id| waiting.contains(id)).collect();
    if waiting.contains(&root.subject) && own.len() < waiting.len() {
        let (n, known) = (waiting.len(), cluster.observations.remarks.sender_pods.unwrap_or(cluster.pods.len()));
        let all =
            phrase!("{n} of the {known} listed pods are Pending.", "列出的 {known} 个 Pod 中有 {n} 个处于 Pending。", n = n, known = known);
        story.hit.insert(0, all);
    }
    let reported = members.iter().skip(1).filter(|effect| effect.reported().is_some());
    story.hit.extend(reported.take(MAX_REPORTED).filter_map(|symptom| symptom.as_impact.clone()));
    // Use the risk of an effect if the root has none.
    if story.at_risk.is_empty() {
        story.at_risk = cascade.members().filter_map(story_of).map(|it| it.at_risk).find(|it| !it.is_empty()).unwrap_or_default();
    }
    let mut known: BTreeSet<Phrase> = story.alternatives.iter().cloned().collect();
    for rival in reasoned.causes.rivals_of(cascade) {
        let sentence = findings.get(rival.effect).zip(findings.get(rival.cause)).map(|(effect, rival)| other_cause(effect, rival));
        story.alternatives.extend(sentence.filter(|it| known.insert(it.clone())));
    }
    let edges = cascade.effects.iter().filter_map(|at| reasoned.causes.of.get(at));
    let caller = first_caller.filter(|(sentence, _)| story.hit.first() == Some(sentence)).map(|(_, caller)| caller);
    let has_unproved_cause = has_unproved_cause(reasoned, cascade);
    let mut incident = Incident {
        effects: edges.map(|edge| effect(reasoned, edge)).collect(),
        severity: rank.severity,
        confidence: if has_unproved_cause { root.confidence.min(Confidence::Likely) } else { root.confidence },
        hit: story.hit,
        affected,
        still_works: story.still_works,
        at_risk: story.at_risk,
        alternatives: story.alternatives,
        settle: if settle.is_empty() { root.next.clone() } else { completer.steps(&settle) },
        answer: Box::new(answer),
        affected_caller: caller,
        trouble: trouble(reasoned.input, candidate).filter(|_| candidate.is_alarm()),
        ..Incident::new(cascade.root, root)
    };
    let possible: Vec<&Effect> =
        incident.effects.iter().filter(|effect| findings.get(effect.finding).is_some_and(Finding::is_possible_effect)).collect();
    if let Some(because) = possible.first().map(|effect| effect.because.clone()) {
        let victims: Vec<&Finding> = possible.iter().filter_map(|effect| findings.get(effect.finding)).collect();
        add_possible_victims(&mut incident, root, candidate.is_conclusive(), &victims, &because);
    }
    // A fault can be observed, and still be only guessed to be the cause of its effects.
    let needs_confirmation = root.is_observed && has_unproved_cause;
    incident.answer.is_proved = candidate.is_conclusive() && incident.confidence >= root.confidence && !needs_confirmation;
    incident.answer.urgency = urgency(root, candidate, &incident.answer);
    incident.answer.rollout = last_rollout(reasoned.input, &root.subject);
    Some(incident)
}

/// The description or the log of a named pod will give the reason. Any other search may find nothing.
fn urgency(root: &Finding, candidate: &Candidate, answer: &Answer) -> FixUrgency {
    let is_named_pod = root.subject.kind == Kind::Pod && !root.subject.is_stand_in();
    let needs_reason = root.is_bare_symptom() && !answer.is_settled();
    if root.fix.en.is_empty() {
        FixUrgency::Never
    } else if is_named_pod && needs_reason && !answer.fix.has_change() && !candidate.has_tag(Tag::Warns) {
        FixUrgency::AfterReason
    } else {
        FixUrgency::Now
    }
}

fn effect(reasoned: &Reasoned<'_>, edge: &Edge) -> Effect {
    let has_ready_replica = reasoned.candidates.get(edge.effect).is_some_and(|effect| has_ready_replica(reasoned.input, effect));
    Effect { has_ready_replica, ..Effect::new(edge.effect, edge.cause, edge.because.phrase()) }
}

fn has_ready_replica(input: &Input<'_>, candidate: &Candidate) -> bool {
    let (cluster, subject) = (input.cluster, &candidate.subject);
    let is_other_ready = |pod: &Pod| {
        pod.is_well() == Some(true) && candidate.objects().take(MAX_REPLICAS).all(|id| *id != pod.id) && !on_lost_node(cluster, pod)
    };
    subject.kind == Kind::Pod && WorkloadId::of(subject).replicas(cluster).take(MAX_REPLICAS).any(is_other_ready)
}

fn last_rollout(input: &Input<'_>, id: &ObjectRef) -> Option<(i64, Phrase)> {
    let rollout = input.rollouts.of(&whole_of(input, id))?;
    let (name, n) = (&rollout.workload.name, rollout.revision);
    Some((rollout.age_secs, phrase!("Revision {n} of {name} is rolled out", "{name} 发布了版本 {n}", name = name, n = n)))
}

/// Says that the reference to these effects is only usual, and adds the command that decides it.
fn add_possible_victims(incident: &mut Incident, root: &Finding, is_conclusive: bool, victims: &[&Finding], because: &Phrase) {
    let pods = victims.iter().flat_map(|victim| victim.objects()).filter(|id| id.kind == Kind::Pod);
    let workloads: BTreeSet<WorkloadId<'_>> = pods.map(WorkloadId::of).collect();
    let (n, names) = (workloads.len(), name_list(workloads.iter().map(|workload| workload.name())).phrase());
    incident.confidence = Confidence::Possible;
    incident.headline = phrase!(
        "{title}; {n} other ‹workload fails|workloads fail› too",
        "{title}；另有 {n} 个工作负载也出现故障",
        title = root.title,
        n = n
    );
    incident.hit.insert(
        0,
        phrase!("{names} may fail as a result: {because}.", "{names} 的故障可能由此引起：{because}。", names = names, because = because),
    );
    // A log shows the victim's own reason sooner than its description.
    let steps = || victims.iter().flat_map(|victim| &victim.next).filter(|step| step.safe);
    if let Some(step) = steps().find(|step| step.line().verb == "logs").or_else(|| steps().next()) {
        let place = if is_conclusive { 0 } else { incident.settle.len().min(1) };
        incident.settle.insert(place, step.clone());
    }
}

/// Whether the text only suggests that the root explains one of its effects.
fn has_unproved_cause(reasoned: &Reasoned<'_>, cascade: &Cascade) -> bool {
    // A fault that turns up while an unconfirmed cause is checked is real, but the text does not prove that it explains that cause.
    let is_message = reasoned.candidates.get(cascade.root).is_some_and(|it| it.rule.is_none());
    let first_effect = cascade.effects.first().and_then(|at| reasoned.candidates.get(*at));
    let is_unproved = is_message && first_effect.is_some_and(|it| it.depth == Depth::Cause && it.confidence < Confidence::Certain);
    is_unproved || cascade.effects.iter().filter_map(|at| reasoned.causes.of.get(at)).any(|edge| edge.basis != Basis::Proved)
}

/// The member that counts the requests of users: no other member with failing requests calls it.
fn outermost_requests(cluster: &Cluster, candidates: &[Candidate], cascade: &Cascade) -> Option<usize> {
    let counting =
        || cascade.members().filter_map(|at| Some((at, candidates.get(at)?))).filter(|(_, member)| member.has_tag(Tag::FailsRequests));
    let called: BTreeSet<_> =
        counting().flat_map(|(_, member)| member.call.iter().flat_map(|call| &call.to).filter(|id| **id != member.subject)).collect();
    let is_called =
        |member: &Candidate| cluster.graph.services_behind(cluster, &member.subject).iter().any(|service| called.contains(service));
    counting().max_by_key(|(_, member)| !is_called(member)).map(|(at, _)| at)
}

/// Another possible cause of an effect, and the command to find out.
fn other_cause(effect: &Finding, rival: &Finding) -> Phrase {
    let also = phrase!(
        "{effect}. Another possible cause: {rival}.",
        "{effect}。另一个可能的原因：{rival}。",
        effect = effect.title,
        rival = rival.title
    );
    match rival.next.iter().chain(&effect.next).find(|step| step.safe) {
        Some(step) => {
            phrase!("{also} To check, run `{command}`.", "{also}执行 `{command}` 来确认。", also = also, command = step.command)
        }
        None => also,
    }
}

//! Gives a finding its failing call, its log and its times.

use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_base::strings::truncate;
use porthole_catalogue::schema::{Speaker, Tag};
use porthole_model::identity::{Basis, WorkloadId, whole_of};
use porthole_model::pod::Pod;
use porthole_model::query::pods::on_lost_node;

use crate::candidate::Candidate;
use crate::families::reported::{failed_request, is_reported, namespace_of};
use crate::join::Edge;
use crate::read::standing::calls::targets;
use crate::read::{Input, Message, Record};
use crate::render::brief::brief;
use crate::render::story::story;
use crate::render::times;
use crate::result::marks::{Call, Essentials, Marks, Reported};
use crate::views::namespace_filter::is_of_platform;

/// Every pod of a large workload can be an effect.
const MAX_REPLICAS: usize = 32;
/// A finding can quote the same error from thousands of pods.
const MAX_MESSAGES: usize = 3;
const MAX_NAME_CHARS: usize = 16;

pub(super) fn marks(input: &Input<'_>, candidate: &Candidate, essentials: Option<Essentials>, cause: Option<&Edge>) -> Option<Box<Marks>> {
    let messages = || candidate.messages.iter().filter_map(|at| input.message(*at));
    let rollout = input.rollouts.of(&whole_of(input, &candidate.subject)).map(|rollout| {
        let (name, n) = (&rollout.workload.name, rollout.revision);
        (rollout.age_secs, phrase!("Revision {n} of {name} is rolled out", "{name} 发布了版本 {n}", name = name, n = n))
    });
    let marks = Marks {
        call: candidate.lead(input).into_iter().chain(messages()).take(MAX_MESSAGES).find_map(|message| call(input, candidate, message)),
        log_line: candidate.evidence.iter().take(MAX_MESSAGES).map(|line| line.span).find(|line| input.log_around(*line).is_some()),
        first_seen_secs: messages().filter_map(|message| first_seen_secs(input, message)).max(),
        rollout,
        moments: times::moments(input, candidate),
        as_impact: candidate.has_tag(Tag::FailsRequests).then(|| story(input, candidate).hit.into_iter().next()).flatten(),
        is_relay: candidate.call.is_some() || candidate.lead(input).is_some_and(|message| message.speaker == Some(Speaker::Pod)),
        is_inferred: cause.is_some_and(|edge| edge.basis != Basis::Proved || failed_request(input, candidate).is_some()),
        is_possible_effect: cause.is_some_and(|edge| edge.basis == Basis::Usual),
        effect_brief: cause.filter(|_| candidate.is_alarm()).and_then(|_| brief(candidate)),
        has_ready_replica: cause.is_some() && has_ready_replica(input, candidate),
        absent_part: candidate.rule.and_then(|rule| rule.absent_part).map(str::to_owned),
        reported: is_reported(input, candidate).then(|| Reported { namespace: namespace_of(input, candidate).map(str::to_owned) }),
        is_of_platform: is_of_platform(input, &candidate.subject),
        essentials,
        ..Marks::default()
    };
    (marks != Marks::default()).then(|| Box::new(marks))
}

/// `None` unless the text leaves only one target.
fn call(input: &Input<'_>, candidate: &Candidate, message: &Message<'_>) -> Option<Call> {
    let chain = message.chain.as_ref().filter(|_| message.speaker == Some(Speaker::Pod))?;
    let value = |slot: &str| Some(truncate(&chain.cause().slot(slot)?, MAX_NAME_CHARS));
    let label = chain.cause().entry.call_label(&value).or_else(|| chain.outer.entry.call_label(&value))?;
    let from = message.statement.object.clone()?;
    let mut possible = candidate.call.as_ref().map_or_else(|| targets(input, message), |call| call.to.iter().collect());
    possible.dedup();
    if possible.is_empty() {
        possible.extend(&candidate.meant);
    }
    if possible.len() > 1 {
        // A server often logs the error that it answers with.
        let logging: Vec<_> = candidate.also.iter().take(MAX_MESSAGES).flat_map(|id| input.graph.services_behind(input, id)).collect();
        possible.retain(|service| logging.contains(service));
    }
    let [to] = *possible.as_slice() else { return None };
    Some(Call { from, to: to.clone(), label, is_callee_at_fault: chain.has_tag(Tag::CalleeState) })
}

fn first_seen_secs(input: &Input<'_>, message: &Message<'_>) -> Option<i64> {
    match message.record {
        Record::Event(event) => event.first_age_secs.or(event.age_secs),
        Record::Log(fact) => Some(input.now.as_ref()?.value.0 - fact.first?.0).filter(|secs| *secs >= 0),
        Record::Other => None,
    }
}

fn has_ready_replica(input: &Input<'_>, candidate: &Candidate) -> bool {
    let (cluster, subject) = (input.cluster, &candidate.subject);
    let is_other_ready = |pod: &Pod| {
        pod.is_well() == Some(true) && candidate.objects().take(MAX_REPLICAS).all(|id| *id != pod.id) && !on_lost_node(cluster, pod)
    };
    subject.kind == Kind::Pod && WorkloadId::of(subject).replicas(cluster).take(MAX_REPLICAS).any(is_other_ready)
}

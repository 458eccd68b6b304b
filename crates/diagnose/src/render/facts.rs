//! Gives a finding its role, its failing call, its log and its times.

use std::collections::BTreeSet;

use porthole_base::phrase;
use porthole_base::span::Span;
use porthole_base::strings::contains_word;
use porthole_base::strings::truncate;
use porthole_catalogue::schema::{self, Speaker};
use porthole_model::identity::{Basis, WorkloadId, runs_pods};
use porthole_model::query::pods::pod_reason;

use crate::families::container_start::start_error;
use crate::families::reported::{failed_request, is_reported, namespace_of};
use crate::join::Edge;
use crate::prelude::*;
use crate::read::standing::calls::targets;
use crate::read::{Message, Record};
use crate::render::brief::brief;
use crate::render::story::story;
use crate::render::times;
use crate::result::finding::{Call, Finding, Reported, Role, StartStep};
use crate::views::chain_steps::is_same_line;
use crate::views::namespace_filter::is_of_platform;

/// A finding can quote the same error from thousands of pods.
const MAX_MESSAGES: usize = 3;
/// A picture numbers only a few cards of one step.
const MAX_PEERS: usize = 24;
const MAX_NAME_CHARS: usize = 16;

/// `cause` is the edge that leads to it.
pub(super) fn add(input: &Input<'_>, candidate: &Candidate, cause: Option<&Edge>, finding: &mut Finding) {
    let messages = || candidate.messages.iter().filter_map(|at| input.message(*at));
    let mut first_messages = candidate.lead(input).into_iter().chain(messages()).take(MAX_MESSAGES);
    finding.call = first_messages.find_map(|message| call(input, candidate, message)).map(Box::new);
    finding.is_relay = candidate.call.is_some() || candidate.lead(input).is_some_and(|message| message.speaker == Some(Speaker::Pod));
    finding.log_line = candidate.evidence.iter().take(MAX_MESSAGES).map(|line| line.span).find(|line| input.log_around(*line).is_some());
    finding.first_seen_secs = messages().filter_map(|message| first_seen_secs(input, message)).max();
    finding.moments = times::moments(input, candidate);
    finding.absent_part = candidate.rule.and_then(|rule| rule.absent_part).map(str::to_owned);
    finding.is_of_platform = is_of_platform(input, &candidate.subject);
    if is_reported(input, candidate) {
        finding.reported = Some(Reported { namespace: namespace_of(input, candidate).map(str::to_owned) });
        finding.as_impact = Some(phrase!("{title}.", "{title}。", title = finding.title));
    } else if candidate.has_tag(Tag::FailsRequests) {
        finding.as_impact = story(input, candidate).hit.into_iter().next();
    }
    if candidate.is_alarm() {
        finding.brief = brief(candidate);
    }
    if let Some(edge) = cause {
        let is_users_request = failed_request(input, candidate).is_some();
        finding.role = Role::Effect(if is_users_request { edge.basis.min(Basis::Guessed) } else { edge.basis });
    } else if candidate.is_alarm() {
        finding.is_observed = candidate.confidence == Confidence::Certain;
        finding.failed_step = failed_step(input, candidate);
        finding.peers = peers(input, candidate);
    }
}

fn failed_step(input: &Input<'_>, root: &Candidate) -> Option<StartStep> {
    let pod = input.pods.get(&root.subject)?;
    let is_quoted = |line: Span| root.evidence.iter().any(|own| is_same_line(own.span, line));
    match root.phases(input) {
        [Phase::Schedule] => Some(StartStep::Schedule),
        [Phase::Mount] => Some(StartStep::Mount),
        [Phase::Sandbox] => Some(StartStep::Sandbox),
        [Phase::Pull] => Some(StartStep::Pull),
        [Phase::Configure] => Some(StartStep::Configure),
        [Phase::Run] if start_error(input, pod).is_some_and(|error| is_quoted(error.span)) => Some(StartStep::Start),
        _ => None,
    }
}

/// A finding also lists the pods that its subject harms. A peer has the subject's state, and that state is all that the finding is about.
fn peers(input: &Input<'_>, root: &Candidate) -> Vec<ObjectRef> {
    let phase = |id: &ObjectRef| Some(&input.others.get(id)?.at("status.phase")?.value);
    if let Some(own) = phase(&root.subject) {
        return root.also.iter().filter(|id| id.kind == root.subject.kind && phase(id) == Some(own)).take(MAX_PEERS).cloned().collect();
    }
    if root.subject.kind != Kind::Pod && runs_pods(&root.subject.kind) {
        let quoted: BTreeSet<&ObjectRef> = root.quotes(input).filter_map(|message| message.statement.object.as_ref()).collect();
        let is_bare_state = root.depth <= Depth::State && quoted.is_empty();
        let is_peer = |id: &&ObjectRef| id.kind != Kind::Pod && runs_pods(&id.kind) && (is_bare_state || quoted.contains(id));
        let mut workloads = BTreeSet::from([WorkloadId::of(&root.subject)]);
        return root.also.iter().filter(is_peer).filter(|id| workloads.insert(WorkloadId::of(id))).take(MAX_PEERS).cloned().collect();
    }
    // A state of the whole cluster is that of its first pod.
    let is_of_all = root.subject.kind == Kind::Cluster && root.depth == Depth::State;
    let first = root.also.first().filter(|_| is_of_all).unwrap_or(&root.subject);
    let Some(subject) = input.pods.get(first).filter(|_| root.call.is_none()) else { return Vec::new() };
    if root.depth == Depth::Cause && subject.state().has_run() {
        return Vec::new();
    }
    let mut workloads = BTreeSet::from([WorkloadId::of(&subject.id)]);
    let mut peers = if is_of_all { vec![subject.id.clone()] } else { Vec::new() };
    for pod in root.also.iter().filter_map(|id| input.pods.get(id)) {
        if pod_reason(pod) == pod_reason(subject) && pod.is_well() == subject.is_well() && workloads.insert(WorkloadId::of(&pod.id)) {
            peers.push(pod.id.clone());
        }
        if peers.len() == MAX_PEERS {
            break;
        }
    }
    peers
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
    // "Cannot connect to the database" need not mean the only call that the text shows.
    let text = message.statement.text;
    let is_named = || input.graph.named_in(input, from.namespace.as_deref(), text).is_some() || contains_word(text, &to.name);
    let entry = chain.cause().entry;
    if entry.role() == schema::Role::Wrapper && entry.site().len() == 1 && !is_named() {
        return None;
    }
    Some(Call { from, to: to.clone(), label, is_callee_at_fault: chain.has_tag(Tag::CalleeState) })
}

fn first_seen_secs(input: &Input<'_>, message: &Message<'_>) -> Option<i64> {
    match message.record {
        Record::Event(event) => event.first_age_secs.or(event.age_secs),
        Record::Log(fact) => Some(input.now.as_ref()?.value.0 - fact.first?.0).filter(|secs| *secs >= 0),
        Record::Other => None,
    }
}

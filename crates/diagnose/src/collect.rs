//! The second stage: rules and messages → candidates. Candidates that are based only on resolved messages are dropped here.

pub(super) mod from_messages;
pub(super) mod intentions;
mod last_error;
mod self_reported;

use porthole_model::health::Health;

use crate::RULES;
use crate::prelude::*;
use crate::read::standing::{Resolution, Standing, is_leftover_pod};
use crate::read::{Input, Message};
use crate::trace::{Decision, Trace};

/// The candidates of all rules, then one for each open message that has a meaning.
pub(super) fn collect(input: &Input<'_>, trace: &mut Trace) -> Vec<Candidate> {
    let mut candidates = Vec::new();
    let mut past = Vec::new();
    for rule in RULES {
        for candidate in rule.candidates(input) {
            let candidate = with_messages(input, candidate);
            match resolution(input, &candidate) {
                Some(resolution) => past.push((candidate, resolution)),
                None => candidates.push(candidate),
            }
        }
    }
    for (candidate, resolution) in past {
        let is_disproved = matches!(resolution, Resolution::Succeeded | Resolution::Superseded | Resolution::Gone);
        if !is_disproved && explains_any(input, &candidate, &candidates) {
            candidates.push(candidate);
        } else {
            trace.note(&candidate, Decision::Resolved(resolution));
        }
    }
    candidates.extend(from_messages::candidates(input));
    for rule in RULES {
        let found = rule.candidates_for(input, &candidates);
        candidates.extend(found);
    }
    let last_error = last_error::candidate(input, &candidates);
    candidates.extend(last_error);
    candidates
}

/// A healthy program can report the cause of another object's fault, as an API server does for an expired client certificate.
fn explains_any(input: &Input<'_>, cause: &Candidate, present: &[Candidate]) -> bool {
    cause.rule.iter().flat_map(|rule| rule.explains).any(|consequence| {
        let mut effects = present.iter().filter(|it| it.is_alarm() && it.id == consequence.effect);
        effects.any(|effect| (consequence.because)(input, cause, effect).is_some())
    })
}

fn with_messages(input: &Input<'_>, mut candidate: Candidate) -> Candidate {
    // A line in a bundle does not outweigh the state of the component that it is about.
    let is_healthy = candidate.objects().all(|id| input.cluster.health(id) == Health::Healthy);
    if is_healthy && lead(input, &candidate).is_some_and(Message::is_collected) {
        candidate.severity = candidate.severity.min(Severity::Warning);
    }
    let mut messages = input.quoted_by(&candidate);
    // The status of a container and its message can come from different outputs.
    if let Some(pod) = input.pods.get(&candidate.subject).filter(|_| messages.is_empty() && candidate.depth == Depth::Failure) {
        let of_containers = pod.containers.iter().filter_map(|container| container.message.as_ref());
        messages.extend(
            of_containers
                .flat_map(|message| input.on_line(message.span, &candidate))
                .filter(|at| input.message(*at).is_some_and(|message| message.chain.is_none())),
        );
    }
    Candidate { messages, ..candidate }
}

/// The message that is a finding's strongest evidence, if that is one.
fn lead<'m, 'a>(input: &'m Input<'a>, candidate: &Candidate) -> Option<&'m Message<'a>> {
    let line = candidate.evidence.iter().next()?.span;
    input.message(*input.on_line(line, candidate).first()?)
}

/// Why a rule's alarm no longer applies. That requires its strongest evidence to be a message, and every quoted message to be resolved.
fn resolution(input: &Input<'_>, candidate: &Candidate) -> Option<Resolution> {
    if candidate.objects().all(|id| is_leftover_pod(input.cluster, id)) {
        return Some(Resolution::Gone);
    }
    // Failed requests are counted, so their standing is not that of the quoted line.
    if candidate.severity == Severity::Info || candidate.has_tag(Tag::FailsRequests) {
        return None;
    }
    let lead = lead(input, candidate)?;
    let is_harmed = candidate.objects().any(|id| input.cluster.health(id) == Health::Harmed && !is_leftover_pod(input.cluster, id));
    let resolution = |message: &Message<'_>| match message.standing {
        Standing::Resolved(Resolution::Isolated | Resolution::Occasional) => None,
        // Evicted pods are gone, but the pressure on their node may not be.
        Standing::Resolved(Resolution::Old | Resolution::Gone | Resolution::Healthy | Resolution::Unchosen) if is_harmed => None,
        Standing::Resolved(resolution) => Some(resolution),
        _ => None,
    };
    let all_resolved = candidate.messages.iter().filter_map(|at| input.message(*at)).all(|message| resolution(message).is_some());
    resolution(lead).filter(|_| all_resolved)
}

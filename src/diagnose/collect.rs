//! The second stage: rules and messages → candidates. Candidates that are based only on resolved messages are dropped here.

mod from_messages;
mod last_error;
mod self_reported;

use crate::diagnose::DEFINITIONS;
use crate::diagnose::prelude::*;
use crate::diagnose::read::standing::{Resolution, Standing, is_leftover_pod};
use crate::diagnose::read::{Message, Messages};
use crate::diagnose::trace::{Decision, Trace};
use crate::model::health::Health;

/// The candidates of all rules, then one for each open message that has a meaning.
pub(super) fn collect(messages: &Messages<'_>, trace: &mut Trace) -> Vec<Candidate> {
    let mut candidates = Vec::new();
    let mut past = Vec::new();
    for rule in DEFINITIONS {
        for candidate in rule.candidates(messages.cluster) {
            let candidate = with_messages(messages, candidate);
            match resolution(messages, &candidate) {
                Some(resolution) => past.push((candidate, resolution)),
                None => candidates.push(candidate),
            }
        }
    }
    for (candidate, resolution) in past {
        let is_disproved = matches!(resolution, Resolution::Succeeded | Resolution::Superseded | Resolution::Gone);
        if !is_disproved && explains_any(messages.cluster, &candidate, &candidates) {
            candidates.push(candidate);
        } else {
            trace.note(&candidate, Decision::Resolved(resolution));
        }
    }
    candidates.extend(from_messages::candidates(messages));
    let last_error = last_error::candidate(messages, &candidates);
    candidates.extend(last_error);
    candidates
}

/// A healthy program can report the cause of another object's fault, as an API server does for an expired client certificate.
fn explains_any(cluster: &Cluster, cause: &Candidate, present: &[Candidate]) -> bool {
    cause.rule.iter().flat_map(|rule| rule.explains).any(|link| {
        let mut effects = present.iter().filter(|it| it.is_alarm() && it.id == link.effect);
        effects.any(|effect| (link.because)(cluster, cause, effect).is_some())
    })
}

fn with_messages(messages: &Messages<'_>, mut candidate: Candidate) -> Candidate {
    // A line in a bundle does not outweigh the state of the component that it is about.
    let is_healthy = candidate.objects().all(|id| messages.cluster.health(id) == Health::Healthy);
    if is_healthy && lead(messages, &candidate).is_some_and(Message::is_collected) {
        candidate.severity = candidate.severity.min(Severity::Warning);
    }
    Candidate { messages: messages.quoted_by(&candidate), ..candidate }
}

/// The message that is a finding's strongest evidence, if that is one.
fn lead<'m, 'a>(messages: &'m Messages<'a>, candidate: &Candidate) -> Option<&'m Message<'a>> {
    let line = candidate.evidence.iter().next()?.span;
    messages.get(*messages.on_line(line, candidate).first()?)
}

/// Why a rule's alarm no longer applies. That requires its strongest evidence to be a message, and every quoted message to be resolved.
fn resolution(messages: &Messages<'_>, candidate: &Candidate) -> Option<Resolution> {
    if candidate.objects().all(|id| is_leftover_pod(messages.cluster, id)) {
        return Some(Resolution::Gone);
    }
    if candidate.severity == Severity::Info {
        return None;
    }
    let lead = lead(messages, candidate)?;
    let is_harmed = candidate.objects().any(|id| messages.cluster.health(id) == Health::Harmed && !is_leftover_pod(messages.cluster, id));
    let resolution = |message: &Message<'_>| match message.standing {
        Standing::Resolved(Resolution::Isolated) => None,
        // Evicted pods are gone, but the pressure on their node may not be.
        Standing::Resolved(Resolution::Old | Resolution::Gone | Resolution::Healthy | Resolution::Unchosen) if is_harmed => None,
        Standing::Resolved(resolution) => Some(resolution),
        _ => None,
    };
    let all_resolved = candidate.messages.iter().filter_map(|at| messages.get(*at)).all(|message| resolution(message).is_some());
    resolution(lead).filter(|_| all_resolved)
}

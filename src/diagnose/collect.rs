//! The second stage: rules and messages → candidates. Candidates that are based only on resolved messages are dropped here.

mod from_messages;
mod last_error;
mod self_reported;

use crate::diagnose::candidate::Candidate;
use crate::diagnose::depth::Depth;
use crate::diagnose::finding::{Finding, Severity};
use crate::diagnose::read::standing::{Resolution, Standing, is_leftover_pod};
use crate::diagnose::read::{Message, Messages};
use crate::diagnose::rule::Rule;
use crate::diagnose::trace::{Decision, Trace};
use crate::diagnose::{DEPTHS, RULES};
use crate::model::cluster::Cluster;
use crate::model::health::Health;

/// The candidates of all rules, then one for each open message that has a meaning.
pub(super) fn collect(messages: &Messages<'_>, trace: &mut Trace) -> Vec<Candidate> {
    let mut candidates = Vec::new();
    let mut past = Vec::new();
    for (rule, depth) in RULES.iter().zip(DEPTHS) {
        for finding in rule.findings(messages.cluster) {
            let candidate = of_rule(messages, rule, *depth, finding);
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
        let mut effects = present.iter().filter(|it| it.is_alarm() && it.finding.rule == link.effect);
        effects.any(|effect| (link.because)(cluster, &cause.finding, &effect.finding).is_some())
    })
}

fn of_rule(messages: &Messages<'_>, rule: &'static Rule, depth: Depth, mut finding: Finding) -> Candidate {
    // A line in a bundle does not outweigh the state of the component that it is about.
    let is_healthy = finding.objects().all(|id| messages.cluster.health(id) == Health::Healthy);
    if is_healthy && lead(messages, &finding).is_some_and(Message::is_collected) {
        finding.severity = finding.severity.min(Severity::Warning);
    }
    Candidate { messages: messages.quoted_by(&finding), finding, depth, rule: Some(rule), reading: None }
}

/// The message that is a finding's strongest evidence, if that is one.
fn lead<'m, 'a>(messages: &'m Messages<'a>, finding: &Finding) -> Option<&'m Message<'a>> {
    let line = finding.evidence.iter().next()?.span;
    messages.get(*messages.on_line(line, finding).first()?)
}

/// Why a rule's alarm no longer applies. That requires its strongest evidence to be a message, and every quoted message to be resolved.
fn resolution(messages: &Messages<'_>, candidate: &Candidate) -> Option<Resolution> {
    let finding = &candidate.finding;
    if finding.objects().all(|id| is_leftover_pod(messages.cluster, id)) {
        return Some(Resolution::Gone);
    }
    if finding.severity == Severity::Info {
        return None;
    }
    let lead = lead(messages, finding)?;
    let is_harmed = finding.objects().any(|id| messages.cluster.health(id) == Health::Harmed && !is_leftover_pod(messages.cluster, id));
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

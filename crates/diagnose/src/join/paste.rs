//! A small paste is one question. A message that nothing else has claimed may be the reason for a fault beside it.

use porthole_model::identity::Basis;

use crate::families::reported::is_failed_check;
use crate::join::Edge;
use crate::join::faults::Fault;
use crate::prelude::*;
use crate::read::Message;
use crate::texts::join_paste as texts;

/// With more incidents, a text surveys a cluster and does not follow one fault.
pub(crate) const MAX_INCIDENTS: usize = 6;
/// The slots whose values identify what fails. A container's name is in too many messages.
const IDENTIFYING_SLOTS: [&str; 7] = ["volume", "claim", "path", "file", "port", "secret", "configmap"];
/// A shorter value appears in a message by chance.
const MIN_VALUE_LEN: usize = 3;

/// `roots` are the alarms without a cause. A message that would fit several of them explains none.
pub(super) fn edges(input: &Input<'_>, roots: &[&Fault<'_>]) -> Vec<Edge> {
    let is_chosen = |fault: &&Fault<'_>| fault.evidence.iter().all(|line| !input.provenance.is_collected(line.span));
    if roots.len() > MAX_INCIDENTS || !roots.iter().all(is_chosen) {
        return Vec::new();
    }
    let mut edges = Vec::new();
    for cause in roots.iter().filter(|cause| cause.reading.is_some() && cause.depth >= Depth::Failure) {
        let Some(message) = cause.lead(input).filter(|message| !is_failed_check(message) || !is_of_own_command(message)) else { continue };
        let effects = roots.iter().filter(|effect| effect.at != cause.at);
        let reasons: Vec<_> = effects.filter_map(|effect| Some((effect.at, because(input, cause, message, effect)?))).collect();
        if let Ok([(effect, because)]) = <[_; 1]>::try_from(reasons) {
            edges.push(Edge { cause: cause.at, effect, because, basis: Basis::Guessed });
        }
    }
    edges
}

/// Whether kubectl printed the error. An error that the user copied from elsewhere just follows the last output.
fn is_of_own_command(message: &Message<'_>) -> bool {
    !message.statement.text.starts_with("Error: ")
}

fn because(input: &Input<'_>, cause: &Fault<'_>, message: &Message<'_>, effect: &Fault<'_>) -> Option<Wording> {
    if is_just_before_outcome(input, message, effect) {
        return Some(say!(same_run));
    }
    if fits_bare_state(cause, message, effect) && !cause.is_vague() {
        return Some(say!(same_phase));
    }
    let is_later = effect.lead(input).is_some_and(|own| own.statement.span < message.statement.span);
    let value = shared_value(message, effect).filter(|_| is_later && cause.depth >= Depth::GenericCause && cause.id != effect.id)?;
    Some(say!(same_value, value))
}

/// Whether a command has printed the message, and then only that it failed.
fn is_just_before_outcome(input: &Input<'_>, message: &Message<'_>, effect: &Fault<'_>) -> bool {
    let Some(outcome) = effect.lead(input).filter(|_| effect.depth == Depth::Outcome) else { return false };
    let (error, end) = (message.statement.span, outcome.statement.span);
    error.source == end.source && end.line.checked_sub(error.last) == Some(1)
}

/// Whether a message names no object, and is about the step at which a pod is stuck without a message of its own.
fn fits_bare_state(cause: &Fault<'_>, message: &Message<'_>, effect: &Fault<'_>) -> bool {
    let is_bare = effect.subject.kind == Kind::Pod && effect.messages.is_empty() && effect.is_open();
    let is_unowned = message.statement.object.as_ref().is_none_or(ObjectRef::is_stand_in);
    let fits = |phase: &Phase| match phase {
        Phase::Schedule => cause.site().first() == Some(&Site::Scheduler),
        Phase::Mount => cause.site().contains(&Site::Storage),
        Phase::Sandbox => cause.site().contains(&Site::Network),
        Phase::Pull => cause.site().contains(&Site::Registry),
        Phase::Configure => cause.site().contains(&Site::Config),
        _ => false,
    };
    is_bare && is_unowned && effect.phases.iter().any(fits) && effect.phases.last() <= Some(&Phase::Configure)
}

/// A value that the message shares with an effect whose own message leaves several causes open.
fn shared_value<'a>(message: &Message<'_>, effect: &'a Fault<'_>) -> Option<&'a str> {
    let chain = effect.chain().filter(|chain| chain.inner.is_none() && !chain.outer.entry.is_certain())?;
    let text = message.statement.text;
    let is_inner = |character: char| character.is_alphanumeric() || character == '-';
    let is_named = |value: &str| {
        text.match_indices(value)
            .any(|(at, _)| !text.split_at(at).0.ends_with(is_inner) && !text.split_at(at + value.len()).1.starts_with(is_inner))
    };
    let values = chain.outer.slots.iter().filter(|(slot, _)| IDENTIFYING_SLOTS.contains(slot)).map(|(_, value)| value.as_str());
    values.into_iter().find(|value| value.len() >= MIN_VALUE_LEN && is_named(value))
}

//! The errors that are in no finding: those that nothing explains, and those that are resolved.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use porthole_base::order::SharedSort;
use porthole_base::strings::{template_of, truncate};
use porthole_catalogue::complaint::tells_of_failure;
use porthole_catalogue::entry::Harm;
use porthole_catalogue::schema::Speaker;
use porthole_model::statement::Carrier;

use crate::gate::is_of_collector;
use crate::judge::Ranked;
use crate::judge::all_clear::stalled_work;
use crate::read::Message;
use crate::read::Record;
use crate::read::innermost_error::headline;
use crate::read::standing::background::successes_beside;
use crate::read::standing::{Resolution, Standing};

const MAX_UNEXPLAINED: usize = 12;
/// Longer messages do not fit a line.
const MAX_MESSAGE_CHARS: usize = 160;

/// Errors that differ only in numbers and generated names.
pub(crate) struct ErrorGroup<'a> {
    /// The clearest of them.
    pub message: &'a Message<'a>,
    pub count: u64,
}

impl ErrorGroup<'_> {
    /// The decisive words of the error, short enough for one line.
    pub(crate) fn summary(&self) -> String {
        truncate(headline(self.message.statement.text).replace("\\\"", "\"").trim().trim_end_matches(':'), MAX_MESSAGE_CHARS)
    }
}

/// The open errors without a meaning that no finding quotes, the most serious first, each kind once.
pub(super) fn unexplained<'a>(ranked: &Ranked<'a, '_>) -> Vec<ErrorGroup<'a>> {
    let unknown = || unquoted(ranked).filter(|it| it.chain.is_none() && it.is_open() && !it.statement.text.trim().is_empty());
    // Every healthy program in a bundle logs some error now and then.
    let is_ordinary = |it: &Message<'_>| {
        it.standing == Standing::Recurring && it.statement.carrier == Carrier::Log && (it.is_collected() || is_background(ranked, it))
    };
    let mut groups =
        by_template(unknown().filter(|it| it.statement.is_loud() && !is_ordinary(it) && !it.statement.text.eq_ignore_ascii_case("false")));
    groups.extend(continuing(ranked).map(|message| (message, message.statement.count)));
    // Without any other error, use a sentence in which the author reports a problem.
    if groups.is_empty() && !ranked.candidates.iter().any(|it| it.is_alarm()) {
        groups.extend(unknown().filter(|it| it.speaker == Some(Speaker::Person)).last().map(|it| (it, 1)));
    }
    groups.order_by_key(|(Message { statement: it, .. }, count)| {
        (Reverse(it.level), it.carrier, !tells_of_failure(it.text), Reverse(*count), it.span)
    });
    groups.into_iter().take(MAX_UNEXPLAINED).map(|(message, count)| ErrorGroup { message, count }).collect()
}

/// The errors that ready applications keep logging, if there is no incident and no stalled work.
pub(super) fn continuing<'a>(ranked: &Ranked<'a, '_>) -> impl Iterator<Item = &'a Message<'a>> + use<'a> {
    let dismissed: BTreeSet<usize> = ranked.dismissed.iter().flat_map(|(candidate, _)| &candidate.messages).copied().collect();
    let messages = if ranked.has_incidents || stalled_work(ranked).is_some() { &[] } else { ranked.input.messages.as_slice() };
    let input = ranked.input;
    let matters = move |message: &Message<'_>| {
        !message.statement.object.as_ref().is_some_and(|id| is_of_collector(input, id)) && successes_beside(input, message).is_none()
    };
    messages
        .iter()
        .enumerate()
        .filter(move |(at, message)| message.continues && !dismissed.contains(at) && matters(message))
        .map(|(_, message)| message)
}

fn is_background(ranked: &Ranked<'_, '_>, message: &Message<'_>) -> bool {
    !ranked.has_incidents && message.continues && successes_beside(ranked.input, message).is_some()
}

/// The resolved errors, the most frequent first, each kind once.
pub(super) fn history<'a>(ranked: &Ranked<'a, '_>) -> Vec<ErrorGroup<'a>> {
    let is_error =
        |it: &Message<'_>| it.chain.as_ref().map_or(it.statement.is_loud(), |chain| matches!(chain.harm(), Harm::Critical | Harm::Warning));
    let mut groups = by_template(
        unquoted(ranked)
            .filter(|it| !matches!(it.record, Record::Log(fact) if fact.replaces_log()))
            .filter(|it| !it.is_open() && !it.continues && it.standing != Standing::Resolved(Resolution::Background) && is_error(it)),
    );
    groups.order_by_key(|(it, count)| (Reverse(*count), it.statement.text));
    groups.into_iter().map(|(message, count)| ErrorGroup { message, count }).collect()
}

fn unquoted<'a>(ranked: &Ranked<'a, '_>) -> impl Iterator<Item = &'a Message<'a>> + use<'a> {
    let candidates = ranked.candidates.iter().chain(ranked.dismissed.iter().map(|(it, _)| it));
    let quoted: BTreeSet<usize> = candidates.flat_map(|it| &it.messages).copied().collect();
    ranked.input.messages.iter().enumerate().filter(move |(at, _)| !quoted.contains(at)).map(|(_, message)| message)
}

/// The clearest of the messages that differ only in numbers and generated names, with the count of all.
fn by_template<'a>(messages: impl Iterator<Item = &'a Message<'a>>) -> Vec<(&'a Message<'a>, u64)> {
    let clarity = |it: &Message<'_>| (it.statement.level, it.statement.count, it.statement.span);
    let mut groups = BTreeMap::new();
    for message in messages {
        let (best, count): &mut (_, u64) =
            groups.entry((message.statement.reason, template_of(message.statement.text))).or_insert((message, 0));
        *count = count.saturating_add(message.statement.count);
        if clarity(message) > clarity(best) {
            *best = message;
        }
    }
    groups.into_values().collect()
}

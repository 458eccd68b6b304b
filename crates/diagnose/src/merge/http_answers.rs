//! The status line of an HTTP response only says that the request failed. The headers or the body can show which server responded, and why.

use std::collections::{BTreeMap, BTreeSet};

use porthole_catalogue::entry::Harm;
use porthole_catalogue::schema::Site;

use crate::candidate::Candidate;
use crate::candidate::depth::Depth;
use crate::merge::duplicates::{Objects, absorb};
use crate::read::{Input, Message};

/// The headers and the relevant part of the body are within this many lines of the status line.
const MAX_ANSWER_LINES: u32 = 40;

/// Merges each status line into the specific cause in the same response, which is then at least as severe.
pub(super) fn yield_to_bodies(input: &Input<'_>, mut candidates: Vec<Candidate>) -> Vec<Candidate> {
    let is_specific = |it: &Candidate| {
        ((it.depth == Depth::Cause && !it.is_vague()) || it.site().contains(&Site::Entry))
            && it.chain().is_some_and(|chain| chain.harm() != Harm::None)
    };
    let by_message = |specific: bool| -> BTreeMap<usize, usize> {
        let chosen = candidates.iter().enumerate().filter(|(_, it)| is_specific(it) == specific);
        chosen.filter_map(|(at, it)| Some((it.reading.as_ref()?.message, at))).collect()
    };
    let (causes, others) = (by_message(true), by_message(false));
    let mut merged = BTreeSet::new();
    for (message, at) in others {
        let Some(body) = rest_of_answer(input, message).find_map(|it| causes.get(&it)) else { continue };
        let Some(status) = candidates.get(at).cloned() else { continue };
        let Some(body) = candidates.get_mut(*body) else { continue };
        absorb(body, &status, &mut Objects::new());
        body.severity = body.severity.max(status.severity);
        merged.insert(at);
    }
    candidates.into_iter().enumerate().filter(|(at, _)| !merged.contains(at)).map(|(_, it)| it).collect()
}

/// The indices of the messages that follow a status line, or the title of an error page, in its response; none after any other message.
fn rest_of_answer(input: &Input<'_>, at: usize) -> std::ops::Range<usize> {
    let Some(status) = input.message(at).filter(|it| is_status_line(it.statement.text) || it.statement.text.contains("<title>")) else {
        return 0..0;
    };
    let run = |it: &Message<'_>| (it.statement.span.source, it.origin.map(|origin| origin.command_line));
    let last_line = status.statement.span.line.saturating_add(MAX_ANSWER_LINES);
    let later = input.messages.iter().skip(at + 1);
    let count =
        later.take_while(|it| run(it) == run(status) && it.statement.span.line <= last_line && !is_status_line(it.statement.text)).count();
    at + 1..at + 1 + count
}

/// `HTTP/1.1 404 Not Found`, also as `curl -v` and wget print it.
fn is_status_line(text: &str) -> bool {
    let text = text.trim_start_matches(['<', ' ']);
    text.starts_with("HTTP/") || text.starts_with("HTTP request sent, awaiting response")
}

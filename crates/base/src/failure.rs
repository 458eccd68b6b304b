//! The phrases that report a failure, for messages that have no level and no entry. This is the only table of them.

use std::ops::Range;

use self::Strength::{Action, Clue, Informal, Reason, Vague, Wait, Weak};

/// How surely a phrase reports a failure, the weakest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Strength {
    /// Marks the clause that matters in a line that is already known to be an error.
    Clue,
    /// People describe trouble with it.
    Informal,
    /// It is as common in names and settings as in errors.
    Vague,
    /// The program waits or retries, which an idle one does too.
    Wait,
    /// Something went wrong, but the phrase does not say what.
    Weak,
    /// It says why something failed, and is worth highlighting.
    Reason,
    /// It introduces the action that failed.
    Action,
}

/// In lower case, the strongest first.
const PHRASES: &[(Strength, &[&str])] = &[
    (Action, &["failed to ", "unable to ", "could not ", "couldn't ", "cannot ", "can't "]),
    (Reason, &["is not ", "not found", "no such ", "timed out", "refused", "denied", "forbidden", "unauthorized"]),
    (Reason, &["insufficient ", "exceeded", "expired", "didn't ", "had untolerated ", "no route to host", "stopped posting"]),
    (Reason, &["no leader", "lost leader", "does not exist", "mismatch", "too many ", "no space left", "already allocated"]),
    (Reason, &["loop (", "low on resource"]),
    (Weak, &["timeout", "invalid ", "unknown ", "missing ", "not ready", "failed", "not allowed", "unexpected "]),
    (Weak, &["unsupported ", "does not support", "error response", "runtime error", "exit status ", "corrupt"]),
    (Weak, &["crashed", "terminated", "conflict", "still updating", "likely due to"]),
    (Wait, &["waiting for ", "retrying", "time out"]),
    (Vague, &["error", "exception", "panic", "fail", "unavailable", "unreachable", "broken", "失败", "错误", "异常"]),
    (Informal, &["crash", "stuck", " hang", " down", "doesn't", "does not", "won't", "restart", "报错"]),
    (Informal, &["无法", "不能", "不通", "不了", "不可用", "起不来", "卡", "超时"]),
    (Informal, &["拒绝", "故障", "重启"]),
    (Clue, &["already ", "backoff", "\"err", "err=", "exceed", "expected", "fatal", "immutable", "invalid", "killed"]),
    (Clue, &["missing", "\"msg\"", "msg=", "must ", "n't ", "no space", "no route", "not ", "required", "too "]),
    (Clue, &["unable", "unknown", "unsupported", "untolerated", "violat"]),
];

/// The first place of each phrase with at least this strength, the strongest first.
pub fn phrases_in(text: &str, weakest: Strength) -> impl Iterator<Item = (Strength, Range<usize>)> {
    let lower = text.to_ascii_lowercase();
    let rows = PHRASES.iter().take_while(move |(strength, _)| *strength >= weakest);
    let phrases = rows.flat_map(|(strength, phrases)| phrases.iter().map(move |phrase| (*strength, *phrase)));
    phrases.filter_map(move |(strength, phrase)| Some((strength, place_of(phrase, &lower)?)))
}

pub fn has_phrase(text: &str, weakest: Strength) -> bool {
    phrases_in(text, weakest).next().is_some()
}

/// Whether a message begins with an action that failed. Such a line is an error even without a level.
pub fn begins_with_failure(message: &str) -> bool {
    let mut actions = PHRASES.iter().take_while(|(strength, _)| *strength == Action).flat_map(|(_, phrases)| *phrases);
    actions.any(|phrase| message.get(..phrase.len()).is_some_and(|start| start.eq_ignore_ascii_case(phrase)))
}

/// Whether a message without a level may be an error. If it fills the end of a log, there is no all-clear, but no incident either.
pub fn may_be_error(message: &str) -> bool {
    // In `error-pages` and `/errors`, the phrase is part of a name.
    let is_in_name = |at: usize| matches!(message.as_bytes().get(at), Some(b'-' | b'_' | b'/'));
    phrases_in(message, Vague)
        .any(|(strength, place)| strength != Wait && !is_in_name(place.start.wrapping_sub(1)) && !is_in_name(place.end))
}

fn place_of(phrase: &str, text: &str) -> Option<Range<usize>> {
    // `contains` is much quicker than a search for the place, and nearly every phrase is absent.
    if !text.contains(phrase) {
        return None;
    }
    text.match_indices(phrase).map(|(at, _)| at..at + phrase.len()).find(|place| !is_denied(text, place))
}

/// Whether a phrase reports that nothing failed, or names a setting: `0 failed`, `no errors`, `error=nil`, `timeout=30s`.
fn is_denied(text: &str, place: &Range<usize>) -> bool {
    let (before, word) = text.split_at(place.start);
    let after = word.trim_start_matches(|c: char| c.is_ascii_alphabetic() || c == '"');
    let value = after.strip_prefix(['=', ':']).and_then(|rest| rest.trim_start().split([' ', ',', '}']).next());
    let is_counted = matches!(before.rsplit(' ').nth(1), Some("0" | "no" | "without")) && !after.starts_with(" to ") && value.is_none();
    is_counted || matches!(value, Some("0" | "nil" | "<nil>" | "null" | "none" | "false" | "\"\"")) || word.starts_with("timeout=")
}

//! The columns and status fields that hold a state or an error, recognised by their names.

use porthole_base::span::Seen;

use crate::cluster::Other;
use crate::fields::is_known;
use crate::status::conditions::{is_summary, judged};
use crate::status::words::{has_failure, has_problem, is_in, split, state_of};
use crate::status::{Sign, State, Weight};

/// The last words of their names.
const STATES: &str = "compliant health phase result robustness state status";
const MESSAGES: &str = "cause description detail details err error errors info message messages msg reason trace";
/// Words in the path of something other than the current state.
const HISTORY: &str = "desired events history measurements previous spec target timestamps transitions";
/// Words in the path of a result that stays after the object has recovered.
const LAST_RUN: &str = "analysis backup last latest operation run";
/// Words in the name of a state that is about the whole object.
const OVERALL: &str = "cluster current overall printable";
/// A longer value is a message, whose words may be names.
const MAX_STATE_WORDS: usize = 8;

type Field<'a> = (&'a str, &'a Seen<String>);

pub(super) fn is_history(path: &str) -> bool {
    split(path).any(|word| is_in(HISTORY, word))
}

/// The path of the map that has a field, and its key. A list of texts counts as one field.
fn parent_and_key(path: &str) -> (&str, &str) {
    let path = path.trim_end_matches(|c: char| c.is_ascii_digit()).trim_end_matches('.');
    path.rsplit_once('.').unwrap_or(("", path))
}

fn ends_in(list: &str, path: &str) -> bool {
    split(parent_and_key(path).1).last().is_some_and(|word| is_in(list, word))
}

pub(super) fn signs(object: &Other) -> Vec<Sign<'_>> {
    let is_read = |path: &str| {
        path.starts_with("status.") && !path.contains("onditions.")
            || !path.contains(char::is_lowercase)
            || path == "Status" && !object.id.kind.is_custom()
    };
    let fields: Vec<Field<'_>> =
        object.fields.iter().map(|(path, seen)| (path.as_str(), seen)).filter(|(path, seen)| is_read(path) && is_known(seen)).collect();
    // Beside a column such as READY, STATUS is its reason.
    let has_check = fields.iter().any(|(path, seen)| is_summary(path) && is_in("True False Unknown", &seen.value));
    let messages: Vec<Field<'_>> = fields
        .iter()
        .copied()
        .filter(|(path, _)| (ends_in(MESSAGES, path) || is_in("PHASE STATE STATUS", path)) && !is_history(path))
        .filter(|(_, seen)| !is_success(&seen.value))
        .collect();
    let mut signs = Vec::new();
    for (path, seen) in fields.into_iter().filter(|(path, seen)| !(has_check && *path == "STATUS" && seen.value.contains(' '))) {
        let Some(mut sign) = sign(path, seen).filter(|_| !is_history(path)) else { continue };
        if sign.state != State::Good
            && let Some(message) = message_for(path, &messages).filter(|message| message.value.len() > sign.text.len())
        {
            (sign.text, sign.span) = (&message.value, message.span);
        }
        signs.push(Sign { reason: object.field_text(&["REASON"]), ..sign });
    }
    signs
}

/// `Ready` and `Cluster created successfully` are about another field than the bad one beside them.
fn is_success(message: &str) -> bool {
    state_of(message) == State::Good && (!message.contains(' ') || message.contains("success"))
}

fn sign<'a>(path: &'a str, seen: &'a Seen<String>) -> Option<Sign<'a>> {
    let (parent, key) = parent_and_key(path);
    let (value, is_top) = (seen.value.as_str(), matches!(parent, "" | "status"));
    let sign = Sign::new(path, value, seen.span);
    if is_top && is_in("True False Unknown", value) && (is_summary(key) || is_in("degraded failed updated", key)) {
        return judged(Sign { field: key, ..sign }).map(|judged| Sign { field: path, ..judged });
    }
    if is_top && is_summary(key) && has_failure(value) {
        return Some(Sign { state: State::Bad, weight: Weight::Whole, ..sign });
    }
    if is_summary(key) && value.eq_ignore_ascii_case("false") {
        return Some(Sign { state: State::Bad, weight: Weight::Remark, ..sign });
    }
    if !value.contains(char::is_alphabetic) || value == "true" {
        // A flag or a count such as `failedNodes` can be about the past.
        let is_set = value == "true" || value.parse::<u32>().is_ok_and(|count| count > 0);
        return (is_set && has_problem(key)).then_some(Sign { state: State::Bad, weight: Weight::Remark, ..sign });
    }
    if !ends_in(STATES, path) {
        let is_message = value.contains(' ') && ends_in(MESSAGES, path);
        let is_error = split(path).any(|word| is_in("err error errors failure", word));
        let weight = if is_error { Weight::Detail } else { Weight::Remark };
        return (is_message && (is_error || is_top && has_failure(value))).then_some(Sign { state: State::Bad, weight, ..sign });
    }
    let state = match state_of(value) {
        // A difference from the source is no fault by itself, and neither is a comparison that has no result yet.
        _ if value.ends_with("OutOfSync") || (value == "Unknown" && split(path).any(|word| is_in("sync", word))) => {
            return Some(Sign { state: State::Bad, weight: Weight::Remark, ..sign });
        }
        State::Bad => State::Bad,
        // In `ScaledDown` the word means something else.
        _ if value.eq_ignore_ascii_case("down") => State::Bad,
        _ if split(value).count() > MAX_STATE_WORDS => State::Unknown,
        state => state,
    };
    let is_listed = parent.split('.').any(|step| step.parse::<usize>().is_ok());
    let is_health = !is_listed && split(path).any(|word| is_in("health", word));
    let has_failed_part = has_failure(value) && !split(path).any(|word| is_in(LAST_RUN, word));
    let is_whole = is_health || has_failed_part || is_top && split(key).all(|word| is_in(STATES, word) || is_in(OVERALL, word));
    let weight = if is_whole { Weight::Whole } else { Weight::Detail };
    // One good part does not show that the object works.
    (is_whole || is_top || state == State::Bad).then_some(Sign { state, weight, ..sign })
}

/// The longest message beside a field, or else below its map.
fn message_for<'a>(path: &str, messages: &[Field<'a>]) -> Option<&'a Seen<String>> {
    let parent = parent_and_key(path).0;
    let is_beside = |other: &str| parent_and_key(other).0 == parent;
    let is_below = |other: &str| parent != "status" && other.strip_prefix(parent).is_some_and(|rest| rest.starts_with('.'));
    let near = messages.iter().filter(|(other, _)| is_beside(other) || is_below(other));
    near.max_by_key(|(other, seen)| (is_beside(other), seen.value.len())).map(|(_, seen)| *seen)
}

//! The conditions of an object, at any depth. Any controller can invent one, so False proves nothing unless the name states something good.

use std::collections::BTreeSet;

use porthole_base::order::SharedSort;
use porthole_base::time::Stamp;
use porthole_catalogue::complaint::tells_of_failure;
use porthole_catalogue::entry::Harm;
use porthole_catalogue::{Circumstances, find};

use crate::cluster::Other;
use crate::status::words::{has_failure, has_problem, is_advice, is_in, polarity, split, state_of};
use crate::status::{Sign, State, Weight, fields};

/// Conditions, columns and fields that say whether the object works as a whole.
const SUMMARIES: &str = "Accepted Admitted Available Established Healthy NotReady Pass Programmed Ready ReadyToUse Reconciled ResolvedRefs Succeeded Success Synced Valid";
/// Good conditions that are False in the normal course of things.
const OPTIONAL: &str = "Active Complete Completed Initialized SuccessCriteriaMet Updated";

/// Whether a condition is about the whole object.
pub fn is_summary(name: &str) -> bool {
    is_in(SUMMARIES, name)
}

/// The current conditions, without a judgement. One that repeats or has an older generation than its neighbours is history.
pub(crate) fn current(object: &Other) -> Vec<Sign<'_>> {
    let mut listed = Vec::new();
    for (path, kind) in object
        .fields
        .iter()
        .filter(|(path, _)| path.starts_with("status.") && path.contains("onditions.") || path.starts_with("conditions."))
    {
        let Some(item) = path.strip_suffix(".type").filter(|item| !fields::is_history(item)) else { continue };
        let field = |key: &str| object.fields.get(&[item, ".", key].concat()).filter(|seen| !seen.value.is_empty());
        let text = |key: &str| field(key).map(|seen| seen.value.as_str());
        // Some controllers list only the conditions that hold.
        let status = text("status").unwrap_or("True");
        let sign = Sign {
            reason: text("reason").unwrap_or_default(),
            text: text("message").or(text("reason")).unwrap_or(status),
            since: text("lastTransitionTime").and_then(Stamp::parse),
            ..Sign::new(&kind.value, status, field("message").or(field("status")).unwrap_or(kind).span)
        };
        let (list, place) = item.rsplit_once('.').unwrap_or_default();
        listed.push((list, place.parse::<usize>().ok(), text("observedGeneration").and_then(|number| number.parse::<i64>().ok()), sign));
    }
    listed.order_by_key(|(list, place, _, sign)| (*list, sign.since, *place));
    let mut all = described(object);
    for list in listed.chunk_by(|one, next| one.0 == next.0) {
        let newest = list.iter().filter_map(|(_, _, generation, _)| *generation).max();
        // An object can have several errors of one type at once.
        let mut stages = BTreeSet::new();
        let is_log = list.iter().any(|(.., sign)| !stages.insert(sign.field) && polarity(sign.field) != State::Bad);
        let kept = list.iter().skip(if is_log { list.len() - 1 } else { 0 });
        all.extend(
            kept.filter(|(_, _, generation, sign)| generation.is_none() || *generation == newest || is_summary(sign.field))
                .map(|(.., sign)| *sign),
        );
    }
    all
}

/// The table of conditions in the description of a built-in kind.
fn described(object: &Other) -> Vec<Sign<'_>> {
    let mut all = Vec::new();
    for (name, row) in object.below("Conditions").filter(|(name, _)| name.strip_suffix(".message").is_none()) {
        let Some(condition) = object.condition(name) else { continue };
        let text = [condition.message, condition.reason].into_iter().find(|text| !text.is_empty()).unwrap_or(condition.status);
        all.push(Sign { reason: condition.reason, text, ..Sign::new(name, condition.status, row.span) });
    }
    all
}

pub(super) fn signs(object: &Other) -> impl Iterator<Item = Sign<'_>> {
    current(object).into_iter().filter_map(judged)
}

/// `None` for a condition that says nothing about the state.
pub(super) fn judged(sign: Sign<'_>) -> Option<Sign<'_>> {
    let (name, reason) = (sign.field, sign.reason);
    let holds = sign.value.to_ascii_lowercase().parse::<bool>().ok();
    let own = if is_summary(name) { Weight::Whole } else { Weight::Detail };
    let harm = if sign.names_failure() { Weight::Whole } else { own };
    let (state, weight) = match (if is_in("ReadyToUse", name) { State::Good } else { polarity(name) }, holds) {
        (State::Good | State::Unknown, Some(true)) if has_failure(reason) => (State::Bad, Weight::Remark),
        (State::Unknown, Some(true)) if describes_problem(&sign) => (State::Bad, Weight::Remark),
        (State::Good, Some(true)) => (State::Good, own),
        // Source: openshift/library-go, pkg/operator/v1helpers.
        _ if reason == "AsExpected" => return None,
        (State::Bad, Some(true)) if is_advice(name) => (State::Bad, Weight::Remark),
        (State::Bad, Some(true)) => (State::Bad, harm),
        (State::Bad, Some(false)) => return None,
        (State::Bad, None) => (State::Unknown, Weight::Detail),
        (State::Good, Some(false)) if state_of(reason) == State::Idle => (State::Idle, own),
        (State::Good, Some(false)) if is_under_way(&sign) => (State::Progressing, own),
        (State::Good, Some(false)) if is_in(OPTIONAL, name) && !has_failure(reason) => (State::Unknown, Weight::Detail),
        (State::Good, Some(false)) if harm == Weight::Detail && !is_of_readiness(name) && !describes_problem(&sign) => {
            (State::Bad, Weight::Remark)
        }
        (State::Good, Some(false)) => (State::Bad, harm),
        (State::Good, None) if sign.names_failure() => (State::Bad, own),
        (State::Good, None) => (if sign.value == "Unknown" { State::Progressing } else { State::Unknown }, own),
        (State::Idle, Some(true)) if state_of(name) == State::Idle && !name.contains("Disabled") => (State::Idle, Weight::Whole),
        (State::Progressing, Some(false)) if has_failure(reason) => (State::Bad, Weight::Whole),
        (State::Progressing, Some(true)) => (State::Progressing, Weight::Detail),
        (State::Unknown, Some(false)) if name != "Upgradeable" && describes_problem(&sign) => (State::Bad, Weight::Detail),
        (State::Unknown, Some(false)) => (State::Unknown, Weight::Detail),
        _ => return None,
    };
    Some(Sign { state, weight, ..sign })
}

/// Whether the name of a condition that does not hold says that this is bad, or its reason or message names a problem.
pub(crate) fn is_problem(sign: &Sign<'_>) -> bool {
    matches!(polarity(sign.field), State::Good | State::Bad) || sign.names_failure() || describes_problem(sign)
}

/// Without a time, nothing could show that it has lasted too long.
fn is_under_way(sign: &Sign<'_>) -> bool {
    sign.since.is_some() && state_of(sign.reason) == State::Progressing && !has_failure(sign.text) && !describes_problem(sign)
}

/// Whether a condition says that one part works, such as `DatabaseReady`.
fn is_of_readiness(name: &str) -> bool {
    split(name).any(is_summary)
}

/// `NotThrottled` and "no errors found" only repeat that the condition does not hold.
fn describes_problem(sign: &Sign<'_>) -> bool {
    let is_denial = sign.reason.starts_with("No") && !sign.reason.starts_with("Node") || sign.reason.ends_with(sign.field);
    has_problem(sign.reason) || (!is_denial && (tells_of_failure(sign.text) || has_failure(sign.text))) || is_known_fault(sign.text)
}

pub(crate) fn is_known_fault(message: &str) -> bool {
    find(message, Circumstances::default()).is_some_and(|meaning| matches!(meaning.entry.harm, Harm::Critical | Harm::Warning))
}

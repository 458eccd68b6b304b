//! The seventh stage: what the input shows apart from its incidents. It decides whether "No fault found" can be said.

pub(super) mod all_clear;
pub(super) mod errors;
mod unproved;
mod waits;

use porthole_catalogue::schema::Speaker;

use crate::judge::all_clear::Doubt;
use crate::judge::errors::ErrorGroup;
use crate::merge::{is_possible_fault, shows_objects};
use crate::prelude::*;
use crate::read::standing::Standing;
use crate::recovery::outdated::Outdated;
use crate::result::diagnosis::Limit;
use crate::result::dismissal::Dismissal;

/// The results of the stages up to `rank`.
pub(super) struct Ranked<'a, 'c> {
    pub input: &'a Input<'a>,
    pub candidates: &'c [Candidate],
    pub dismissed: &'c [(Candidate, Dismissal)],
    pub has_incidents: bool,
    pub outdated: &'c Outdated,
}

pub(super) struct Judgement<'a> {
    /// The open errors that nothing explains, the most serious first.
    pub unexplained: Vec<ErrorGroup<'a>>,
    /// The resolved errors, the most frequent first.
    pub history: Vec<ErrorGroup<'a>>,
    /// Why the absence of findings proves nothing, if so.
    pub limit: Option<Limit>,
    pub doubt: Option<Doubt>,
    /// The objects whose state is not understood, and the command that shows the first.
    pub not_understood: Option<(Wording, Suggestion)>,
    /// Whether there are signs of a problem that no incident covers.
    pub is_troubled: bool,
}

pub(super) fn judge<'a>(ranked: &Ranked<'a, '_>) -> Judgement<'a> {
    let Ranked { input, candidates, has_incidents, .. } = *ranked;
    let unconfirmed = if has_incidents { Vec::new() } else { all_clear::unconfirmed(input).collect() };
    let (limit, doubt) = all_clear::limit(ranked, &unconfirmed);
    let reports_trouble = input.messages.iter().any(|it| it.speaker == Some(Speaker::Person) && it.is_open());
    Judgement {
        unexplained: errors::unexplained(ranked),
        history: errors::history(ranked),
        limit,
        doubt,
        not_understood: all_clear::not_understood(&unconfirmed),
        is_troubled: reports_trouble
            || starts_with_wait(input, candidates)
            || !shows_objects(input) && candidates.iter().any(is_possible_fault),
    }
}

/// Whether the first finding is a note that an object reports a wait in its own state. That note is the answer, not "No fault found".
fn starts_with_wait(input: &Input<'_>, candidates: &[Candidate]) -> bool {
    let first = candidates.iter().find(|it| !it.is_posture());
    let wait = first.filter(|it| !it.is_alarm() && it.depth == Depth::State && is_possible_fault(it));
    let message = wait.and_then(|it| input.message(it.reading.as_ref()?.message));
    message.is_some_and(|it| it.statement.state.is_some() && it.standing == Standing::Current && !it.is_collected())
}

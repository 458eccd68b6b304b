//! The one decision whether a fault is over. The verdict, the receipts, the drills and `diff` all get it from here.

use porthole_base::kind::Kind;
use porthole_base::span::Span;
use porthole_model::object_ref::ObjectRef;

use crate::recovery::failure::{Failure, Needs};
use crate::recovery::gate::objection;
use crate::recovery::outcome::Outcome;
use crate::recovery::proof::{NewerOutputs, TestResult};
use crate::result::answer::State;
use crate::result::finding::Finding;

pub(super) type Tested<'a> = (Failure<'a>, TestResult);

impl State {
    /// `None` if the fault is open.
    pub(super) const fn after(outcome: Outcome) -> Option<Self> {
        match outcome {
            Outcome::Unconfirmed => Some(Self::Unconfirmed),
            Outcome::Gone => Some(Self::Gone),
            Outcome::Resolved => Some(Self::Resolved),
            _ => None,
        }
    }
}

/// What a transcript shows beside the tests of the cause.
#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts about the outputs")]
pub(super) struct Signs {
    /// A healthy object was only printed again, which does not show that its setting is now right.
    pub has_weak_proof: bool,
    pub are_requests_served: bool,
    pub is_seen_again: bool,
    pub was_only_restarted: bool,
    pub was_changed: bool,
}

/// The first case that applies.
pub(super) fn decide(cause: &[Tested<'_>], signs: &Signs) -> Outcome {
    let is_gone = |(_, outcome): &Tested<'_>| matches!(outcome, TestResult::Gone(_));
    let has_vanished = cause.iter().any(is_gone) && cause.iter().all(|tested| is_gone(tested) || tested.1.works());
    let cases = [
        (Outcome::Unchanged, result(cause) == Some(false)),
        (Outcome::Resolved, result(cause) == Some(true) && !signs.has_weak_proof),
        (Outcome::Resolved, signs.are_requests_served && (cause.is_empty() || has_vanished)),
        (Outcome::Gone, has_vanished),
        (Outcome::NotShown, signs.was_only_restarted || cause.is_empty()),
        (Outcome::Unchanged, signs.is_seen_again),
        (Outcome::Unconfirmed, signs.was_changed),
    ];
    cases.into_iter().find(|(_, applies)| *applies).map_or(Outcome::NotShown, |(case, _)| case)
}

/// For a finding that a separate, newer text does not have. `None` if no output could show its end.
pub fn decide_alone(finding: &Finding, later: &NewerOutputs<'_>) -> Option<Outcome> {
    let cause = test(Needs::new(later.then, std::iter::once(finding), usize::MAX).cause, later);
    (!cause.is_empty()).then(|| decide(&cause, &Signs::default()))
}

/// The line that shows that a run's failure had ended before the first output.
pub(crate) fn end_of_run(run: &ObjectRef, within: &NewerOutputs<'_>) -> Option<Span> {
    if run.kind != Kind::Job && !run.kind.is_custom() {
        return None;
    }
    let cause = test(vec![Failure::Run(run.clone())], within);
    match (decide(&cause, &Signs::default()), &cause[..]) {
        (Outcome::Resolved, [(_, TestResult::Works(line, _))]) => Some(*line),
        _ => None,
    }
}

/// Every proof passes through the gate here.
pub(super) fn test<'a>(failures: Vec<Failure<'a>>, later: &NewerOutputs<'_>) -> Vec<Tested<'a>> {
    let mut tested = Vec::new();
    for failure in failures {
        let result = failure.test(later);
        let objection = if result.works() { objection(&failure, later) } else { None };
        tested.push((failure, objection.map_or(result, TestResult::Unproved)));
    }
    tested
}

/// `Some(false)` if any fails again, and `Some(true)` if all work.
pub(super) fn result(tests: &[Tested<'_>]) -> Option<bool> {
    if tests.iter().any(|(_, outcome)| matches!(outcome, TestResult::Fails)) {
        return Some(false);
    }
    (!tests.is_empty() && tests.iter().all(|(_, outcome)| outcome.works())).then_some(true)
}

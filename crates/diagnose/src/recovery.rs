//! An incident is over when what failed works again.
//!
//! The model keeps a few earlier states of a transcript. Each is diagnosed in turn, and the incidents that were found so far are tested
//! against the outputs that followed them. The verdict, the page's message after a paste, `diff` and the drills all use that `Outcome`.
//!
//! | Module | Has |
//! |---|---|
//! | `failure` | For each kind of failure, the command that checks the repair and the test that reads its output, so that the two agree |
//! | `review` | The other signs in a transcript, such as a restart or a changed object |
//! | `decision` | The one function that turns tests and signs into an `Outcome` |
//! | `gate` | The conditions that every proof must meet: the same place, the same test and no relapse |
//! | `outdated` | What only the outputs before a repair show. It is set aside after the stage `gate` |

pub(super) mod changed;
pub(super) mod check;
pub mod decision;
pub(crate) mod failure;
pub mod follow_up;
mod gate;
pub mod matcher;
pub mod outcome;
pub(super) mod outdated;
pub mod proof;
mod restart;
pub(super) mod review;
mod same_test;
pub(super) mod story;

use std::rc::Rc;

use porthole_base::span::Span;
use porthole_model::history::EarlierState;

use crate::result::diagnosis::Diagnosis;
use crate::result::finding::Finding;
use crate::result::incident::Incident;

/// The id of the notes about incidents that are no longer open.
pub(crate) const NOTE_ID: &str = "fault-over";

/// An incident of an earlier state.
#[derive(Clone)]
pub(super) struct EarlierIncident<'a> {
    pub state: &'a EarlierState,
    pub diagnosis: Rc<Diagnosis>,
    pub incident: Incident,
}

impl EarlierIncident<'_> {
    pub(super) fn first_line(&self) -> Option<Span> {
        Some(self.members().next()?.evidence.iter().next()?.span)
    }

    /// Its findings, the root first.
    fn members(&self) -> impl Iterator<Item = &Finding> {
        self.incident.findings().filter_map(|at| self.diagnosis.findings.get(at))
    }
}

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

use porthole_base::i18n::Phrase;
use porthole_base::span::Span;
use porthole_model::history::EarlierState;
use porthole_model::object_ref::ObjectRef;
use serde::{Deserialize, Serialize};

use crate::result::diagnosis::Diagnosis;
use crate::result::finding::Finding;
use crate::result::incident::Incident;
use crate::views::moments::KeyMoment;

/// The id of the notes about incidents that are no longer open.
pub(crate) const NOTE_ID: &str = "fault-over";

/// What became of an incident that is no longer open.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum State {
    /// Its objects may have been changed and look well, but the proof is missing.
    Unconfirmed,
    /// Its object has vanished.
    Gone,
    Resolved,
}

impl State {
    /// Its name in the JSON report.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Unconfirmed => "unconfirmed",
            Self::Gone => "gone",
            Self::Resolved => "resolved",
        }
    }
}

/// The story of such an incident. Its note has the quoted lines, and the checks that are still needed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PastIncident {
    pub state: State,
    /// The rule of its root.
    pub rule: String,
    pub headline: Phrase,
    /// The cause, the change, the impact and the times.
    pub happened: Vec<Phrase>,
    pub moments: Vec<KeyMoment>,
    /// What shows that it is over. Each has one line in the note's evidence, before those of the cause.
    pub proofs: Vec<Phrase>,
    /// Whether requests had failed, and later ones succeed.
    pub requests_succeed: bool,
    /// For how many seconds it had lasted at least, if the text dates its first sign.
    pub lasted_secs: Option<i64>,
    /// What the text does not show yet.
    pub missing: Vec<Phrase>,
    /// The headline that the rest of the text would have without it, if that is no all-clear.
    pub remark: Option<Phrase>,
    /// The titles of the effects that no newer output covers.
    pub not_checked: Vec<Phrase>,
    /// The rule and subject of each of its findings, with whether that is proved to be over.
    pub(crate) members: Vec<(String, ObjectRef, bool)>,
}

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

impl Diagnosis {
    /// The incidents that are no longer open, each with its note. Those that still need a check come first.
    #[doc(hidden)]
    pub fn past_incidents(&self) -> impl Iterator<Item = (&Finding, &PastIncident)> {
        self.findings.iter().filter_map(|note| Some((note, note.past_incident()?)))
    }

    /// The one that the headline is about.
    #[doc(hidden)]
    pub fn leading_past_incident(&self) -> Option<(&Finding, &PastIncident)> {
        let note = self.headline_and_note().1?;
        Some((note, note.past_incident()?))
    }

    /// All but that one.
    #[doc(hidden)]
    pub fn further_past_incidents(&self) -> impl Iterator<Item = (&Finding, &PastIncident)> {
        self.past_incidents().skip(usize::from(self.leading_past_incident().is_some()))
    }
}

//! The decisions of the stages, which `--verbose` prints.

use porthole_model::object_ref::ObjectRef;

use crate::candidate::Candidate;
use crate::read::standing::Resolution;

/// Why a candidate did not become a finding of its own.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Decision {
    Resolved(Resolution),
    /// Its messages are normal for a short time.
    Passing,
    /// The output shows more than the author's own words.
    Hearsay,
}

/// The candidates that were set aside: subject and reason.
#[derive(Debug, Default)]
pub(crate) struct Trace(pub Vec<(ObjectRef, Decision)>);

impl Trace {
    pub(crate) fn note(&mut self, candidate: &Candidate, decision: Decision) {
        self.0.push((candidate.subject.clone(), decision));
    }
}

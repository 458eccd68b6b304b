//! The verdict that sums up a diagnosis.

use porthole_base::i18n::Phrase;

use crate::result::diagnosis::Diagnosis;

/// The overall result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// There is a known fault.
    Fault,
    /// The text has errors that nothing explains.
    Unexplained,
    /// Something was checked, and no fault was found.
    Healthy,
    /// Nothing could be checked, or the author reports a problem that the text does not show.
    NothingJudged,
}

impl Verdict {
    pub fn from_diagnosis(diagnosis: &Diagnosis) -> Self {
        if !diagnosis.incidents.is_empty() {
            Self::Fault
        } else if !diagnosis.unexplained.is_empty() {
            Self::Unexplained
        } else if diagnosis.limit.is_some() || diagnosis.troubled || diagnosis.looked_at == Phrase::default() {
            Self::NothingJudged
        } else {
            Self::Healthy
        }
    }

    /// Its name in the JSON report.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Fault => "fault",
            Self::Unexplained => "unexplained",
            Self::Healthy => "healthy",
            Self::NothingJudged => "nothing-judged",
        }
    }
}

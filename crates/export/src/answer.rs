//! The one answer for a diagnosis. The page, the terminal, Markdown, the summary and the text for an assistant print its parts.

use porthole_diagnose::recovery::PastIncident;
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_diagnose::result::finding::Finding;
use porthole_diagnose::result::headline::Headline;
use porthole_diagnose::result::incident::Incident;

/// What the headline is about.
#[derive(Clone, Copy)]
pub enum Subject<'a> {
    /// An open incident. Its [`ShortAnswer`](crate::short::ShortAnswer) has the reason, the proof, the fix, the effects and the
    /// next step.
    Incident(&'a Incident),
    /// An incident that is resolved, gone or not confirmed, with its note.
    Past(&'a Finding, &'a PastIncident),
    /// A finding that is no incident, but answers the question, such as an alert.
    Note(&'a Finding),
    /// The input as a whole, or an error that nothing explains.
    Input,
}

pub struct Answer<'a> {
    pub(crate) headline: Headline,
    pub subject: Subject<'a>,
}

impl<'a> Answer<'a> {
    pub fn new(diagnosis: &'a Diagnosis) -> Self {
        let (headline, note) = diagnosis.headline_and_note();
        let subject = match (diagnosis.incidents.first(), note) {
            (Some(incident), _) => Subject::Incident(incident),
            (None, Some(note)) => note.past_incident().map_or(Subject::Note(note), |past| Subject::Past(note, past)),
            (None, None) => Subject::Input,
        };
        Self { headline, subject }
    }

    pub const fn note(&self) -> Option<&'a Finding> {
        if let Subject::Note(note) = self.subject { Some(note) } else { None }
    }
}

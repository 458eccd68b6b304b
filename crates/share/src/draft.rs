//! A text that may be shared, with the diagnosis that its recipient will get.

use porthole_base::span::Span;
use porthole_read::ingest::link_format::Payload;
use porthole_session::Session;
use porthole_session::report::Report;

use crate::contents::{NAME, PREFIX};
use crate::notes::Notes;

/// The index of a source in the sender's report, and the number of a line.
pub(super) type Place = (u32, u32);

pub(super) struct Draft {
    pub payload: Payload,
    /// Where each line of each text comes from. A line that Porthole has added has the number 0.
    pub origins: Vec<Place>,
    pub session: Session,
    pub report: Report,
}

impl Draft {
    /// Analyses the payload, which is the costliest step of sharing.
    pub(super) fn new(payload: Payload, origins: Vec<Place>) -> Self {
        Self::numbered_from(0, payload, origins)
    }

    pub(super) fn numbered_from(first: u32, payload: Payload, origins: Vec<Place>) -> Self {
        let mut session = Session::default();
        session.number_from(first);
        let notes = Notes::read(&payload.notes, NAME);
        session.correct(notes.corrections);
        session.dismiss(notes.dismissals);
        if payload.is_too_large() {
            for named in &payload.texts {
                session.add(&[PREFIX, &named.name].concat(), named.text.clone().into_bytes());
            }
        } else {
            session.add(NAME, payload.loose_file());
        }
        let mut report = session.analyze();
        report.select_cluster(notes.cluster);
        // What is written from this report has the sender's names for the files.
        for source in &mut report.sources {
            source.name = source.name.strip_prefix(PREFIX).unwrap_or(&source.name).to_owned();
        }
        Self { payload, origins, session, report }
    }

    /// Like [`Session::line_text`], with the name and the number that the line has for the sender.
    pub(super) fn line_text(&self, span: Span) -> (String, u32, String) {
        let (source, number, text) = self.session.line_text(span);
        let name = source.strip_prefix(PREFIX).unwrap_or(&source);
        let before = self
            .report
            .sources
            .iter()
            .take(span.source.0.saturating_sub(self.session.first) as usize)
            .map(|earlier| earlier.lines as usize);
        let origin = self.origins.get((before.sum::<usize>() + number as usize).saturating_sub(1));
        (name.to_owned(), origin.map_or(number, |(_, line)| *line), text)
    }
}

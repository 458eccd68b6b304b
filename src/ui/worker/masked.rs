//! A copy of the inputs with the user's masks applied, for sharing.

use porthole_base::span::Span;
use porthole_diagnose::result::finding::Finding;
use porthole_redact::masks::Masks;
use porthole_session::Session;
use porthole_session::report::Report;
use porthole_share::cover::CoverDraft;
use porthole_share::outgoing::contents::{Contents, Scope};

/// A masked copy of a session, analysed.
pub(super) struct MaskedCopy {
    /// The masked texts.
    pub session: Session,
    /// The report on them.
    pub report: Report,
    /// The number of occurrences of each mask.
    pub counts: Vec<usize>,
}

impl MaskedCopy {
    /// Masks a session that has been analysed, and selects the same cluster as its `report`.
    pub(crate) fn new(session: &Session, report: &Report, masks: &Masks) -> Self {
        let (mut session, counts) = session.masked_copy(masks);
        let mut masked = session.analyze();
        masked.select_cluster(report.shown);
        Self { session, report: masked, counts }
    }

    /// A draft for the original report, as one for this copy.
    pub(crate) fn cover(&self, original: &Report, draft: &CoverDraft, masks: &Masks) -> CoverDraft {
        let log = draft.log.and_then(|line| self.line(original, line, masks));
        CoverDraft { incident: self.incident(original, draft.incident, masks), log, note: draft.note.clone() }
    }

    pub(crate) fn contents(&self, original: &Report, contents: &Contents, masks: &Masks) -> Contents {
        Contents {
            scope: if let Scope::Incident(at) = contents.scope {
                Scope::Incident(self.incident(original, at, masks))
            } else {
                contents.scope
            },
            namespace: contents.namespace.as_deref().map(|name| masks.apply(name).into_owned()),
            around: contents.around.iter().filter_map(|line| self.line(original, *line, masks)).collect(),
        }
    }

    /// This copy lacks the sources that could not be read.
    fn line(&self, original: &Report, mut line: Span, masks: &Masks) -> Option<Span> {
        let first = self.session.first;
        let name = masks.apply(&original.sources.get(line.source.0.checked_sub(first)? as usize)?.name);
        line.source.0 = first + u32::try_from(self.report.sources.iter().position(|source| source.name == name)?).ok()?;
        Some(line)
    }

    /// The index of an incident of the original report in this one. Incidents of equal rank are sorted by name, so they can move.
    fn incident(&self, original: &Report, index: usize, masks: &Masks) -> usize {
        let Some(root) = root_of(original, index) else { return index };
        let (name, namespace) = (masks.apply(&root.subject.name), root.subject.namespace.as_deref().map(|name| masks.apply(name)));
        let is_same = |at: &usize| {
            let Some(own) = root_of(&self.report, *at) else { return false };
            own.rule == root.rule && own.subject.name == name && own.subject.namespace.as_deref() == namespace.as_deref()
        };
        std::iter::once(index).chain(0..self.report.diagnosis.incidents.len()).find(is_same).unwrap_or(index)
    }
}

fn root_of(report: &Report, incident: usize) -> Option<&Finding> {
    report.diagnosis.findings.get(report.diagnosis.incidents.get(incident)?.root)
}

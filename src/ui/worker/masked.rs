//! A copy of the inputs with the user's masks applied, for sharing.

use crate::diagnose::finding::Finding;
use crate::link::cover::CoverDraft;
use crate::redact::masks::Masks;
use crate::report::Report;
use crate::session::Session;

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
    pub fn new(session: &Session, report: &Report, masks: &Masks) -> Self {
        let (mut session, counts) = session.masked_copy(masks);
        let mut masked = session.analyze();
        masked.select_cluster(report.shown);
        Self { session, report: masked, counts }
    }

    /// A draft for the original report, as one for this copy, which lacks the sources that could not be read.
    pub fn cover(&self, original: &Report, draft: &CoverDraft, masks: &Masks) -> CoverDraft {
        let source = |at: usize| {
            let name = masks.apply(&original.sources.get(at)?.name);
            self.report.sources.iter().position(|source| source.name == name)
        };
        let first = self.session.first;
        let log = draft.log.and_then(|mut line| {
            line.source.0 = first + u32::try_from(source(line.source.0.checked_sub(first)? as usize)?).ok()?;
            Some(line)
        });
        let added = draft.added.iter().copied().filter_map(source).collect();
        CoverDraft { incident: self.incident(original, draft.incident, masks), log, added, ..draft.clone() }
    }

    /// The index of an incident of the original report in this one. Incidents of equal rank are sorted by name, so they can move.
    pub fn incident(&self, original: &Report, index: usize, masks: &Masks) -> usize {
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

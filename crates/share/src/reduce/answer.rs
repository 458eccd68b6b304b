//! What the share of an incident is about, and what its recipient must read exactly as the sender does.

use porthole_base::i18n::Phrase;
use porthole_base::span::Span;
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_diagnose::result::finding::{Confidence, Finding, Severity};
use porthole_diagnose::result::incident::Incident;
use porthole_diagnose::views::chain_steps;
use porthole_model::identity::WorkloadId;
use porthole_model::object_ref::ObjectRef;
use porthole_session::report::Report;

use crate::reduce::quotes::proof_spans;
use crate::story;

/// An open incident, or the earlier one that the headline is about.
pub(super) struct Shared<'a> {
    /// The cause first.
    pub findings: Vec<&'a Finding>,
    pub affected: &'a [ObjectRef],
    /// The lines that its steps quote.
    pub quoted: Vec<Span>,
    pub answer: Answer<'a>,
}

#[derive(PartialEq)]
pub(super) struct Answer<'a> {
    /// The headline first.
    sentences: Vec<&'a Phrase>,
    /// Its times and counts.
    story: Vec<String>,
    affected: &'a [ObjectRef],
    rank: (Severity, Confidence),
    is_proved: bool,
    edits: usize,
}

impl<'a> Shared<'a> {
    /// The incident with this index. Without open incidents, the earlier one.
    pub(super) fn at(report: &'a Report, index: usize) -> Option<Self> {
        let diagnosis = &report.diagnosis;
        let Some(incident) = diagnosis.incidents.get(index) else {
            let (note, past) = diagnosis.leading_past_incident().filter(|_| diagnosis.incidents.is_empty())?;
            let quoted = past.proof.iter().map(|(line, _)| line.span).collect();
            return Some(Self { findings: vec![note], affected: &[], quoted, answer: Answer::of_past(diagnosis)? });
        };
        let findings: Vec<&Finding> = incident.findings().filter_map(|at| diagnosis.findings.get(at)).collect();
        let mut quoted: Vec<Span> = proof_spans(findings.first()?).collect();
        quoted.extend(chain_steps::lines(diagnosis, incident).into_values().filter_map(|lines| Some(lines.first()?.span)));
        Some(Self { findings, affected: &incident.affected, quoted, answer: Answer::of_open(report, incident) })
    }

    /// The same incident in the diagnosis of an excerpt.
    pub(super) fn find_in<'b>(&self, report: &'b Report) -> Option<Shared<'b>> {
        let excerpt = &report.diagnosis;
        let (headline, subject) = (*self.answer.sentences.first()?, &self.findings.first()?.subject);
        if excerpt.incidents.is_empty() {
            return Shared::at(report, 0).filter(|past| past.answer.sentences.first() == Some(&headline));
        }
        let is_same = |incident: &Incident| {
            incident.headline == *headline && excerpt.findings.get(incident.root).is_some_and(|root| root.subject == *subject)
        };
        // The cause may depend on a masked value, and then has other words.
        let is_of_workload = |incident: &Incident| {
            excerpt.findings.get(incident.root).is_some_and(|root| WorkloadId::of(&root.subject).is_same(WorkloadId::of(subject)))
        };
        Shared::at(report, excerpt.incidents.iter().position(is_same).or_else(|| excerpt.incidents.iter().position(is_of_workload))?)
    }
}

impl<'a> Answer<'a> {
    fn of_open(report: &'a Report, incident: &'a Incident) -> Self {
        let diagnosis = &report.diagnosis;
        let root = diagnosis.findings.get(incident.root);
        let effects =
            chain_steps::effects(diagnosis, incident).filter_map(|it| Some([&diagnosis.findings.get(it.finding)?.title, &it.because]));
        let cause = root.into_iter().flat_map(|it| [&it.title, &it.why, &it.fix]);
        Self {
            sentences: std::iter::once(&incident.headline).chain(cause).chain(effects.flatten()).chain(&incident.hit).collect(),
            story: story::of_incident(&report.cluster, diagnosis, incident),
            affected: &incident.affected,
            rank: (incident.severity, incident.confidence),
            is_proved: incident.answer.is_proved,
            edits: root.map_or(0, |it| it.edits().len()),
        }
    }

    /// Its state, its cause, its times and its proof.
    fn of_past(diagnosis: &'a Diagnosis) -> Option<Self> {
        let (note, past) = diagnosis.leading_past_incident()?;
        let sentences =
            std::iter::once(&note.title).chain(past.happened()).chain(&past.recovery.proofs).chain(&past.recovery.missing).collect();
        Some(Self { sentences, story: Vec::new(), affected: &[], rank: (note.severity, note.confidence), is_proved: true, edits: 0 })
    }

    /// Its rank among the incidents of an excerpt; `None` if that lacks it.
    pub(super) fn place_in(&self, excerpt: &Report) -> Option<usize> {
        let incidents = &excerpt.diagnosis.incidents;
        if incidents.is_empty() {
            return Answer::of_past(&excerpt.diagnosis).filter(|past| past == self).map(|_| 0);
        }
        incidents
            .iter()
            .position(|incident| self.sentences.first() == Some(&&incident.headline) && Answer::of_open(excerpt, incident) == *self)
    }
}

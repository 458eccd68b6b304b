//! Tracks successive pastes, so that each one can answer the questions that the previous diagnosis left open.

use std::collections::BTreeMap;

use porthole_base::phrase;
use porthole_base::span::{SourceId, Span};
use porthole_diagnose::recovery::follow_up::{
    Answer, Round, acknowledged, answered_by_hand, asked_by, change_of_answer, follow_up, steps_of,
};
use porthole_diagnose::recovery::outcome::Outcome;
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_diagnose::result::finding::{Evidence, Step};
use porthole_model::cluster::Cluster;
use porthole_model::failed_read::FailedRead;
use porthole_model::object_ref::ObjectRef;
use porthole_session::report::outputs::Outputs;
use porthole_session::report::{ANSWER, Report, SourceReport};

/// The state of the diagnosis across the pastes of one session.
#[derive(Default)]
pub struct Conversation {
    /// The texts that were read: names and digests, in order.
    texts: Vec<(String, u64)>,
    previous: Option<Diagnosis>,
    rounds: Vec<Round>,
}

impl Conversation {
    /// Records a report. If `texts` extends the previous texts, the new ones start a round of answers. Unrelated texts reset the rounds.
    pub fn add_report(&mut self, texts: Vec<(String, u64)>, report: &Report) {
        let more = texts.len() > self.texts.len() && texts.starts_with(&self.texts);
        if let Some(previous) = self.previous.as_mut().filter(|_| more) {
            add_revealed_namespaces(previous, &report.cluster);
        }
        match &self.previous {
            Some(previous) if more && report.others.is_empty() => {
                let first_new = u32::try_from(self.texts.len()).unwrap_or(u32::MAX);
                let mut answers = follow_up(previous, &report.cluster, &report.diagnosis, first_new);
                answers.extend(typed_answer(previous, &report.sources, self.texts.len(), &self.rounds));
                // The first answer is the receipt, so it must say what has happened to the headline.
                if !answers.first().is_some_and(|first| {
                    matches!(
                        first.outcome,
                        Outcome::Explained | Outcome::Resolved | Outcome::New | Outcome::Refuted | Outcome::Seen | Outcome::Unseen
                    )
                }) {
                    let line = first_output(&report.sources, self.texts.len());
                    answers.splice(..0, line.and_then(|line| change_of_answer(previous, &report.diagnosis, line)));
                }
                if answers.is_empty() {
                    answers.extend(checked_output(previous, report, self.texts.len()));
                }
                self.rounds.push(Round { source: first_new, answers });
            }
            Some(_) if texts == self.texts => {}
            _ => self.rounds.clear(),
        }
        self.texts = texts;
        self.previous = Some(report.diagnosis.clone());
    }

    /// One round for each follow-up paste, in order.
    pub fn rounds(&self) -> &[Round] {
        &self.rounds
    }
}

/// A newer output may reveal the namespace of objects that had none. They are still the same objects.
fn add_revealed_namespaces(previous: &mut Diagnosis, cluster: &Cluster) {
    let objects = previous.findings.iter_mut().flat_map(|finding| finding.also.iter_mut().chain([&mut finding.subject]));
    let open: Vec<&mut ObjectRef> = objects.filter(|id| id.namespace.is_none() && id.kind.namespaced() != Some(false)).collect();
    if open.is_empty() {
        return;
    }
    let mut homes = BTreeMap::new();
    for id in cluster.states().flat_map(|state| state.pods.keys().chain(state.others.keys())) {
        // Objects without a namespace come first, so one that still has none keeps that.
        homes.entry((&id.kind, id.name.as_str())).or_insert(&id.namespace);
    }
    for id in open {
        id.namespace = homes.get(&(&id.kind, id.name.as_str())).and_then(|home| (*home).clone());
    }
}

/// The answer to a suggested command whose output is among the sources from `first_new` on, and was understood.
fn checked_output(previous: &Diagnosis, report: &Report, first_new: usize) -> Option<Answer> {
    let new = report.sources.get(first_new..)?;
    let source = SourceId(u32::try_from(first_new).ok()?);
    let has_unread_lines = new.iter().flat_map(|text| &text.blocks).any(|block| block.format == "unknown" || !block.issues.is_empty());
    // That an object does not exist is an answer too.
    let has_failed =
        report.cluster.failed_reads().any(|(error, failure)| error.span.source >= source && !matches!(failure, FailedRead::NotFound(_)));
    if has_unread_lines || has_failed || report.diagnosis.unexplained.iter().any(|error| error.evidence.span.source >= source) {
        return None;
    }
    let line = first_output(&report.sources, first_new)?;
    let outputs = Outputs::new(new);
    acknowledged(previous, &report.diagnosis, &|step| step.parsed().has_readable_output() && outputs.was_run(&step.line()), line)
}

/// The first lines of the source with this index.
fn first_output(sources: &[SourceReport], at: usize) -> Option<Evidence> {
    let (line, last) = sources.get(at)?.blocks.first()?.lines;
    let span = Span { source: SourceId(u32::try_from(at).ok()?), line, last, ..Span::default() };
    Some(Evidence { span, note: phrase!("the checked output", "已检查的输出") })
}

/// The user's typed answer, if one of the sources from `first_new` on contains one.
fn typed_answer(previous: &Diagnosis, sources: &[SourceReport], first_new: usize, rounds: &[Round]) -> Option<Answer> {
    let new = sources.get(first_new..)?;
    let (at, block) = new.iter().enumerate().find_map(|(at, report)| Some((at, report.blocks.iter().find(|it| it.format == ANSWER)?)))?;
    let source = SourceId(u32::try_from(first_new + at).ok()?);
    let (line, last) = block.lines;
    let line = Evidence { span: Span { source, line, last, ..Span::default() }, note: phrase!("your answer", "你的回答") };
    let outputs = Outputs::new(new);
    let is_answered = |step: &Step| outputs.was_run(&step.line());
    let (incident, _) = asked_by(previous, &is_answered)?;
    let is_own_no =
        |answer: &&Answer| answer.outcome == Outcome::Unseen && steps_of(previous, incident).any(|step| step.purpose == answer.was);
    let denied = rounds.iter().flat_map(|round| &round.answers).filter(is_own_no).count();
    answered_by_hand(previous, &is_answered, block.rows > 0, line, denied)
}

//! The report for one screen: what is wrong, why, the line that proves it, the fix and the next command.

use std::collections::BTreeSet;

use crate::base::i18n::{Lang, Phrase};
use crate::base::order::SharedSort;
use crate::diagnose::diagnosis::Diagnosis;
use crate::diagnose::incident::Incident;
use crate::diagnose::{chain_steps, glance};
use crate::export::compose::background::Answer;
use crate::export::compose::compose;
use crate::export::composer::Composer;
use crate::export::document::Block;
use crate::export::line::Quote;
use crate::export::words;
use crate::model::change::Change;
use crate::model::cluster::Cluster;
use crate::phrase;
use crate::report::Report;

/// Maximum number of incidents shown in detail. Further ones only get their headline.
const MAX_DETAILED_INCIDENTS: usize = 3;
/// Incidents that are listed at all; the rest are counted.
const MAX_LISTED_INCIDENTS: usize = 10;
/// Effects that are named.
const MAX_EFFECTS: usize = 3;
/// Quoted lines and commands of an incident.
const MAX_LINES: usize = 2;
/// Notes, errors and gaps of a text without incidents.
const MAX_OTHERS: usize = 3;

/// Maximum number of notes listed beside an incident. If there are more, they are only counted.
const MAX_NOTES: usize = 2;

/// The short report, and what the full one adds; empty if it adds nothing.
pub fn summary(report: &Report, lang: Lang, quote: Quote<'_>) -> (Vec<Block>, Phrase) {
    if !report.understood() {
        return (compose(report, lang, quote), Phrase::default());
    }
    let mut page = Composer::with_inputs(lang, quote, &report.sources);
    let mut omitted = Omitted::default();
    page.stop_notices();
    page.skim_notice();
    page.clusters(report, |page, cluster, diagnosis| {
        page.short(diagnosis, &mut omitted);
        page.few_changes(cluster, &mut omitted);
    });
    let clusters = report.clusters();
    let fault = clusters.iter().any(|(_, it)| !it.incidents.is_empty());
    let gaps = clusters.iter().flat_map(|(_, it)| &it.not_judged).map(|gap| &gap.step.command).collect::<BTreeSet<_>>().len();
    let shown = if fault { 0 } else { MAX_OTHERS };
    page.gaps(&clusters, shown);
    omitted.gaps = gaps.saturating_sub(shown);
    let resolved: usize = clusters.iter().map(|(_, it)| it.history.len()).sum();
    if resolved > 0 {
        page.paragraph(&words::history(resolved));
    }
    let has_cause = clusters.iter().any(|(_, it)| it.incidents.first().is_some_and(|first| it.causes.contains(&first.root)));
    omitted.issues = page.input_notices(if has_cause {
        Answer::Cause
    } else if fault {
        Answer::Symptom
    } else {
        Answer::None
    });
    (page.blocks, omitted.phrase())
}

/// How much the short report leaves out.
#[derive(Default)]
struct Omitted {
    incidents: usize,
    causes: usize,
    notes: usize,
    errors: usize,
    issues: usize,
    gaps: usize,
    changes: usize,
}

impl Omitted {
    fn phrase(&self) -> Phrase {
        let all = [
            (self.incidents, phrase!("more incidents", "更多故障")),
            (self.causes, phrase!("other possible causes", "其他可能的原因")),
            (self.errors, phrase!("unexplained errors", "原因未知的问题")),
            (self.notes, phrase!("notes", "其他发现")),
            (self.changes, phrase!("changes between the outputs", "两次输出之间的变化")),
            (self.issues, phrase!("unrecognised parts", "未能识别的部分")),
            (self.gaps, phrase!("what this input does not cover", "仅凭这些文本无法判断的问题")),
        ];
        let mut out = phrase!("all evidence", "全部依据");
        for (count, what) in all.iter().filter(|(count, _)| *count > 0) {
            out = Phrase { en: format!("{}, {} ({count})", out.en, what.en), zh: format!("{}、{}（{count}）", out.zh, what.zh) };
        }
        out
    }
}

impl Composer<'_> {
    fn short(&mut self, diagnosis: &Diagnosis, omitted: &mut Omitted) {
        let Diagnosis { incidents, findings, unexplained, .. } = diagnosis;
        let (posture, mut notes) = diagnosis.of_no_incident();
        omitted.causes += incidents.iter().map(|it| it.alternatives.len()).sum::<usize>();
        if incidents.is_empty() {
            // The note that the headline quotes is the answer, so it must not be among those that are left out.
            let answer = diagnosis.headline().title.en;
            notes.order_by_key(|at| diagnosis.findings.get(*at).is_none_or(|note| !answer.ends_with(&note.title.en)));
            self.verdict(diagnosis);
            self.unexplained(diagnosis, MAX_OTHERS);
            self.notes(words::NOTES, notes.get(..notes.len().min(MAX_OTHERS)).unwrap_or_default(), diagnosis);
            omitted.errors += unexplained.len().saturating_sub(MAX_OTHERS);
            omitted.notes += notes.len().saturating_sub(MAX_OTHERS) + posture.len();
            return;
        }
        omitted.errors += unexplained.len();
        let named = notes.len() <= MAX_NOTES;
        omitted.notes += posture.len() + if named { 0 } else { notes.len() };
        for incident in incidents.iter().take(MAX_DETAILED_INCIDENTS) {
            let lines = findings.get(incident.root).into_iter().flat_map(|root| root.evidence.iter());
            let max_steps = if glance::is_proved(diagnosis, incident) { 1 } else { MAX_LINES };
            self.root(incident, diagnosis, lines, glance::impact(diagnosis, incident).first(), (MAX_LINES, max_steps));
            self.effects(incident, diagnosis);
        }
        for (at, incident) in incidents.iter().take(MAX_LISTED_INCIDENTS).skip(MAX_DETAILED_INCIDENTS).enumerate() {
            if at == 0 {
                self.heading(words::FURTHER);
            }
            self.pair(0, words::severity(incident.severity).get(self.lang), incident.headline.get(self.lang));
        }
        self.count_rest(incidents.len(), MAX_LISTED_INCIDENTS);
        omitted.incidents += incidents.len().saturating_sub(MAX_LISTED_INCIDENTS);
        if named && !notes.is_empty() {
            self.heading(words::NOTES);
            for note in notes.iter().filter_map(|at| findings.get(*at)) {
                self.item(0, &note.title);
            }
        }
    }

    /// What differs between outputs of the same object, without the lines. The outputs of one collection count as one moment.
    fn few_changes(&mut self, cluster: &Cluster, omitted: &mut Omitted) {
        let collections = cluster.provenance.collections();
        let is_within_collection = |it: &Change| it.from.span.source == it.to.span.source && collections.contains(&it.to.span.source);
        let changes: Vec<&Change> = cluster.changes.iter().filter(|it| !is_within_collection(it)).collect();
        if !changes.is_empty() {
            self.heading(words::CHANGED);
        }
        for change in changes.iter().take(MAX_OTHERS) {
            self.item(0, &change.phrase());
        }
        omitted.changes += changes.len().saturating_sub(MAX_OTHERS);
    }

    /// Lists the titles of an incident's effects.
    fn effects(&mut self, incident: &Incident, diagnosis: &Diagnosis) {
        let all: Vec<_> = chain_steps::effects(diagnosis, incident).collect();
        for (at, effect) in all.iter().filter_map(|it| diagnosis.findings.get(it.finding)).take(MAX_EFFECTS).enumerate() {
            if at == 0 {
                self.label(words::EFFECTS);
            }
            self.item(0, &effect.title);
        }
        self.count_rest(all.len(), MAX_EFFECTS);
    }
}

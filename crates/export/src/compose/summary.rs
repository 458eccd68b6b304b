//! The report for one screen: what is wrong, why, the line that proves it, the fix and the next command.

use std::collections::BTreeSet;

use porthole_base::i18n::{Lang, Phrase};
use porthole_base::order::SharedSort;
use porthole_base::phrase;
use porthole_diagnose::families::log_findings::NO_LOG;
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_diagnose::result::headline::Subject;
use porthole_diagnose::result::incident::Incident;
use porthole_diagnose::result::verdict::Verdict;
use porthole_diagnose::views::alike;
use porthole_model::change::Change;
use porthole_model::cluster::Cluster;
use porthole_session::report::Report;
use porthole_session::report::excerpt::is_excerpt;

use crate::compose::background::Answer;
use crate::compose::compose;
use crate::composer::Composer;
use crate::document::Block;
use crate::line::Quote;
use crate::words;

/// Rows of further incidents; the rest are counted.
const MAX_ROWS: usize = 8;
/// Notes, errors and gaps of a text without incidents.
const MAX_OTHERS: usize = 3;
/// The notes that say that a part of the input was not read or checked.
const UNREAD_INPUT: [&str; 2] = ["manifest-not-checked", "scope-forbidden"];

/// The short report, and what the full one adds; empty if it adds nothing.
pub fn summary(report: &Report, lang: Lang, quote: Quote<'_>) -> (Vec<Block>, Phrase) {
    if !report.understood() {
        return (compose(report, lang, quote), Phrase::default());
    }
    let mut page = Composer::with_inputs(lang, quote, &report.sources);
    let mut omitted = Omitted::default();
    page.stop_notices();
    page.skim_notice();
    page.is_short = true;
    page.clusters(report, |page, cluster, diagnosis| {
        if let Subject::Incident(first) = diagnosis.subject() {
            page.incidents(diagnosis, first, &mut omitted);
        } else {
            page.without_incidents(diagnosis, &mut omitted);
            page.step_of_verdict(diagnosis);
            page.few_changes(cluster, &mut omitted);
        }
        let earlier: Vec<_> = diagnosis.further_past_incidents().collect();
        if !earlier.is_empty() {
            page.heading(words::EARLIER);
        }
        for (note, _) in earlier.iter().take(MAX_OTHERS) {
            page.item(0, &note.title);
        }
        page.count_rest(earlier.len(), MAX_OTHERS);
    });
    let clusters = report.clusters();
    let fault = clusters.iter().any(|(_, it)| !it.incidents.is_empty());
    let gaps = clusters.iter().flat_map(|(_, it)| &it.not_judged).map(|gap| &gap.step.command).collect::<BTreeSet<_>>().len();
    if !fault && report.diagnosis.leading_past_incident().is_none() {
        // Without logs, the next step already says what is missing.
        let shown =
            if page.search.lacks_logs && !page.search.choices.is_empty() && report.diagnosis.doubt.is_none() { 0 } else { MAX_OTHERS };
        page.gaps(&clusters, shown);
        omitted.gaps = gaps.saturating_sub(shown);
    }
    let resolved: usize = clusters.iter().map(|(_, it)| it.history.len()).sum();
    if resolved > 0 && !fault {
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
    let pods = report.cluster.pods.values().filter(|pod| pod.is_ready().is_some()).count();
    let mut more = omitted.phrase();
    if fault && pods > 1 && clusters.len() == 1 && !is_excerpt(&report.sources) {
        more = phrase!("{more} ({pods} pods read)", "{more}（已读取 {pods} 个 Pod）", more = more, pods = pods);
    }
    (page.blocks, more)
}

/// How much the short report leaves out.
#[derive(Default)]
struct Omitted {
    incidents: usize,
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
            (self.errors, phrase!("unexplained errors", "原因未知的问题")),
            (self.notes, phrase!("notes", "其他提示")),
            (self.changes, phrase!("changes between the outputs", "两次输出之间的变化")),
            (self.issues, phrase!("unrecognised parts", "未能识别的部分")),
            (self.gaps, phrase!("what this input does not cover", "仅凭这些文本无法判断的问题")),
        ];
        let mut out = phrase!("all details", "全部细节");
        for (at, (count, what)) in all.iter().filter(|(count, _)| *count > 0).enumerate() {
            let (en, zh) = if at == 0 { (", including ", "，包括") } else { (", ", "、") };
            out = Phrase { en: format!("{}{en}{} ({count})", out.en, what.en), zh: format!("{}{zh}{}（{count}）", out.zh, what.zh) };
        }
        out
    }
}

impl Composer<'_> {
    /// The first incident in its short form, and one line for each other row.
    fn incidents(&mut self, diagnosis: &Diagnosis, incident: &Incident, omitted: &mut Omitted) {
        let rows = alike::rows(diagnosis);
        let Some((first, further)) = rows.split_first() else { return };
        self.short_incident(diagnosis, incident, first.group.as_ref());
        if !further.is_empty() {
            self.heading(words::FURTHER);
        }
        for row in further.iter().take(MAX_ROWS) {
            let Some(incident) = row.incidents.first().and_then(|at| diagnosis.incidents.get(*at)) else { continue };
            let title = row.group.as_ref().map_or(&incident.headline, |group| &group.title);
            let error = incident.answer.unnamed_error.as_ref().filter(|_| row.group.is_none());
            let line =
                error.map_or_else(|| title.clone(), |error| phrase!("{title}: {error}", "{title}：{error}", title = title, error = error));
            self.pair(0, words::severity(incident.severity).get(self.lang), line.get(self.lang));
        }
        let unlisted: usize = further.iter().skip(MAX_ROWS).map(|row| row.incidents.len()).sum();
        self.count_rest(unlisted, 0);
        omitted.incidents += unlisted;
        let notes = diagnosis.of_no_incident().1.into_iter().filter_map(|at| diagnosis.findings.get(at));
        for (at, note) in notes
            .filter(|note| note.reported().is_some() || UNREAD_INPUT.iter().chain(NO_LOG).any(|rule| note.rule == *rule))
            .take(MAX_OTHERS)
            .enumerate()
        {
            if at == 0 {
                self.heading(words::NOTES);
            }
            self.item(0, &note.title);
        }
    }

    /// The verdict with what it has not checked. Only a note that is the answer is shown in full.
    fn without_incidents(&mut self, diagnosis: &Diagnosis, omitted: &mut Omitted) {
        let (posture, mut notes) = diagnosis.notes();
        let subject = diagnosis.subject();
        let is_answer = |at: &usize| matches!(subject, Subject::Note(note) if diagnosis.findings.element_offset(note) == Some(*at));
        notes.order_by_key(|at| !is_answer(at));
        omitted.errors += diagnosis.unexplained.len().saturating_sub(MAX_OTHERS);
        omitted.notes += notes.len().saturating_sub(MAX_OTHERS) + posture.len();
        notes.truncate(MAX_OTHERS);
        self.verdict(diagnosis);
        // Only this report quotes them, because it stays in the user's terminal.
        let unjudged: Vec<_> = diagnosis.unjudged.iter().map(|line| self.quotation(line.span, String::new())).collect();
        if !unjudged.is_empty() && matches!(subject, Subject::Input) {
            self.blocks.push(Block::Quotes(unjudged));
        }
        self.unexplained(diagnosis, MAX_OTHERS);
        let leading = diagnosis.leading_past_incident();
        if let Some((note, answer)) = leading {
            self.past_incident(note, answer, false);
        }
        let (whole, named) =
            notes.split_at(usize::from(Verdict::from_diagnosis(diagnosis) != Verdict::Healthy && leading.is_none()).min(notes.len()));
        self.notes(words::NOTES, whole, diagnosis);
        if whole.is_empty() && !named.is_empty() {
            self.heading(words::NOTES);
        }
        for note in named.iter().filter_map(|at| diagnosis.findings.get(*at)) {
            self.item(0, &note.title);
        }
    }

    /// What differs between outputs of the same object, without the lines. The outputs of one collection count as one moment.
    fn few_changes(&mut self, cluster: &Cluster, omitted: &mut Omitted) {
        let collections = cluster.provenance.collections();
        let is_within_collection =
            |it: &Change| cluster.provenance.timing.are_in_one_text(it.from.span, it.to.span) && collections.contains(&it.to.span.source);
        let changes: Vec<&Change> = cluster.changes.iter().filter(|it| !is_within_collection(it)).collect();
        if !changes.is_empty() {
            self.heading(words::CHANGED);
        }
        for change in changes.iter().take(MAX_OTHERS) {
            self.item(0, &change.phrase());
        }
        omitted.changes += changes.len().saturating_sub(MAX_OTHERS);
    }
}

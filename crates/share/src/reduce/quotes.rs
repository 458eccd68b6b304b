//! Removes the quotes that an answer does not need. They are tried in groups, by what a report may need them for.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use porthole_base::span::Span;
use porthole_base::strings::template_of;
use porthole_diagnose::result::finding::Finding;
use porthole_session::report::Report;

use crate::draft::{Draft, Place};
use crate::excerpt::kept::counted_lines;
use crate::quotes::{Found, Occurrence, QuoteKind};
use crate::reduce::outline::{Edits, Marks, Outline};
use crate::reduce::{Edit, Selection, Steps, shorten};
use crate::story::{self, Sentences};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Step {
    /// Values that the answer or the diagram shows.
    Shown,
    /// The first and the last line of a quoted message, which the report counts.
    Repeats,
    /// The same for a message that only an arrow or a resolved fault quotes.
    MinorRepeats,
    /// The line with the newest time, from which ages are counted.
    Clock,
    Commands,
    /// They show that an error is over.
    Requests,
    /// One line shows that this log need not be requested.
    EndOfFailingLog,
    SimilarLines,
    EndOfQuotedLog,
    MessagesOfQuotedLog,
    QuotedLog,
    Warnings,
    QuotedObject,
    Messages,
    Logs,
    Objects,
}

/// The draft without the quotes that its whole report does not depend on; `None` if it has none. `wanted` lines stay as they are.
pub(crate) fn without_needless(draft: &Draft, wanted: &Wanted<'_>, sentences: &Sentences<'_>) -> Option<Draft> {
    let outline = Outline::new(draft);
    let story = |report: &Report| (story::whole(report), sentences(report));
    let (before, unread) = (story(&draft.report), story::unread_lines(&draft.report));
    let accepts = |report: &Report| story::unread_lines(report) <= unread && story(report) == before;
    let mut selection = Selection::new(&outline, cited_lines(&draft.report, &outline), &accepts);
    remove_needless(&mut selection, wanted);
    selection.finish()
}

/// The draft without the quotes that have these keys, whatever becomes of its report.
pub(crate) fn without_struck(draft: &Draft, keys: &BTreeSet<String>) -> Draft {
    let outline = Outline::new(draft);
    let found = Found::in_outline(&outline);
    let struck = found.occurrences.iter().filter(|quote| keys.contains(&quote.key));
    let edits = Edits::new(outline.lines.len()).with(struck.map(|quote| &quote.removal));
    let (payload, origins) = outline.render(&edits, &Marks { containers: found.containers, ..Marks::default() });
    Draft::new(payload, origins)
}

/// The lines that the sender wants to share although the answer may not need them.
#[derive(Default)]
pub(crate) struct Wanted<'a> {
    /// Sorted, without overlaps.
    pub lines: &'a [RangeInclusive<Place>],
    /// Whether their repeats may become one quote.
    pub merges_repeats: bool,
}

impl Wanted<'_> {
    pub(crate) fn has(&self, place: Place) -> bool {
        self.lines.get(self.lines.partition_point(|range| *range.end() < place)).is_some_and(|range| range.contains(&place))
    }

    pub(super) fn lines_of(&self, outline: &Outline<'_>) -> BTreeSet<usize> {
        (0..).zip(outline.origins).filter(|(_, place)| self.has(**place)).map(|(at, _)| at).collect()
    }
}

pub(super) fn remove_needless(selection: &mut Selection<'_>, wanted: &Wanted<'_>) {
    let (outline, report) = (selection.outline, selection.outline.report);
    let wanted_lines: BTreeSet<usize> = wanted.lines_of(outline);
    selection.cited.extend(&wanted_lines);
    let found = Found::in_outline(outline);
    selection.marks.containers.clone_from(&found.containers);
    let quotes: Vec<&Occurrence> = found.occurrences.iter().filter(|quote| selection.is_kept(&quote.removal.lines)).collect();
    let steps = steps(selection, report, &quotes);
    selection.bisect(steps.clone());
    // One needed quote must not bring the others of its step along.
    let templates: BTreeMap<usize, u64> = quotes.iter().map(|quote| (quote.removal.lines.start, template_of(&quote.key))).collect();
    selection.refine(steps.into_values().flatten(), |lines| templates.get(&lines.start).copied());

    let logged = quotes.iter().filter(|quote| quote.kind == QuoteKind::Log).map(|quote| quote.removal.lines.start);
    let logged: Vec<usize> = logged.filter(|at| selection.is_kept(&(*at..at + 1))).collect();
    let needed: Vec<usize> = logged.iter().copied().filter(|at| !wanted_lines.contains(at)).collect();
    let cuts = shorten::to_matched_words(selection, report, &needed);
    try_each(selection, cuts, &templates);
    let repeats = shorten::to_one_wording(selection, if wanted.merges_repeats { &logged } else { &needed });
    try_each(selection, repeats, &templates);
}

fn try_each(selection: &mut Selection<'_>, edits: Vec<Edit>, templates: &BTreeMap<usize, u64>) {
    if !selection.try_edits(edits.iter()) {
        selection.refine(edits.into_iter(), |lines| templates.get(&lines.start).copied());
    }
}

/// Equal values stay or go together, so that two objects never differ by what was left out.
fn steps(selection: &Selection<'_>, report: &Report, quotes: &[&Occurrence]) -> Steps<Step> {
    let sentences = story::whole(report);
    let shown: BTreeSet<&str> = sentences.iter().flat_map(|sentence| words(sentence)).collect();
    let known = steps_of_lines(selection, report);
    let mut groups: BTreeMap<&str, (Option<Step>, Vec<Edit>)> = BTreeMap::new();
    for quote in quotes {
        let lines = &quote.removal.lines;
        let of_line = known.range(..=lines.start).next_back().filter(|(_, (end, _))| lines.start < *end).map(|(_, (_, step))| *step);
        let step = match quote.kind {
            _ if selection.is_cited(lines) => None,
            QuoteKind::Command => Some(Step::Commands),
            QuoteKind::Request => Some(Step::Requests),
            QuoteKind::Setting if words(&quote.key).all(|word| shown.contains(word)) => Some(Step::Shown),
            _ => Some(of_line.unwrap_or(Step::Objects)),
        };
        let (first_step, edits) = groups.entry(&quote.key).or_insert((step, Vec::new()));
        *first_step = step.min(*first_step);
        edits.push(quote.removal.clone());
    }
    let mut steps = Steps::new();
    for (step, edits) in groups.into_values() {
        if let Some(step) = step {
            steps.entry(step).or_default().extend(edits);
        }
    }
    steps
}

/// The first line of each item, with its end and its step.
fn steps_of_lines(selection: &Selection<'_>, report: &Report) -> BTreeMap<usize, (usize, Step)> {
    let outline = selection.outline;
    let known = known_lines(selection, report);
    let failing: BTreeSet<&str> = report.diagnosis.findings.iter().flat_map(Finding::objects).map(|id| id.name.as_str()).collect();
    let template = |line: usize| outline.lines.get(line).map(|text| template_of(text));
    let mut all = BTreeMap::new();
    for block in outline.blocks() {
        let is_log = block.report.format == "log";
        let is_failing = block.report.command.iter().flat_map(|command| command.split([' ', '/'])).any(|word| failing.contains(word));
        let quoted: BTreeSet<_> = selection.cited.range(block.lines.clone()).filter(|_| is_log).map(|line| template(*line)).collect();
        for item in &block.items {
            let of_model = known.range(item.lines.clone()).map(|(_, step)| *step).min();
            let is_last = item.lines.end == block.lines.end;
            let by_place = match () {
                () if !is_log && selection.is_cited(&item.lines) => Step::QuotedObject,
                () if !is_log => Step::Objects,
                () if quoted.is_empty() && is_last && is_failing => Step::EndOfFailingLog,
                () if quoted.is_empty() => Step::Logs,
                () if quoted.contains(&template(item.lines.start)) => Step::SimilarLines,
                () if is_last => Step::EndOfQuotedLog,
                () if of_model == Some(Step::Messages) => Step::MessagesOfQuotedLog,
                () => Step::QuotedLog,
            };
            let of_model = of_model.filter(|step| is_log || *step == Step::Warnings);
            all.insert(item.lines.start, (item.lines.end, of_model.map_or(by_place, |step| step.min(by_place))));
        }
    }
    all
}

/// The steps of the lines that the model points at.
fn known_lines(selection: &Selection<'_>, report: &Report) -> BTreeMap<usize, Step> {
    let outline = selection.outline;
    let mut known: BTreeMap<usize, Step> = cited_lines(report, outline).into_iter().map(|line| (line, Step::Shown)).collect();
    let mut add = |span: Span, step: Step| {
        if let Some(line) = outline.line_of(span) {
            known.entry(line).and_modify(|earlier| *earlier = step.min(*earlier)).or_insert(step);
        }
    };
    for (cluster, diagnosis) in report.clusters() {
        let unexplained = diagnosis.unexplained.iter().map(|error| error.evidence.span);
        let proofs: BTreeSet<Span> = diagnosis.findings.iter().flat_map(proof_spans).chain(unexplained).collect();
        if let Some(now) = &cluster.now {
            add(now.span, Step::Clock);
        }
        for event in cluster.states().flat_map(|state| &state.events).filter(|event| event.kind == "Warning") {
            add(event.span, Step::Warnings);
        }
        for fact in cluster.states().flat_map(|state| &state.logs) {
            let ends = [fact.span, fact.last_span];
            let is_quoted = ends.iter().filter_map(|span| outline.line_of(*span)).any(|line| selection.cited.contains(&line));
            let repeats = if ends.iter().any(|span| proofs.contains(span)) { Step::Repeats } else { Step::MinorRepeats };
            for span in ends {
                add(span, if is_quoted { repeats } else { Step::Messages });
            }
        }
    }
    known
}

/// The lines that a report quotes or draws an arrow from.
fn cited_lines(report: &Report, outline: &Outline<'_>) -> BTreeSet<usize> {
    let mut spans: Vec<Span> = Vec::new();
    for (cluster, diagnosis) in report.clusters() {
        spans.extend(diagnosis.findings.iter().chain(diagnosis.dismissed.iter().map(|it| &it.finding)).flat_map(proof_spans));
        spans.extend(diagnosis.unexplained.iter().map(|error| error.evidence.span));
        // The counts of an outage depend on each of its requests, so trying them one by one is futile.
        spans.extend(cluster.states().flat_map(counted_lines));
        spans.extend(cluster.graph.references().iter().map(|link| link.field.span));
    }
    spans.into_iter().filter_map(|span| outline.line_of(span)).collect()
}

pub(crate) fn proof_spans(finding: &Finding) -> impl Iterator<Item = Span> {
    finding.evidence.iter().map(|line| line.span).chain(finding.edits().iter().map(|edit| edit.span))
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty())
}

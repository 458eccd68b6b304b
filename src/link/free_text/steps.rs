//! Sorts the free text that is not quoted by what a report may need it for. A link gets only the kinds that its report does need.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::span::Span;
use crate::base::strings::{MASK, WITHHELD, template_of};
use crate::link::free_text::{cited_lines, free_text, is_number_or_switch, proof_spans, shown};
use crate::link::reduce::fields::Field;
use crate::link::reduce::outline::Block;
use crate::link::reduce::{Selection, Steps};
use crate::report::Report;

/// The keys of references and of the annotations that name an object's controller end like this.
const NAMING_KEYS: [&str; 7] = ["name", "namespace", "kind", "group", "class", "tracking-id", "apiversion"];

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Step {
    /// Masks, and values that the answer or the diagram shows anyway.
    Shown,
    /// The flag before a value that is shown.
    Flags,
    /// The first and the last line of a quoted message, which the report counts.
    Repeats,
    /// The same for a message that only an arrow or a resolved fault quotes.
    MinorRepeats,
    /// The line with the newest time, from which ages are counted.
    Clock,
    /// Names of other objects, numbers and switches.
    References,
    /// Requests have lost their private parts. They show that an error is over.
    Requests,
    /// One line shows that this log need not be requested.
    EndOfFailingLog,
    SimilarLines,
    EndOfQuotedLog,
    MessagesOfQuotedLog,
    QuotedLog,
    KubernetesAnnotations,
    QuotedObject,
    Messages,
    Logs,
    Objects,
}

struct Sorter<'a> {
    selection: &'a Selection<'a>,
    /// The steps of the lines that the model points at.
    known: BTreeMap<usize, Step>,
    shown_words: BTreeSet<&'a str>,
    /// The names of the objects that have a finding.
    failing: BTreeSet<&'a str>,
    steps: Steps<Step>,
}

pub(super) fn steps(selection: &Selection<'_>, report: &Report) -> Steps<Step> {
    let sentences = shown(report);
    let shown_words = sentences.iter().flat_map(|sentence| words(sentence)).collect();
    let failing = report.diagnosis.findings.iter().flat_map(|finding| finding.objects()).map(|id| id.name.as_str()).collect();
    let mut sorter = Sorter { selection, failing, known: known_lines(selection, report), shown_words, steps: Steps::new() };
    for block in selection.outline.blocks() {
        if block.report.format == "log" {
            sorter.add_log(block);
        }
        for item in block.items.iter().filter(|item| selection.is_kept(&item.lines)) {
            let rest = if selection.is_cited(&item.lines) { Step::QuotedObject } else { Step::Objects };
            for field in free_text(item, block.report, &selection.outline.lines) {
                sorter.add_field(&field, rest);
            }
        }
    }
    sorter.steps
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty())
}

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
        for fact in cluster.states().flat_map(|state| &state.logs) {
            let ends = [fact.span, fact.last_span];
            let is_quoted = ends.iter().filter_map(|span| outline.line_of(*span)).any(|line| selection.cited.contains(&line));
            let repeats = if ends.iter().any(|span| proofs.contains(span)) { Step::Repeats } else { Step::MinorRepeats };
            for span in ends {
                add(span, if is_quoted { repeats } else { Step::Messages });
            }
        }
        for request in cluster.provenance.traffic.iter().flat_map(|traffic| traffic.flows.values()).flat_map(|flow| &flow.requests) {
            add(request.line, Step::Requests);
        }
    }
    known
}

impl Sorter<'_> {
    fn add_log(&mut self, log: &Block<'_>) {
        let selection = self.selection;
        let template = |line: usize| selection.outline.lines.get(line).map(|text| template_of(text));
        let is_failing = log.report.command.iter().flat_map(|command| command.split([' ', '/'])).any(|word| self.failing.contains(word));
        let quoted: BTreeSet<_> = selection.cited.range(log.lines.clone()).map(|line| template(*line)).collect();
        for item in log.items.iter().filter(|item| selection.is_kept(&item.lines) && !selection.is_cited(&item.lines)) {
            let known = self.known.get(&item.lines.start).copied().unwrap_or(Step::Logs);
            let is_last = log.items.last().is_some_and(|last| last.lines == item.lines);
            let by_place = if quoted.is_empty() {
                if is_last && is_failing { Step::EndOfFailingLog } else { Step::Logs }
            } else if quoted.contains(&template(item.lines.start)) {
                Step::SimilarLines
            } else if is_last {
                Step::EndOfQuotedLog
            } else if known == Step::Messages {
                Step::MessagesOfQuotedLog
            } else {
                Step::QuotedLog
            };
            self.steps.entry(known.min(by_place)).or_default().push(item.lines.clone());
        }
    }

    /// A field comes with the first of its lines, and the fields inside it with their own.
    fn add_field(&mut self, field: &Field, rest: Step) {
        if field.can_be_dropped() && !self.selection.is_cited(&field.lines) {
            let step = field.lines.clone().filter_map(|line| self.step_of_line(line)).min().unwrap_or(rest);
            self.steps.entry(step).or_default().push(field.lines.clone());
        }
        for inner in field.inner(&self.selection.outline.lines) {
            self.add_field(&inner, rest);
        }
    }

    fn step_of_line(&self, line: usize) -> Option<Step> {
        let (field, text) = (Field::leaf(line..line + 1), &self.selection.outline.lines);
        let (key, value) = (field.key(text), field.value(text));
        let is_mask = value.strip_prefix(MASK).is_some_and(|number| number.parse::<u32>().is_ok()) || value.ends_with(WITHHELD);
        if let Some(step) = self.known.get(&line) {
            Some(*step)
        } else if is_mask || words(value).next().is_some() && words(value).all(|word| self.shown_words.contains(word)) {
            Some(Step::Shown)
        } else if value.starts_with('-') && !value.contains(['=', ' ']) && self.known.contains_key(&(line + 1)) {
            Some(Step::Flags)
        } else if is_number_or_switch(value) || is_numeric_flag(value) || NAMING_KEYS.iter().any(|ending| key.ends_with(ending)) {
            Some(Step::References)
        } else {
            key.contains("kubernetes.io/").then_some(Step::KubernetesAnnotations)
        }
    }
}

/// `--port=8080`.
fn is_numeric_flag(word: &str) -> bool {
    word.starts_with("--") && word.split_once('=').is_some_and(|(_, value)| is_number_or_switch(value.trim_start_matches(':')))
}

//! The outputs, blocks and items of a payload, and the payload without some of its lines.

use std::collections::BTreeMap;

use porthole_base::command_line::CommandLine;
use porthole_base::scan;
use porthole_base::span::Span;
use porthole_read::ingest::link_format::Payload;
use porthole_read::ingest::link_format::named::Named;
use porthole_session::report::excerpt::FILTER;
use porthole_session::report::{BlockReport, Report};

use crate::draft::{Draft, Place};
use crate::excerpt::is_prompt;
use crate::notes::Notes;
use crate::reduce::fields::Field;
use crate::reduce::{Edit, Lines};

pub(crate) struct Outline<'a> {
    payload: &'a Payload,
    pub report: &'a Report,
    pub origins: &'a [Place],
    pub lines: Vec<&'a str>,
    /// The lines of each text.
    texts: Vec<Lines>,
    /// The first line of each source of the report, if it is one of the texts.
    sources: Vec<Option<usize>>,
    /// The blocks of JSON with four spaces for each level, in order.
    wide_json: Vec<Lines>,
    pub outputs: Vec<Output<'a>>,
}

/// A command, if the text shows it, with what it printed.
pub(crate) struct Output<'a> {
    lines: Lines,
    pub is_dump: bool,
    pub blocks: Vec<Block<'a>>,
}

pub(crate) struct Block<'a> {
    pub report: &'a BlockReport,
    pub lines: Lines,
    /// Never empty. Without its items, a block is left out with its header.
    pub items: Vec<Item>,
}

/// An object, a row or a log line.
pub(crate) struct Item {
    pub lines: Lines,
    pub fields: Vec<Field>,
}

/// What an excerpt says about itself.
#[derive(Default)]
pub(crate) struct Marks {
    /// Whether the command of a list that loses items gets a filter.
    pub filters_lists: bool,
    /// Whether JSON is indented by one space instead of four, which makes a link a tenth shorter.
    pub is_compact: bool,
    /// A text that follows all others.
    pub totals: Option<Named>,
    /// The fields that go once they are empty, the outer ones first.
    pub containers: Vec<Edit>,
}

/// The state of each line after some edits.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct Edits {
    dropped: Vec<bool>,
    rewritten: BTreeMap<usize, String>,
}

impl Edits {
    pub(super) fn new(lines: usize) -> Self {
        Self { dropped: vec![false; lines], rewritten: BTreeMap::new() }
    }

    pub(super) fn with<'e>(&self, new: impl Iterator<Item = &'e Edit>) -> Self {
        let mut edits = self.clone();
        new.for_each(|edit| edits.add(edit));
        edits
    }

    fn add(&mut self, edit: &Edit) {
        if self.has(edit) {
            return;
        }
        let first = edit.lines.start + usize::from(edit.replacement.is_some());
        self.dropped.get_mut(first..edit.lines.end).unwrap_or_default().fill(true);
        self.rewritten.extend(edit.replacement.clone().map(|line| (edit.lines.start, line)));
    }

    /// Whether an edit would change nothing.
    pub(super) fn has(&self, edit: &Edit) -> bool {
        self.has_dropped(&edit.lines) || (edit.replacement.is_some() && self.rewritten.get(&edit.lines.start) == edit.replacement.as_ref())
    }

    pub(super) fn has_dropped(&self, lines: &Lines) -> bool {
        !self.dropped.get(lines.clone()).unwrap_or_default().contains(&false)
    }

    pub(super) fn kept_lines(&self) -> usize {
        self.dropped.iter().filter(|is_dropped| !**is_dropped).count()
    }
}

impl<'a> Outline<'a> {
    pub(crate) fn new(Draft { payload, report, origins, .. }: &'a Draft) -> Self {
        let mut outline = Self {
            payload,
            report,
            origins,
            lines: Vec::new(),
            texts: Vec::new(),
            sources: vec![None; report.sources.len()],
            outputs: Vec::new(),
            wide_json: Vec::new(),
        };
        let mut unmatched = 0;
        for text in &payload.texts {
            let start = outline.lines.len();
            outline.lines.extend(scan::lines(&text.text));
            outline.texts.push(start..outline.lines.len());
            let mut sources = report.sources.iter().zip(&mut outline.sources).enumerate().skip(unmatched);
            if let Some((at, (source, first))) = sources.find(|(_, (it, _))| it.name.ends_with(&text.name)) {
                (*first, unmatched) = (Some(start), at + 1);
                outline.add_outputs(start, &source.blocks);
            }
        }
        outline
    }

    fn add_outputs(&mut self, start: usize, blocks: &'a [BlockReport]) {
        let mut end = start;
        for report in blocks {
            let lines =
                (start + report.lines.0 as usize).saturating_sub(1).max(end)..(start + report.lines.1 as usize).min(self.lines.len());
            let command = (end..lines.start).rev().find(|at| self.lines.get(*at).is_some_and(|it| is_prompt(it) || *it == "```"));
            let is_first = end == start;
            end = lines.end.max(end);
            if matches!(self.lines.get(lines.clone()), Some(["{", second, ..]) if second.starts_with("    \"")) {
                self.wide_json.push(lines.clone());
            }
            let block = Block { report, items: items(&self.lines, lines.clone(), report), lines };
            match self.outputs.last_mut().filter(|_| command.is_none() && !is_first) {
                Some(output) => {
                    output.lines.end = end;
                    output.blocks.push(block);
                }
                None => {
                    let is_dump = report.command.as_deref().is_some_and(|line| CommandLine::parse(line).is_dump());
                    self.outputs.push(Output { lines: command.unwrap_or(block.lines.start)..end, is_dump, blocks: vec![block] });
                }
            }
        }
    }

    /// The line at which a span of the report begins.
    pub(crate) fn line_of(&self, span: Span) -> Option<usize> {
        ((*self.sources.get(span.source.0 as usize)?)? + span.line as usize).checked_sub(1)
    }

    pub(crate) fn blocks(&self) -> impl Iterator<Item = &Block<'a>> {
        self.outputs.iter().flat_map(|it| &it.blocks)
    }

    pub(super) fn edited_line<'e>(&'e self, at: usize, edits: &'e Edits) -> &'e str {
        edits.rewritten.get(&at).map(String::as_str).or_else(|| self.lines.get(at).copied()).unwrap_or_default()
    }

    fn line<'e>(&'e self, at: usize, edits: &'e Edits, marks: &Marks) -> &'e str {
        let line = self.edited_line(at, edits);
        let is_wide =
            || self.wide_json.get(self.wide_json.partition_point(|block| block.end <= at)).is_some_and(|block| block.contains(&at));
        if marks.is_compact && is_wide() {
            return line.get((line.len() - scan::skip_spaces(line).len()) / 4 * 3..).unwrap_or(line);
        }
        line
    }

    fn without_empty_containers(&self, mut edits: Edits, marks: &Marks) -> Edits {
        for container in marks.containers.iter().rev() {
            let has_content = |at: usize| !edits.has_dropped(&(at..at + 1)) && self.edited_line(at, &edits).contains(char::is_alphanumeric);
            if !container.lines.clone().skip(1).any(has_content) {
                edits.add(container);
            }
        }
        edits
    }

    /// The payload after some edits, and the origin of each of its lines.
    pub(super) fn render(&self, edits: &Edits, marks: &Marks) -> (Payload, Vec<Place>) {
        let edits = &self.without_empty_containers(edits.clone(), marks);
        let is_dropped = |lines: &Lines| edits.has_dropped(lines);
        let is_empty = |block: &Block<'_>| block.items.iter().all(|it| is_dropped(&it.lines));
        let mut gone = edits.dropped.clone();
        let mut filtered = BTreeMap::new();
        for output in &self.outputs {
            let empty: Vec<&Block<'_>> = output.blocks.iter().filter(|block| is_empty(block)).collect();
            let whole = (empty.len() == output.blocks.len()).then_some(&output.lines);
            for lines in empty.iter().map(|it| &it.lines).chain(whole) {
                gone.get_mut(lines.clone()).unwrap_or_default().fill(true);
            }
            // Each list of a dump is about one namespace, so the others stay complete without it.
            let is_listed = |block: &&Block<'_>| block.report.format != "log" && !(output.is_dump && is_empty(block));
            let mut listed = output.blocks.iter().filter(is_listed).flat_map(|it| &it.items);
            let command = self.edited_line(output.lines.start, edits);
            if marks.filters_lists && is_prompt(command) && listed.any(|it| is_dropped(&it.lines)) {
                let body = gone.get(output.lines.start + 1..output.lines.end).unwrap_or_default();
                filtered.insert(output.lines.start, with_filter(command, body.iter().filter(|it| !**it).count(), body.len()));
            }
        }
        let (mut texts, mut origins) = (Vec::new(), Vec::new());
        for (named, lines) in self.payload.texts.iter().zip(&self.texts) {
            let kept: Vec<usize> = lines.clone().filter(|at| gone.get(*at) == Some(&false)).collect();
            let pieces = kept.iter().flat_map(|at| [filtered.get(at).map_or_else(|| self.line(*at, edits, marks), String::as_str), "\n"]);
            let text: String = pieces.collect();
            if !text.trim().is_empty() {
                texts.push(Named { name: named.name.clone(), text });
                origins.extend(kept.into_iter().map(|at| self.origins.get(at).copied().unwrap_or_default()));
            }
        }
        texts.extend(marks.totals.clone());
        (Payload { notes: self.notes(&gone), texts }, origins)
    }

    /// The notes, with each correction at the new first line of its block.
    fn notes(&self, gone: &[bool]) -> String {
        let mut notes = Notes::read_own(&self.payload.notes);
        notes.corrections.retain_mut(|it| {
            let Some((_, lines)) = self.payload.texts.iter().zip(&self.texts).find(|(text, _)| text.name == it.source) else {
                return false;
            };
            let Some((false, before)) = gone.get(lines.start..lines.start + it.line as usize).and_then(<[bool]>::split_last) else {
                return false;
            };
            it.line = before.iter().filter(|it| !**it).fold(1, |line, _| line + 1);
            true
        });
        notes.to_text()
    }
}

/// The command of a cut list. One that was cut before keeps its original number of lines.
fn with_filter(command: &str, kept: usize, all: usize) -> String {
    let Some((bare, counts)) = command.rsplit_once(FILTER) else { return format!("{command}{FILTER}{kept} of {all} lines") };
    counts.split_once(" of ").map_or_else(|| command.to_owned(), |(_, original)| format!("{bare}{FILTER}{kept} of {original}"))
}

fn items(text: &[&str], lines: Lines, block: &BlockReport) -> Vec<Item> {
    let line = |at: usize| text.get(at).copied().unwrap_or_default();
    let parts = |begins: &dyn Fn(&str) -> bool| {
        let mut parts: Vec<Lines> = Vec::new();
        for at in lines.clone() {
            match parts.last_mut().filter(|_| !begins(line(at))) {
                Some(open) => open.end = at + 1,
                None => parts.push(at..at + 1),
            }
        }
        parts.into_iter()
    };
    let plain = |lines: Lines| Item { lines, fields: Vec::new() };

    let mut items: Vec<Item> = match block.format.as_str() {
        "objects" => parts(&|it| matches!(it, "---" | "{")).flat_map(|document| objects(text, document)).collect(),
        "describe" => parts(&|it| it.starts_with("Name:")).map(|lines| Item { fields: Field::all(text, lines.clone()), lines }).collect(),
        "table" | "events" | "top" => {
            let is_header = |it: &Lines| ["NAME", "LAST SEEN"].iter().any(|word| line(it.start).starts_with(word));
            parts(&|it| !it.starts_with(' ')).filter(|it| !is_header(it)).map(plain).collect()
        }
        // In a dump, the log of each container is between two lines of `====`.
        "log" => {
            parts(&|it| !it.starts_with("last message repeated ")).filter(|it| !line(it.start).starts_with("====")).map(plain).collect()
        }
        _ => Vec::new(),
    };
    if items.is_empty() {
        items.push(plain(lines));
    }
    items
}

/// The items of a list, or else the one object of a document.
fn objects(text: &[&str], document: Lines) -> Vec<Item> {
    let starts_with = |line: &str| text.get(document.start) == Some(&line);
    let mut fields = Field::all(text, document.start + usize::from(starts_with("---"))..document.end);
    if starts_with("{") {
        fields = fields.first().map_or_default(|it| it.inner(text));
    }

    match fields.iter().find(|it| it.key(text) == "items") {
        Some(list) => list.inner(text).into_iter().map(|it| Item { fields: it.inner(text), lines: it.lines }).collect(),
        None => vec![Item { lines: document, fields }],
    }
}

//! The text behind a report: the recognised lines, without fields that are never used. It gives the same report when it is read again, so
//! links carry it instead of findings.

pub(crate) mod kept;
mod needless;
mod objects;
pub(crate) mod plain;
mod spread;

use std::borrow::Cow;

use porthole_base::scan;
use porthole_read::ingest::link_format::named::Named;
use porthole_read::parse::formats::alerts::ALERTS;
use porthole_session::report::{BlockReport, Report, SourceReport};

use crate::contents::PREFIX;
use crate::draft::Place;
use crate::excerpt::kept::Kept;
use crate::excerpt::needless::Needless;
use crate::excerpt::objects::Objects;
use crate::excerpt::plain::Plain;
use crate::excerpt::spread::Spread;
use crate::reduce::quotes::Wanted;

/// Receives a source index, a line number and the text of that line.
pub(crate) type Visit<'a> = dyn FnMut(u32, u32, &str) + 'a;

/// Receives the same as a [`Visit`], and returns whether the excerpt may need that line.
pub(crate) type Filter<'a> = dyn Fn(u32, u32, &str) -> bool + 'a;

/// Begins the prompt of a command that ran on a node. The name of the real user is not shared.
const HOST_PROMPT: &str = "root@";

/// Which lines an excerpt keeps. More lines may hold more secrets, so the least that gives the same incidents is used.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Extent {
    /// The lines that the report uses.
    Used,
    /// Also the rest of each output that a finding quotes.
    Quoted,
    /// Every line.
    All,
}

/// The excerpted texts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Excerpt {
    /// In the order of the sources; none is empty.
    pub texts: Vec<Named>,
    /// The new positions of the blocks.
    pub moved: Vec<Moved>,
    /// Where each line of the texts comes from.
    pub origins: Vec<Place>,
}

/// Maps the first line of a block from (source index, line) to (text name, line).
pub(crate) type Moved = ((u32, u32), (String, u32));

/// What an excerpt keeps.
#[derive(Clone, Copy)]
pub(super) struct Choice<'a> {
    /// The number of the first source.
    pub first: u32,
    pub extent: Extent,
    /// Further lines. A received text that is wanted stays as it is.
    pub wanted: &'a Wanted<'a>,
    /// Whether the pods without findings become rows of `kubectl get pods`.
    pub has_pod_rows: bool,
}

/// The excerpt of the texts of a report. `walk` visits the lines in order, and may skip those that the filter rejects.
pub(super) fn excerpt_of(report: &Report, choice: Choice<'_>, walk: impl FnOnce(&Filter<'_>, &mut Visit<'_>)) -> Excerpt {
    let (plain, kept) = (if choice.has_pod_rows { Plain::new(report) } else { Plain::default() }, &Kept::new(report, choice.first));
    let mut writer = Writer { report, choice, kept, plain, source: None, text: Text::default(), excerpt: Excerpt::default() };
    let may_need = |source, number, line: &str| {
        choice.extent != Extent::Used || choice.wanted.has((source, number)) || !is_unused_log_line(report, kept, (source, number), line)
    };
    walk(&may_need, &mut |source, number, line| {
        if writer.source != Some(source) {
            writer.begin(source);
        }
        let before = writer.text.lines;
        writer.line(source, number, line);
        writer.excerpt.origins.extend((before..writer.text.lines).map(|_| (source, number)));
    });
    writer.end();
    writer.excerpt.texts.extend(writer.plain.rows(report));
    writer.excerpt
}

fn is_unused_log_line(report: &Report, kept: &Kept, (source, number): (u32, u32), line: &str) -> bool {
    let blocks = report.sources.get(source as usize).map_or(&[][..], |it| &it.blocks);
    let Some(block) = blocks.get(blocks.partition_point(|block| block.lines.1 < number)) else { return false };
    let is_log = block.format == "log" && block.resource.as_deref() != Some(ALERTS);
    is_log && !keeps_log_line(kept, block, (source, number), line) && kept.progress_after(source, number).is_none()
}

fn keeps_log_line(kept: &Kept, log: &BlockReport, (source, number): (u32, u32), line: &str) -> bool {
    // These lines identify a log: the first and last one, and `Loaded:` of a unit.
    let identifies_log = number == log.lines.0 || number == log.lines.1 || line.trim_start().starts_with("Loaded: ");
    identifies_log || kept.cites(source, number) || kept.repetitions(source, number).is_some()
}

struct Writer<'a> {
    report: &'a Report,
    choice: Choice<'a>,
    kept: &'a Kept,
    plain: Plain,
    source: Option<u32>,
    text: Text<'a>,
    excerpt: Excerpt,
}

/// The text that is being written.
#[derive(Default)]
struct Text<'a> {
    written: String,
    lines: u32,
    /// Whether a blank line came last.
    apart: bool,
    /// The remaining blocks; `open` contains the previous line.
    blocks: &'a [BlockReport],
    open: Option<&'a BlockReport>,
    command: Option<&'a str>,
    /// The host in the prompt of the command.
    host: Option<String>,
    needless: Needless,
    spread: Spread,
    objects: Objects,
}

impl<'a> Writer<'a> {
    fn begin(&mut self, source: u32) {
        self.end();
        self.source = Some(source);
        self.text.blocks = self.report.sources.get(source as usize).map_or(&[], |it| &it.blocks);
    }

    fn line(&mut self, source: u32, number: u32, line: &str) {
        let is_wanted = self.choice.wanted.has((source, number));
        if self.choice.extent == Extent::All || (is_wanted && self.report.sources.get(source as usize).is_some_and(is_received)) {
            let place = (source, number);
            if self.block(number).is_some_and(|it| it.lines.0 == number) {
                self.excerpt.moved.push((place, (self.name(), self.text.lines + 1)));
            }
            return push(&mut self.text.written, &mut self.text.lines, line);
        }
        let Some(block) = self.block(number) else { return };
        if self.text.open.is_none_or(|it| !std::ptr::eq(it, block)) {
            self.text.begin(block, self.kept.host(source, number), self.kept.begins_output(source, number));
            self.text.needless = Needless::new(self.kept.has_predecessors);
            let name = self.name();
            let blank = self.text.apart && !self.text.written.is_empty();
            self.excerpt.moved.push(((source, number), (name, self.text.lines + 1 + u32::from(blank))));
        }
        let cited = self.kept.cites(source, number);
        let line = line.trim_end();
        let begins_json = || line.starts_with(['{', '[']) || number == block.lines.0 && line.trim_start().starts_with(['{', '[']);
        match block.format.as_str() {
            _ if self.choice.extent == Extent::Quoted
                && !begins_json()
                && !self.text.spread.is_open()
                && self.kept.cites_any(source, block.lines) =>
            {
                self.text.push(line);
            }
            "log" if is_wanted => self.text.push(line),
            // An alert has several lines. Those that it does not need are dropped later, as free text.
            "log" if block.resource.as_deref() == Some(ALERTS) => self.text.push(line),
            // The count is written again below.
            "log" if line.contains("last message repeated ") => {}
            "log" => {
                if keeps_log_line(self.kept, block, (source, number), line) {
                    self.text.push(line);
                }
                if let Some(again) = self.kept.repetitions(source, number).filter(|it| *it > 0) {
                    self.text.push(&format!("last message repeated {again} times"));
                }
                if let Some(lines) = self.kept.progress_after(source, number) {
                    self.text.push(&format!("… {lines} ordinary lines follow"));
                }
            }
            "objects" if begins_json() && line.contains('"') || self.text.spread.is_open() => {
                let Text { spread, needless, written, lines, .. } = &mut self.text;
                spread.push(line, &mut |line| {
                    if needless.keeps(line, false) {
                        push(written, lines, &short(line));
                    }
                });
            }
            "objects" | "describe" => {
                let Text { needless, objects, written, lines, .. } = &mut self.text;
                match needless.keeps(line, cited) || cited {
                    true if self.choice.has_pod_rows => {
                        objects.push(&short(line), self.plain.names(source, number), &mut |line| push(written, lines, line));
                    }
                    true => push(written, lines, &short(line)),
                    false => {}
                }
            }
            // Constant advice of kubectl.
            "cluster-info" if line.starts_with("To further debug") => {}
            _ => self.text.push(line),
        }
    }

    /// The block that a line is in, if it was understood or the line is quoted.
    fn block(&mut self, number: u32) -> Option<&'a BlockReport> {
        while let Some((first, rest)) = self.text.blocks.split_first() {
            if number <= first.lines.1 {
                let is_cited =
                    self.source.is_some_and(|source| self.kept.cites(source, number) || self.choice.wanted.has((source, number)));
                return Some(first).filter(|it| number >= it.lines.0 && (it.format != "unknown" || is_cited));
            }
            self.text.blocks = rest;
        }
        None
    }

    fn name(&self) -> String {
        let source = self.source.and_then(|at| self.report.sources.get(at as usize));
        source.map_or_default(|it| it.name.strip_prefix(PREFIX).unwrap_or(&it.name).to_owned())
    }

    fn end(&mut self) {
        let mut text = std::mem::take(&mut self.text);
        text.end_block();
        if !text.written.is_empty() {
            let name = self.name();
            self.excerpt.texts.push(Named { name, text: text.written });
        }
    }
}

impl<'a> Text<'a> {
    /// Begins a block: with its command, or separated from the previous one.
    fn begin(&mut self, block: &'a BlockReport, host: Option<&str>, is_rerun: bool) {
        self.end_block();
        let command = block.whole.as_deref().or(block.command.as_deref());
        if command != self.command || command.is_some() && (is_rerun || host != self.host.as_deref()) {
            let prompt = host.map_or_else(|| "$".to_owned(), |host| format!("{HOST_PROMPT}{host}:~#"));
            // A fence ends the output of the command before.
            let line = command.map_or_else(
                || "```".to_owned(),
                |command| format!("{prompt} {}", command.split_whitespace().collect::<Vec<_>>().join(" ")),
            );
            self.push(&line);
        } else if self.open.is_some() {
            self.push("");
        }
        self.command = command;
        self.host = host.map(str::to_owned);
        self.open = Some(block);
        self.spread = Spread::default();
    }

    fn end_block(&mut self) {
        let Self { objects, written, lines, .. } = self;
        objects.finish(&mut |line| push(written, lines, line));
    }

    fn push(&mut self, line: &str) {
        if line.is_empty() {
            self.apart = true;
            return;
        }
        // One blank line is enough, and none before a command.
        if std::mem::take(&mut self.apart) && !is_prompt(line) && !self.written.is_empty() {
            push(&mut self.written, &mut self.lines, "");
        }
        push(&mut self.written, &mut self.lines, line);
    }
}

/// Whether someone else has shared a source.
pub(super) fn is_received(source: &SourceReport) -> bool {
    source.name.starts_with(PREFIX)
}

pub(super) fn is_prompt(line: &str) -> bool {
    line.starts_with("$ ") || line.starts_with(HOST_PROMPT)
}

/// A line without the ID of a container: only its runtime matters.
fn short(line: &str) -> Cow<'_, str> {
    let key = scan::trim_start(line).trim_start_matches('"');
    if !key.starts_with("Container ID:") && !key.starts_with("containerID") {
        return line.into();
    }
    let Some((scheme, id)) = line.find("://").and_then(|at| line.split_at_checked(at + 3)) else { return line.into() };
    // Keep the quote and comma after the ID.
    format!("{scheme}{}", id.trim_start_matches(|c: char| c.is_ascii_alphanumeric())).into()
}

fn push(written: &mut String, lines: &mut u32, line: &str) {
    written.push_str(line);
    written.push('\n');
    *lines += 1;
}

//! Finds the quotes in a shared text: every piece that is not a fact.
//!
//! The list is read from the finished text, so it is complete however that text was made.

mod fields;
pub(super) mod logs;
mod tables;

use std::collections::BTreeMap;

use porthole_base::i18n::{Phrase, Text};
use porthole_base::order::SharedSort;
use porthole_base::shell::{self, Token};
use porthole_base::strings::{LEFT_OUT, MASK, is_generated};
use porthole_base::{phrase, text};
use porthole_redact::replace_ranges;
use porthole_session::report::excerpt::FILTER;
use serde::{Deserialize, Serialize};

use crate::excerpt::is_prompt;
use crate::facts::Facts;
use crate::reduce::Edit;
use crate::reduce::objects::owners;
use crate::reduce::outline::Outline;

/// One row of the list that the sender reviews. Repeats that differ only in their time or their pod are one row.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Quote {
    /// Identifies it, whether or not names are hidden.
    pub key: String,
    pub(crate) kind: QuoteKind,
    /// The object or log that has it first; empty if there is none.
    pub(crate) owner: String,
    pub text: String,
    pub(crate) count: usize,
    /// Whether the sender has struck it out.
    pub is_struck: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum QuoteKind {
    Log,
    Request,
    Message,
    Setting,
    Command,
    Dismissal,
    FileName,
}

impl Quote {
    pub(super) fn new(kind: QuoteKind, text: String) -> Self {
        Self { key: text.clone(), kind, owner: String::new(), text, count: 1, is_struck: false }
    }

    /// `web · log · 14 times`.
    pub fn caption(&self) -> Phrase {
        let kind: Text = match self.kind {
            QuoteKind::Log => text!("log", "日志"),
            QuoteKind::Request => text!("request", "请求"),
            QuoteKind::Message => text!("message", "消息"),
            QuoteKind::Setting => text!("setting", "配置"),
            QuoteKind::Command => text!("command", "命令"),
            QuoteKind::Dismissal => text!("reason for a dismissal", "忽略的理由"),
            QuoteKind::FileName => text!("file names", "文件名"),
        };
        let mut caption = kind.phrase();
        if !self.owner.is_empty() {
            caption = phrase!("{owner} · {kind}", "{owner} · {kind}", owner = self.owner, kind = caption);
        }
        if self.count > 1 {
            caption = phrase!("{what} · {n} times", "{what} · {n} 次", what = caption, n = self.count);
        }
        caption
    }
}

/// One place at which a quote occurs.
pub(super) struct Occurrence {
    pub kind: QuoteKind,
    /// Equal for repeats.
    pub key: String,
    pub text: String,
    /// Removes it.
    pub removal: Edit,
}

/// The quotes of one text, in the order of their lines.
pub(super) struct Found<'a> {
    facts: Facts<'a>,
    lines: &'a [&'a str],
    pub occurrences: Vec<Occurrence>,
    /// The fields that the table lacks and that have further fields. The quotes inside name them, so they go with the last of those.
    pub containers: Vec<Edit>,
}

impl<'a> Found<'a> {
    pub(super) fn in_outline(outline: &'a Outline<'_>) -> Self {
        let mut found = Self { facts: Facts::of(outline.report), lines: &outline.lines, occurrences: Vec::new(), containers: Vec::new() };
        let mut next = 0;
        for block in outline.blocks() {
            (next..block.lines.start).for_each(|at| found.read_other_line(at));
            let lines = block.lines.clone();
            match block.report.format.as_str() {
                "objects" => found.read_fields(lines, false),
                "describe" => found.read_fields(lines, true),
                "table" | "events" | "top" => found.read_table(lines),
                "log" => lines.for_each(|at| found.read_log_line(at)),
                _ => lines.for_each(|at| found.read_other_line(at)),
            }
            next = next.max(block.lines.end);
        }
        (next..outline.lines.len()).for_each(|at| found.read_other_line(at));
        found
    }

    fn line(&self, at: usize) -> &'a str {
        self.lines.get(at).copied().unwrap_or_default()
    }

    fn add(&mut self, kind: QuoteKind, text: &str, removal: Edit) {
        let key = if kind == QuoteKind::Message { without_suffixes(text) } else { text.to_owned() };
        self.occurrences.push(Occurrence { kind, key, text: text.to_owned(), removal });
    }

    fn read_other_line(&mut self, at: usize) {
        let line = self.line(at);
        if is_prompt(line) {
            self.read_command(at);
        } else if !self.facts.is_known_sentence(line) {
            self.add(QuoteKind::Message, line.trim(), (at..at + 1).into());
        }
    }

    /// A command keeps its other words, because they say what its output is.
    fn read_command(&mut self, at: usize) {
        let line = self.line(at);
        let (typed, filter) = line.split_at(line.rfind(FILTER).unwrap_or(line.len()));
        // The collector's limit for logs is no private number.
        let is_known = |words: &str| self.facts.has_known_words(&words.replace("-bytes=1000000", ""));
        if is_known(typed) {
            return;
        }
        let (prompt, command) = typed.split_once(' ').unwrap_or_default();
        let mut unknown = Vec::new();
        // A shell would take the brackets of a mask for redirections.
        for token in shell::tokens(&command.replace(MASK, &"_".repeat(MASK.len()))) {
            if let Token::Word { span, .. } = token
                && command.get(span.clone()).is_some_and(|word| !is_known(word))
            {
                unknown.push((span, format!("'{LEFT_OUT}'").into()));
            }
        }
        let bare = format!("{prompt} {}", replace_ranges(command, unknown));
        // Without its program, a command would be read as a line of the output before it.
        let bare = if is_known(&bare) && command.split(' ').next().is_some_and(is_known) { bare + filter } else { "```".to_owned() };
        self.add(QuoteKind::Command, typed.trim_start_matches("$ "), Edit::rewrite(at..at + 1, bare));
    }

    /// The folders and files in these paths whose names are no facts.
    pub(super) fn unknown_names<'n>(&self, paths: impl Iterator<Item = &'n str>) -> Vec<&'n str> {
        let mut unknown: Vec<&str> = paths.flat_map(|path| path.split('/')).filter(|name| !self.facts.has_known_words(name)).collect();
        unknown.sort_unstable();
        unknown.dedup();
        unknown
    }

    /// One row for each key: the logs first, and within a kind in the order of the text.
    pub(super) fn rows(&self, outline: &Outline<'_>) -> Vec<Quote> {
        let owners: BTreeMap<_, _> = outline.report.states().flat_map(|state| owners(state, outline)).collect();
        let mut places = BTreeMap::new();
        for block in outline.blocks() {
            for item in &block.items {
                places.insert(item.lines.start, if block.report.format == "log" { &block.lines } else { &item.lines });
            }
        }
        let (mut rows, mut indices) = (Vec::<Quote>::new(), BTreeMap::new());
        for found in &self.occurrences {
            let index = *indices.entry(&found.key).or_insert(rows.len());
            let line = found.removal.lines.start;
            let count = 1 + logs::repetitions(self.line(line + 1)).filter(|_| found.kind == QuoteKind::Log).unwrap_or_default();
            if let Some(row) = rows.get_mut(index) {
                row.count += count;
                continue;
            }
            let place = places.range(..=line).next_back().map(|(_, lines)| *lines).filter(|lines| lines.contains(&line));
            let owner = place.and_then(|lines| owners.range(lines.clone()).next()).map_or_default(|(_, id)| id.name.clone());
            rows.push(Quote { key: found.key.clone(), owner, count, ..Quote::new(found.kind, found.text.clone()) });
        }
        rows.order_by_key(|row| row.kind);
        rows
    }
}

/// A message without the generated ends of pod names, by which its repeats differ.
fn without_suffixes(message: &str) -> String {
    let mut pieces = message.split('-');
    let mut bare = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let (word, rest) = piece.split_at(piece.find(|c: char| !c.is_alphanumeric()).unwrap_or(piece.len()));
        bare.extend(["-", if is_generated(word, 5..=5) { rest } else { piece }]);
    }
    bare
}

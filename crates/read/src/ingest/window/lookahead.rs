//! The lines that a format can see.

use porthole_base::span::{SourceId, Span};

use crate::ingest::sources::offset;

/// Longer lines are treated as data, never as part of a multi-line message.
const DATA: usize = 8 * 1024;

/// A line in the window.
#[derive(Debug)]
pub(super) struct Queued {
    /// Offsets in the whole text, without the line end.
    pub(super) start: usize,
    pub(super) end: usize,
    pub(super) number: u32,
    /// The number of its last line: a row of an HTML table may span several.
    pub(super) last: u32,
    pub(super) clean: Option<String>,
}

/// The lines ahead.
#[derive(Clone, Copy)]
pub struct Lookahead<'a> {
    pub(super) source: SourceId,
    pub(super) raw: &'a str,
    pub(super) base: usize,
    pub(super) lines: &'a [Queued],
}

impl<'a> Lookahead<'a> {
    pub fn len(self) -> usize {
        self.lines.len()
    }

    /// Whether the text has ended.
    pub fn is_empty(self) -> bool {
        self.lines.is_empty()
    }

    /// A line as a terminal would show it; empty past the end.
    pub fn text(self, at: usize) -> &'a str {
        let Some(line) = self.lines.get(at) else { return "" };
        line.clean.as_deref().or_else(|| self.raw.get(line.start - self.base..line.end - self.base)).unwrap_or_default()
    }

    /// Whether a line is too long to be anything but data. Formats that look ahead skip it, because reading it takes long.
    pub(crate) fn is_data(self, at: usize) -> bool {
        self.text(at).len() > DATA
    }

    /// A line as it appears in the text, without cleaning.
    pub(crate) fn as_it_stands(self, at: usize) -> &'a str {
        self.lines.get(at).and_then(|line| self.raw.get(line.start - self.base..line.end - self.base)).unwrap_or_default()
    }

    /// The span of a whole line; past the end, that of the last line.
    pub fn span(self, at: usize) -> Span {
        let Some(line) = self.lines.get(at).or_else(|| self.lines.last()) else { return Span::default() };
        Span { source: self.source, line: line.number, last: line.last, start: offset(line.start), end: offset(line.end) }
    }

    /// The lines from `at` on.
    pub(crate) fn from(self, at: usize) -> Self {
        Self { lines: self.lines.get(at..).unwrap_or_default(), ..self }
    }

    /// The lines before `at`.
    pub(crate) fn until(self, at: usize) -> Self {
        Self { lines: self.lines.get(..at).unwrap_or(self.lines), ..self }
    }

    /// The index of the line that begins at an offset.
    pub(crate) fn line_at(self, start: u32) -> Option<usize> {
        self.lines.binary_search_by_key(&(start as usize), |line| line.start).ok()
    }

    /// Whether cleaning changed any of the first lines.
    pub(crate) fn cleaned(self, lines: usize) -> bool {
        self.lines.iter().take(lines).any(|line| line.clean.is_some())
    }
}

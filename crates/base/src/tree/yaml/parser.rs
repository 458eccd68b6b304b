//! The state of the YAML parser: the current line and the tree being built.

use crate::tree::node::{Slice, Sort, Tree};
use crate::tree::yaml::alias::Anchors;
use crate::tree::yaml::{MAX_UNREAD_LINES, Outcome};

pub(super) struct Parser<'a> {
    pub(super) text: &'a str,
    pub(super) bytes: &'a [u8],
    pub(super) tree: &'a mut Tree,
    pub(super) outcome: Outcome,
    pub(super) anchors: Anchors<'a>,
    /// The offset of the next byte.
    pub(super) at: usize,
    /// The token at `at`.
    pub(super) kind: Kind,
    /// The column of `at`.
    pub(super) indent: usize,
    /// The current line: its start, its end (`eol`), its end without trailing whitespace (`end`), and the start of the `next` one.
    pub(super) start: usize,
    pub(super) eol: usize,
    pub(super) end: usize,
    pub(super) next: usize,
    /// Number of newlines before the current line, and before the next (`next_line`).
    pub(super) line: usize,
    pub(super) next_line: usize,
    /// One past the last byte that went into the tree.
    pub(super) last: usize,
    /// The line on which the document began.
    pub(super) first: usize,
    /// The indentation of the whole document; `None` before it begins.
    pub(super) base: Option<usize>,
    /// The offset at which the document ends.
    pub(super) rest: usize,
    /// The start of the last line that was recorded as unparsed.
    last_unparsed: Option<usize>,
}

/// The token at the current position.
#[derive(Clone, Copy)]
pub(super) enum Kind {
    /// A key at `from..to`, including quotes. Its value starts at `value` or on a later line.
    Key { from: usize, to: usize, value: usize },
    /// An item of a list.
    Dash,
    /// A value, or text that is not YAML.
    Other,
    /// The end of the document.
    End,
}

/// The key of a value and its line. Both are empty for a list item.
#[derive(Clone, Copy, Default)]
pub(super) struct Name {
    pub(super) key: Slice,
    pub(super) line: Option<usize>,
}

impl Name {
    /// A value with an empty key keeps its own line number.
    pub(super) fn new(key: Slice, line: usize) -> Self {
        Self { key, line: (!key.is_empty()).then_some(line) }
    }
}

impl<'a> Parser<'a> {
    pub(super) fn new(text: &'a str, line: usize, tree: &'a mut Tree) -> Self {
        Self {
            text,
            bytes: text.as_bytes(),
            tree,
            outcome: Outcome::default(),
            anchors: Anchors::new(text),
            at: 0,
            kind: Kind::End,
            indent: 0,
            start: 0,
            eol: 0,
            end: 0,
            next: 0,
            line,
            next_line: line,
            last: 0,
            first: line,
            base: None,
            rest: text.len(),
            last_unparsed: None,
        }
    }

    pub(super) fn peek(&self) -> Option<u8> {
        self.bytes.get(self.at).copied()
    }

    /// Appends a range of the source text to the scratch buffer.
    pub(super) fn push(&mut self, from: usize, to: usize) {
        self.tree.scratch.push_str(self.text.get(from..to).unwrap_or_default());
    }

    /// Appends a folded line break: a space, or one newline per blank line.
    pub(super) fn fold(&mut self, blank: usize) {
        if blank == 0 {
            self.tree.scratch.push(' ');
        } else {
            self.breaks(blank);
        }
    }

    pub(super) fn breaks(&mut self, count: usize) {
        self.tree.scratch.extend(std::iter::repeat_n('\n', count));
    }

    /// Opens a container at `at`.
    pub(super) fn open(&mut self, name: Name, sort: Sort) -> usize {
        let line = name.line.unwrap_or(self.line);
        self.tree.open(name.key, Slice::new(self.at, self.at), sort, line)
    }

    pub(super) fn close(&mut self, node: usize) {
        self.tree.close(node, self.last);
    }

    /// Records the line at `start` as unparsed, unless it or a later line is already recorded.
    pub(super) fn record_unparsed(&mut self, start: usize) {
        if self.last_unparsed.is_some_and(|last_unparsed| start <= last_unparsed) {
            return;
        }
        self.last_unparsed = Some(start);
        self.outcome.unread_lines += 1;
        if self.outcome.unread.len() < MAX_UNREAD_LINES {
            self.outcome.unread.push(start);
        }
    }
}

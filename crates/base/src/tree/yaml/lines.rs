//! Moves the parser through the lines of a document.

use memchr::memchr;

use crate::tree::yaml::parser::{Kind, Parser};

impl Parser<'_> {
    /// Advances by one line. Returns `false` at the end of the text or document.
    pub(super) fn step(&mut self) -> bool {
        let rest = self.bytes.get(self.next..).unwrap_or_default();
        if rest.is_empty() {
            return self.stop();
        }
        let len = memchr(b'\n', rest).unwrap_or(rest.len());
        let line = rest.get(..len).unwrap_or_default();
        self.start = self.next;
        self.next += len + 1;
        self.line = self.next_line;
        self.next_line += 1;
        // A tab counts as one column, which is correct if all lines are indented with tabs.
        self.indent = line.iter().take_while(|byte| matches!(byte, b' ' | b'\t')).count();
        self.at = self.start + self.indent;
        self.eol = self.start + len - usize::from(line.ends_with(b"\r"));
        self.end = (self.start + line.trim_ascii_end().len()).max(self.at);
        if self.base.is_some_and(|base| self.indent <= base) && self.marker() {
            self.rest = self.start;
            self.next = usize::MAX;
            return self.stop();
        }
        true
    }

    fn stop(&mut self) -> bool {
        (self.start, self.at, self.end, self.eol) = (self.rest, self.rest, self.rest, self.rest);
        self.indent = 0;
        self.kind = Kind::End;
        false
    }

    /// Advances to the next line that is neither blank nor a comment, and scans it.
    pub(super) fn next(&mut self) {
        if self.step() {
            self.seek_content();
        }
    }

    /// Like [`next`](Self::next), but starts with the current line.
    pub(super) fn seek_content(&mut self) {
        while self.at >= self.end || self.is_ignorable() {
            self.take_properties();
            if !self.step() {
                return;
            }
        }
        self.scan();
    }

    /// Whether the line has no content: a comment, a lone anchor or tag, or `...`.
    pub(super) fn is_ignorable(&self) -> bool {
        match self.peek() {
            Some(b'#') => true,
            Some(b'&' | b'!') => {
                let after = self.properties(self.at);
                after >= self.end || self.bytes.get(after) == Some(&b'#')
            }
            _ => self.dots(),
        }
    }

    /// Whether the line is `...`, which ends a document or marks an omission.
    pub(super) fn dots(&self) -> bool {
        self.bytes.get(self.at..self.end) == Some(b"...") && self.base.is_none_or(|base| self.indent <= base)
    }

    /// Whether the line starts with `---`, which begins a document.
    pub(super) fn marker(&self) -> bool {
        self.bytes.get(self.at..self.end).is_some_and(|line| line.starts_with(b"---")) && self.is_separator(self.at + 3)
    }

    /// Whether `at` is whitespace or the end of the line.
    pub(super) fn is_separator(&self, at: usize) -> bool {
        at >= self.end || matches!(self.bytes.get(at), Some(b' ' | b'\t'))
    }

    /// The first non-whitespace offset at or after `from`, or the end of the line.
    pub(super) fn skip_blanks(&self, from: usize) -> usize {
        let mut at = from;
        while at < self.end && self.is_separator(at) {
            at += 1;
        }
        at
    }

    /// Whether the rest of the line is empty or a comment. Whitespace must have been skipped.
    pub(super) fn is_rest_empty(&self) -> bool {
        self.at >= self.end || self.peek() == Some(b'#')
    }

    /// Advances after a closing quote or bracket. Trailing content marks the line as unparsed.
    pub(super) fn finish(&mut self) {
        let after = self.at;
        self.at = self.skip_blanks(after);
        if !self.is_rest_empty() || self.at == after && self.at < self.end {
            self.record_unparsed(self.start);
        }
        self.next();
    }

    /// Records the current line as unparsed and advances.
    pub(super) fn skip_unparsed(&mut self) {
        self.record_unparsed(self.start);
        self.next();
    }

    /// Skips the line if a step that began at the byte `before` consumed nothing, so that no loop over lines can stall.
    pub(super) fn ensure_progress(&mut self, before: usize) {
        if self.at <= before && !matches!(self.kind, Kind::End) {
            self.skip_unparsed();
        }
    }

    /// Records every line with content in `from..to` as unparsed.
    pub(super) fn record_all_unparsed(&mut self, from: usize, to: usize) {
        let mut at = from;
        while let Some(rest) = self.bytes.get(at..to).filter(|rest| !rest.is_empty()) {
            let len = memchr(b'\n', rest).unwrap_or(rest.len());
            let line = rest.get(..len).unwrap_or_default().trim_ascii();
            if !matches!(line, b"" | b"---" | b"...") && !line.starts_with(b"#") {
                self.record_unparsed(at);
            }
            at += len + 1;
        }
    }
}

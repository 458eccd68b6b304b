//! Classifies the start of a line, or the text after a dash.

use memchr::memchr;

use crate::tree::yaml::parser::{Kind, Parser};

impl Parser<'_> {
    /// Sets `kind` for the token at `at`.
    pub(super) fn scan(&mut self) {
        let from = self.properties(self.at);
        let key = |from, to| Kind::Key { from, to, value: to + 1 };
        self.kind = match self.bytes.get(from) {
            _ if from >= self.end => Kind::Other,
            Some(b'-') if from == self.at && self.is_separator(from + 1) => Kind::Dash,
            // YAML printers use an explicit key (`? key`) for keys over 128 bytes.
            Some(b'?') if self.is_separator(from + 1) => {
                let from = self.skip_blanks(from + 1);
                if from < self.end { Kind::Key { from, to: self.plain_end(from), value: self.end } } else { Kind::Other }
            }
            Some(b'#' | b'[' | b'{' | b'|' | b'>') => Kind::Other,
            Some(b'"' | b'\'') => match self.quoted_key(from) {
                Some((to, colon)) => Kind::Key { from, to, value: colon + 1 },
                None => Kind::Other,
            },
            _ => self.colon(from).map_or(Kind::Other, |to| key(from, to)),
        };
    }

    /// The colon that ends the plain key at `from`; `None` if there is no key.
    pub(super) fn colon(&self, from: usize) -> Option<usize> {
        let line = self.bytes.get(from..self.end)?;
        let mut at = 0;
        loop {
            at += memchr(b':', line.get(at..)?)?;
            if self.is_separator(from + at + 1) {
                break;
            }
            at += 1;
        }
        (at > 0 && hash(line.get(..at)?).is_none()).then_some(from + at)
    }

    /// One past the closing quote of a quoted key, and its colon.
    fn quoted_key(&self, from: usize) -> Option<(usize, usize)> {
        let quote = *self.bytes.get(from)?;
        let mut at = from + 1;
        loop {
            match *self.bytes.get(at..self.end)?.first()? {
                b'\\' if quote == b'"' => at += 1,
                byte if byte == quote => {
                    if quote == b'"' || self.bytes.get(at + 1) != Some(&quote) {
                        break;
                    }
                    at += 1;
                }
                _ => {}
            }
            at += 1;
        }
        let colon = self.skip_blanks(at + 1);
        (self.bytes.get(colon) == Some(&b':') && self.is_separator(colon + 1)).then_some((at + 1, colon))
    }

    /// Skips whitespace, anchors and tags.
    pub(super) fn properties(&self, from: usize) -> usize {
        let mut at = self.skip_blanks(from);
        while at < self.end && matches!(self.bytes.get(at), Some(b'&' | b'!')) {
            while !self.is_separator(at) {
                at += 1;
            }
            at = self.skip_blanks(at);
        }
        at
    }

    /// The end of the plain scalar at `from` on this line, excluding any comment.
    pub(super) fn plain_end(&self, from: usize) -> usize {
        let line = self.bytes.get(from..self.end).unwrap_or_default();
        hash(line).map_or(self.end, |at| from + line.get(..at).unwrap_or_default().trim_ascii_end().len())
    }
}

/// The start of a comment, which is a `#` after whitespace.
fn hash(line: &[u8]) -> Option<usize> {
    let mut at = 0;
    loop {
        at += memchr(b'#', line.get(at..)?)?;
        if at > 0 && matches!(line.get(at - 1), Some(b' ' | b'\t')) {
            return Some(at);
        }
        at += 1;
    }
}

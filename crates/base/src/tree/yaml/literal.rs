//! Block scalars: literal (`|`) and folded (`>`).

use crate::tree::node::Sort;
use crate::tree::yaml::parser::{Name, Parser};

/// The indicators of a block scalar.
#[derive(Clone, Copy, Default)]
pub(super) struct Header {
    folded: bool,
    /// Trailing newlines: `+` keeps all, `-` strips all, and the default keeps one.
    keep: bool,
    strip: bool,
    /// The explicit indentation, relative to the key. By default the first line sets it.
    indent: Option<usize>,
}

impl Parser<'_> {
    /// Parses the header at `at`; `None` if this is plain text that starts with `|` or `>`.
    pub(super) fn header(&self) -> Option<Header> {
        let mut header = Header { folded: self.peek() == Some(b'>'), ..Header::default() };
        let mut at = self.at + 1;
        while at < self.end {
            match self.bytes.get(at)? {
                b'+' => header.keep = true,
                b'-' => header.strip = true,
                digit @ b'1'..=b'9' => header.indent = Some(usize::from(digit - b'0')),
                b' ' | b'\t' => {
                    at = self.skip_blanks(at);
                    return (self.bytes.get(at) == Some(&b'#')).then_some(header);
                }
                _ => return None,
            }
            at += 1;
        }
        Some(header)
    }

    /// Parses the block scalar whose header is at `at`.
    pub(super) fn literal(&mut self, name: Name, min_indent: usize, header: Header) {
        let (at, line) = (self.at, name.line.unwrap_or(self.line));
        let begin = self.tree.scratch.len();
        let mut indent = header.indent.map(|more| min_indent.saturating_sub(1) + more);
        // `breaks` counts the newlines since the last text. Lines that are indented `deeper` are never folded.
        let (mut breaks, mut empty, mut deeper) = (0, true, false);
        self.last = self.end;
        while self.step() {
            let text = self.bytes.get(self.start..self.eol).unwrap_or_default();
            let spaces = text.iter().take_while(|byte| **byte == b' ').count();
            // In a line of spaces, those beyond the indentation are content.
            if self.at >= self.end && indent.is_none_or(|indent| spaces < indent || text.len() <= indent) {
                breaks += 1;
                continue;
            }
            let column = *indent.get_or_insert(spaces);
            if spaces < column.max(min_indent) {
                break;
            }
            let was = deeper;
            deeper = matches!(text.get(column), Some(b' ' | b'\t'));
            match breaks {
                0 => {}
                1 if header.folded && !empty && !was && !deeper => self.tree.scratch.push(' '),
                _ => self.breaks(breaks - usize::from(header.folded && !empty && !was && !deeper)),
            }
            self.push(self.start + column, self.eol);
            self.last = self.eol;
            breaks = usize::from(self.next <= self.bytes.len());
            empty = false;
        }
        match breaks {
            _ if header.keep => self.breaks(breaks),
            0 => {}
            _ if header.strip || empty => {}
            _ => self.tree.scratch.push('\n'),
        }
        let value = self.tree.resolve(begin, at);
        self.tree.open(name.key, value, Sort::Text, line);
        self.seek_content();
    }
}

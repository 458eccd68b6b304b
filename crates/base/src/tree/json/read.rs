//! Parses one JSON value into a tree.

use crate::tree::json::{Fault, blank, skip, strings};
use crate::tree::node::{Slice, Sort, Tree};

/// Deeper containers are skipped, so that a paste cannot overflow the stack. No API object is nested this deeply.
const MAX_DEPTH: usize = 64;

/// Selects values that are skipped instead of parsed.
#[derive(Clone, Copy, Debug, Default)]
pub struct Filter {
    /// The values of these keys, at any depth.
    pub skip: &'static [&'static str],
}

/// Replaces `tree` by the value at `from`, which is preceded by `line` newlines. Returns its end and the number of newlines before that. On
/// an error, the tree holds everything before it.
pub fn read(text: &str, from: usize, line: usize, filter: Filter, tree: &mut Tree) -> Result<(usize, usize), Fault> {
    tree.clear();
    let mut parser = Parser { text, bytes: text.as_bytes(), at: from, line, filter, tree };
    parser.value(Slice::default(), MAX_DEPTH)?;
    Ok((parser.at, parser.line))
}

struct Parser<'a> {
    text: &'a str,
    bytes: &'a [u8],
    at: usize,
    line: usize,
    filter: Filter,
    tree: &'a mut Tree,
}

impl Parser<'_> {
    #[inline(always)]
    fn peek(&self) -> Option<u8> {
        self.bytes.get(self.at).copied()
    }

    #[inline(always)]
    fn blank(&mut self) {
        self.at = blank(self.bytes, self.at, &mut self.line);
    }

    /// Fast path for the comma that usually follows a value directly.
    #[inline(always)]
    fn comma(&mut self) {
        if matches!(self.peek(), Some(b',')) {
            self.at += 1;
        }
    }

    fn value(&mut self, key: Slice, depth_left: usize) -> Result<(), Fault> {
        match self.peek().ok_or(Fault::Cut)? {
            b'"' => {
                let value = self.string()?;
                self.tree.open(key, value, Sort::Text, self.line);
            }
            open @ (b'{' | b'[') if depth_left > 0 => {
                let sort = if open == b'{' { Sort::Map } else { Sort::List };
                let node = self.tree.open(key, Slice::new(self.at, self.at), sort, self.line);
                let read = if open == b'{' { self.map(depth_left - 1) } else { self.list(depth_left - 1) };
                self.tree.close(node, self.at);
                read?;
            }
            b'{' | b'[' => self.skip_value(key)?,
            _ => {
                let end = skip::scalar(self.bytes, self.at)?;
                let word = self.text.get(self.at..end).unwrap_or_default();
                let sort = if word == "null" { Sort::Null } else { Sort::Plain };
                self.tree.open(key, Slice::new(self.at, end), sort, self.line);
                self.at = end;
            }
        }
        Ok(())
    }

    fn map(&mut self, depth_left: usize) -> Result<(), Fault> {
        self.at += 1;
        loop {
            self.blank();
            match self.peek().ok_or(Fault::Cut)? {
                b'}' => break self.at += 1,
                b',' => {
                    self.at += 1;
                    continue;
                }
                b'"' => {}
                _ => return Err(Fault::Bad(self.at)),
            }
            let key = self.string()?;
            if matches!(self.bytes.get(self.at..), Some([b':', b' ', ..])) {
                self.at += 2;
            } else {
                self.blank();
                match self.peek().ok_or(Fault::Cut)? {
                    b':' => self.at += 1,
                    _ => return Err(Fault::Bad(self.at)),
                }
            }
            self.blank();
            // Comparing the length first rules out most keys.
            if self.filter.skip.iter().any(|it| key.may_have_len(it.len()) && self.tree.characters(key, self.text) == *it) {
                self.skip_value(key)?;
            } else {
                self.value(key, depth_left)?;
            }
            self.comma();
        }
        Ok(())
    }

    fn list(&mut self, depth_left: usize) -> Result<(), Fault> {
        self.at += 1;
        loop {
            self.blank();
            match self.peek().ok_or(Fault::Cut)? {
                b']' => break self.at += 1,
                b',' => self.at += 1,
                _ => {
                    self.value(Slice::default(), depth_left)?;
                    self.comma();
                }
            }
        }
        Ok(())
    }

    fn skip_value(&mut self, key: Slice) -> Result<(), Fault> {
        let (end, lines) = skip::skip(self.bytes, self.at)?;
        self.tree.open(key, Slice::new(self.at, end), Sort::Skipped, self.line);
        self.at = end;
        self.line += lines;
        Ok(())
    }

    /// Parses the string at the current position and moves past its closing quote.
    #[inline(always)]
    fn string(&mut self) -> Result<Slice, Fault> {
        let from = self.at + 1;
        let (end, escaped) = strings::closing_quote(self.bytes, from)?;
        self.at = end + 1;
        if !escaped {
            return Ok(Slice::new(from, end));
        }
        let start = self.tree.scratch.len();
        strings::unescape(self.text.get(from..end).unwrap_or_default(), &mut self.tree.scratch);
        Ok(self.tree.resolve(start, from))
    }
}

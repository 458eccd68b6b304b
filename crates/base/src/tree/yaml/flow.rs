//! Flow-style maps and lists (`{…}`, `[…]`), on one line or several.

use crate::tree::node::{Slice, Sort};
use crate::tree::yaml::parser::{Name, Parser};
use crate::tree::yaml::plain;

/// Why a flow-style value could not be parsed completely.
pub(super) enum FlowError {
    /// The current byte is invalid.
    Here,
    /// The value is unclosed: the current line is not part of it, or the text has ended.
    Before,
}

impl Parser<'_> {
    /// Parses the flow-style map or list at `at` as the value of a key or item.
    pub(super) fn bracketed(&mut self, name: Name, min_indent: usize, depth_left: usize) {
        let begin = self.start;
        match self.container(name, min_indent, depth_left) {
            Ok(()) => self.finish(),
            Err(FlowError::Here) => self.skip_unparsed(),
            Err(FlowError::Before) => {
                self.record_unparsed(begin);
                self.seek_content();
            }
        }
    }

    fn container(&mut self, name: Name, min_indent: usize, depth_left: usize) -> Result<(), FlowError> {
        let map = self.peek() == Some(b'{');
        let sort = match depth_left {
            0 => Sort::Skipped,
            _ if map => Sort::Map,
            _ => Sort::List,
        };
        let node = self.open(name, sort);
        let read = match depth_left {
            0 => self.skip_brackets(min_indent),
            _ if map => self.pairs(min_indent, depth_left - 1),
            _ => self.items(min_indent, depth_left - 1),
        };
        self.close(node);
        read
    }

    fn skip_brackets(&mut self, min_indent: usize) -> Result<(), FlowError> {
        let mut depth = 0_usize;
        loop {
            match self.token(min_indent)? {
                b'[' | b'{' => depth += 1,
                b']' | b'}' => depth -= 1,
                _ => {}
            }
            self.consume_byte();
            if depth == 0 {
                return Ok(());
            }
        }
    }

    fn pairs(&mut self, min_indent: usize, depth_left: usize) -> Result<(), FlowError> {
        self.consume_byte();
        let mut last = 0;
        loop {
            match self.next_token(min_indent, &mut last)? {
                b'}' => break,
                b',' => self.at += 1,
                b'?' if self.is_separator(self.at + 1) => self.at += 1,
                b']' | b'[' | b'{' => return Err(FlowError::Here),
                _ => {
                    let line = self.line;
                    let (key, _, end) = self.scalar(min_indent);
                    end?;
                    self.pair(key, line, min_indent, depth_left)?;
                }
            }
        }
        self.consume_byte();
        Ok(())
    }

    fn items(&mut self, min_indent: usize, depth_left: usize) -> Result<(), FlowError> {
        self.consume_byte();
        let mut last = 0;
        loop {
            match self.next_token(min_indent, &mut last)? {
                b']' => break,
                b',' => self.at += 1,
                b'}' => return Err(FlowError::Here),
                _ => self.element(Name::default(), true, min_indent, depth_left)?,
            }
        }
        self.consume_byte();
        Ok(())
    }

    /// Parses the colon and the value after `key`.
    fn pair(&mut self, key: Slice, line: usize, min_indent: usize, depth_left: usize) -> Result<(), FlowError> {
        let name = Name::new(key, line);
        let null_at = if key.is_empty() { key.at as usize } else { self.last };
        match self.token(min_indent) {
            Ok(b':') => {
                self.consume_byte();
                self.element(name, false, min_indent, depth_left)
            }
            other => {
                self.null_value(name, null_at, line);
                other.map(|_| ())
            }
        }
    }

    /// Parses a map value or a list item.
    fn element(&mut self, name: Name, item: bool, min_indent: usize, depth_left: usize) -> Result<(), FlowError> {
        let (null_at, line) = (if item { self.at } else { self.last }, self.line);
        let token = self.token(min_indent).and_then(|_| {
            self.take_properties();
            self.token(min_indent)
        });
        match token {
            Ok(b'[' | b'{') => return self.container(name, min_indent, depth_left),
            Ok(b',' | b']' | b'}') | Err(_) => {
                self.null_value(name, null_at, line);
                return token.map(|_| ());
            }
            Ok(b'*') if self.alias(name, self.word_end(), depth_left) => return self.token(min_indent).map(|_| ()),
            Ok(_) => {}
        }
        let (at, line) = (self.at, self.line);
        let (value, sort, end) = self.scalar(min_indent);
        // `[a: 1]`: an item that is a map with one key.
        if item && end.is_ok() && self.at < self.end && self.peek() == Some(b':') {
            if depth_left == 0 {
                return Err(FlowError::Here);
            }
            let node = self.tree.open(name.key, Slice::new(at, at), Sort::Map, line);
            let read = self.pair(value, line, min_indent, depth_left - 1);
            self.close(node);
            return read;
        }
        self.tree.open(name.key, value, sort, name.line.unwrap_or(line));
        end
    }

    /// Parses a quoted or plain scalar. The result is an error if the closing quote is missing or nothing follows.
    fn scalar(&mut self, min_indent: usize) -> (Slice, Sort, Result<(), FlowError>) {
        if !matches!(self.peek(), Some(b'"' | b'\'')) {
            return self.word(min_indent);
        }
        let (value, closed) = self.quoted(min_indent);
        let end = if closed { self.token(min_indent).map(|_| ()) } else { Err(FlowError::Before) };
        (value, Sort::Text, end)
    }

    fn word(&mut self, min_indent: usize) -> (Slice, Sort, Result<(), FlowError>) {
        let (from, begin) = (self.at, self.tree.scratch.len());
        let to = self.word_end();
        self.at = to;
        self.last = to;
        let mut folded = false;
        loop {
            let line = self.start;
            let token = self.token(min_indent);
            let continues = self.start != line && matches!(token, Ok(byte) if !matches!(byte, b',' | b']' | b'}' | b'[' | b'{' | b':'));
            if !continues {
                let word = self.text.get(from..to).unwrap_or_default();
                let (value, sort) =
                    if folded { (self.tree.resolve(begin, from), Sort::Text) } else { (Slice::new(from, to), plain::plain_sort(word)) };
                return (value, sort, token.map(|_| ()));
            }
            if !folded {
                self.push(from, to);
                folded = true;
            }
            self.fold(0);
            let end = self.word_end();
            self.push(self.at, end);
            self.at = end;
            self.last = end;
        }
    }

    /// Where the word at `at` ends on this line.
    fn word_end(&self) -> usize {
        let mut at = self.at;
        // One past the last non-whitespace byte.
        let mut to = at;
        while at < self.end {
            match self.bytes.get(at) {
                Some(b',' | b'[' | b']' | b'{' | b'}') => break,
                Some(b':') if self.is_separator(at + 1) || matches!(self.bytes.get(at + 1), Some(b',' | b'[' | b']' | b'{' | b'}')) => {
                    break;
                }
                Some(b'#') if to < at => break,
                Some(b' ' | b'\t') => {}
                _ => to = at + 1,
            }
            at += 1;
        }
        to
    }

    /// The next byte after whitespace, comments and newlines. Brackets and commas may be indented by less than `min_indent`.
    fn token(&mut self, min_indent: usize) -> Result<u8, FlowError> {
        loop {
            self.at = self.skip_blanks(self.at);
            match self.peek() {
                Some(b'#') if self.at < self.end && (self.at == self.start || self.is_separator(self.at - 1)) => {}
                Some(byte) if self.at < self.end => return Ok(byte),
                _ => {}
            }
            if !self.step()
                || self.at < self.end && self.indent < min_indent && !matches!(self.peek(), Some(b']' | b'}' | b',' | b'[' | b'{' | b'#'))
            {
                return Err(FlowError::Before);
            }
        }
    }

    /// The token of a loop's next step; `last` is the offset of the previous one. A step that consumed nothing is an error.
    fn next_token(&mut self, min_indent: usize, last: &mut usize) -> Result<u8, FlowError> {
        let token = self.token(min_indent)?;
        if std::mem::replace(last, self.at) < self.at { Ok(token) } else { Err(FlowError::Here) }
    }

    fn consume_byte(&mut self) {
        self.at += 1;
        self.last = self.at;
    }
}

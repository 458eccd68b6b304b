//! Block-style maps and lists, which are structured by indentation.

use crate::tree::node::{Slice, Sort};
use crate::tree::yaml::parser::{Kind, Name, Parser};

impl Parser<'_> {
    /// Parses the value at `at`, which has been scanned. Its lines are indented by at least `min_indent`.
    pub(super) fn block(&mut self, name: Name, min_indent: usize, depth_left: usize) {
        match self.kind {
            Kind::Dash | Kind::Key { .. } if depth_left == 0 => self.skip_block(name, min_indent),
            Kind::Dash => self.list(name, depth_left - 1),
            Kind::Key { .. } => {
                let node = self.open(name, Sort::Map);
                self.entries(depth_left - 1);
                self.close(node);
            }
            Kind::Other | Kind::End => self.value(name, min_indent, depth_left, false),
        }
    }

    /// Parses a value that starts on its own line. Stray text among keys or items (`[snip]`) is recorded as unparsed.
    pub(super) fn value_on_own_line(&mut self, name: Name, min_indent: usize, depth_left: usize) {
        while let Kind::Other = self.kind {
            let (nodes, scratch, from) = (self.tree.nodes.len(), self.tree.scratch.len(), self.start);
            let before = self.at;
            self.block(name, min_indent, depth_left);
            self.ensure_progress(before);
            let container = self.tree.nodes.get(nodes).is_some_and(|node| matches!(node.sort, Sort::Map | Sort::List));
            if matches!(self.kind, Kind::End) || self.indent < min_indent || container && min_indent == 0 {
                return;
            }
            self.tree.nodes.truncate(nodes);
            self.tree.scratch.truncate(scratch);
            self.record_all_unparsed(from, self.start);
        }
        self.block(name, min_indent, depth_left);
    }

    /// Parses the map entries whose keys are in the current column.
    pub(super) fn entries(&mut self, depth_left: usize) {
        let mut column = Column::new(self);
        loop {
            self.skip_stray_lines(usize::MAX);
            let before = self.at;
            match self.kind {
                Kind::Key { from, to, value } if column.accepts(self.indent) => {
                    let (begin, line) = (self.start, self.line);
                    if let Some(key) = self.key(from, to) {
                        // An explicit key (`? key`) may have ended on a later line.
                        self.at = value.max(self.at);
                        self.last = self.at;
                        self.value(Name::new(key, line), column.at + 1, depth_left, true);
                    } else {
                        self.record_unparsed(begin);
                        self.seek_content();
                    }
                }
                Kind::Key { .. } | Kind::Dash if self.indent > column.at => self.skip_unparsed(),
                _ => return,
            }
            self.ensure_progress(before);
        }
    }

    /// Parses the list items whose dashes are in the current column.
    pub(super) fn list(&mut self, name: Name, depth_left: usize) {
        let node = self.open(name, Sort::List);
        let mut column = Column::new(self);
        loop {
            self.skip_stray_lines(usize::MAX);
            let before = self.at;
            match self.kind {
                Kind::Dash if column.accepts(self.indent) => {
                    self.last = self.at + 1;
                    self.inline_value(Name::default(), column.at + 1, depth_left);
                }
                Kind::Key { .. } | Kind::Dash if self.indent > column.at => self.skip_unparsed(),
                _ => break,
            }
            self.ensure_progress(before);
        }
        self.close(node);
    }

    /// Parses the value after the dash or colon at `at`, where a nested map or list may start.
    fn inline_value(&mut self, name: Name, min_indent: usize, depth_left: usize) {
        self.at = self.skip_blanks(self.at + 1);
        self.indent = self.at - self.start;
        self.scan();
        self.block(name, min_indent, depth_left);
    }

    /// Parses the value of a key or item, at `at` or on the following lines. A list may have the same indentation as its key.
    fn value(&mut self, name: Name, min_indent: usize, depth_left: usize, of_key: bool) {
        let (null_at, line) = (self.last, self.line);
        self.take_properties();
        if !self.is_rest_empty() {
            return self.single(name, min_indent, depth_left);
        }
        self.next();
        let level = of_key && self.indent + 1 == min_indent;
        // After an explicit key (`? key`), the colon starts the next line.
        if level && matches!(self.kind, Kind::Other) && self.peek() == Some(b':') && self.is_separator(self.at + 1) {
            self.last = self.at + 1;
            return self.inline_value(name, min_indent, depth_left);
        }
        self.skip_stray_lines(min_indent);
        let level = of_key && self.indent + 1 == min_indent && matches!(self.kind, Kind::Dash);
        if matches!(self.kind, Kind::End) || self.indent < min_indent && !level {
            self.null_value(name, null_at, line);
        } else {
            self.value_on_own_line(name, min_indent - usize::from(level), depth_left);
        }
    }

    /// Parses a scalar or a flow-style container.
    fn single(&mut self, name: Name, min_indent: usize, depth_left: usize) {
        if self.peek() == Some(b'*') && self.alias(name, self.plain_end(self.at), depth_left) {
            return self.next();
        }
        let next = self.bytes.get(self.at + 1);
        match self.peek() {
            Some(b'[') => self.bracketed(name, min_indent, depth_left),
            // `{{` starts a template expression.
            Some(b'{') if next != Some(&b'{') => self.bracketed(name, min_indent, depth_left),
            Some(b'"' | b'\'') => {
                let (begin, line) = (self.start, name.line.unwrap_or(self.line));
                let (value, closed) = self.quoted(min_indent.max(1));
                self.tree.open(name.key, value, Sort::Text, line);
                if closed {
                    self.finish();
                } else {
                    self.record_unparsed(begin);
                    self.seek_content();
                }
            }
            Some(b'|' | b'>') => match self.header() {
                Some(header) => self.literal(name, min_indent, header),
                None => self.plain(name, min_indent),
            },
            _ => self.plain(name, min_indent),
        }
    }

    /// Adds a null value.
    pub(super) fn null_value(&mut self, name: Name, at: usize, line: usize) {
        self.tree.open(name.key, Slice::new(at, at), Sort::Null, name.line.unwrap_or(line));
    }

    /// Parses a key and removes its quotes; `None` if the closing quote is missing.
    fn key(&mut self, from: usize, to: usize) -> Option<Slice> {
        if matches!(self.bytes.get(from), Some(b'"' | b'\'')) {
            self.at = from;
            let (key, closed) = self.quoted(self.indent + 1);
            return closed.then_some(key);
        }
        let key = self.bytes.get(from..to).unwrap_or_default().trim_ascii_end();
        Some(Slice::new(from, from + key.len()))
    }

    /// Skips a map or list that is nested too deeply.
    fn skip_block(&mut self, name: Name, min_indent: usize) {
        let node = self.open(name, Sort::Skipped);
        loop {
            self.last = self.end;
            self.next();
            if matches!(self.kind, Kind::End) || self.indent < min_indent {
                break;
            }
        }
        self.close(node);
    }

    /// Skips lines that are neither keys nor items and are indented by less than `min_indent`.
    pub(super) fn skip_stray_lines(&mut self, min_indent: usize) {
        while matches!(self.kind, Kind::Other) && self.indent < min_indent {
            self.skip_unparsed();
        }
    }
}

/// The indentation of the entries of a map or list.
struct Column {
    at: usize,
    /// Whether the second entry may still set the column. A copied fragment often lacks the indentation of its first line.
    open: bool,
    count: usize,
}

impl Column {
    fn new(parser: &Parser<'_>) -> Self {
        Self { at: parser.indent, open: parser.line == parser.first, count: 0 }
    }

    /// Whether an entry with this indentation belongs to the container.
    fn accepts(&mut self, indent: usize) -> bool {
        if self.open && self.count == 1 && indent > self.at {
            self.at = indent;
        }
        self.count += 1;
        indent == self.at
    }
}

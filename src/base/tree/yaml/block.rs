//! Block-style maps and lists, which are structured by indentation.

use crate::base::tree::node::{Slice, Sort};
use crate::base::tree::yaml::reading::{Kind, Name, Reading};

impl Reading<'_> {
    /// Parses the value at `at`, which has been scanned. Its lines are indented by at least `least`.
    pub(super) fn block(&mut self, name: Name, least: usize, deepest: usize) {
        match self.kind {
            Kind::Dash | Kind::Key { .. } if deepest == 0 => self.pass(name, least),
            Kind::Dash => self.list(name, deepest - 1),
            Kind::Key { .. } => {
                let node = self.open(name, Sort::Map);
                self.entries(deepest - 1);
                self.close(node);
            }
            Kind::Other | Kind::End => self.value(name, least, deepest, false),
        }
    }

    /// Parses a value that starts on its own line. Stray text among keys or items (`[snip]`) is recorded as unparsed.
    pub(super) fn own(&mut self, name: Name, least: usize, deepest: usize) {
        while let Kind::Other = self.kind {
            let (nodes, scratch, from) = (self.tree.nodes.len(), self.tree.scratch.len(), self.start);
            let before = self.at;
            self.block(name, least, deepest);
            self.ensure_progress(before);
            let container = self.tree.nodes.get(nodes).is_some_and(|node| matches!(node.sort, Sort::Map | Sort::List));
            if matches!(self.kind, Kind::End) || self.indent < least || container && least == 0 {
                return;
            }
            self.tree.nodes.truncate(nodes);
            self.tree.scratch.truncate(scratch);
            self.miss_all(from, self.start);
        }
        self.block(name, least, deepest);
    }

    /// Parses the map entries whose keys are in the current column.
    pub(super) fn entries(&mut self, deepest: usize) {
        let mut column = Column::new(self);
        loop {
            self.settle(usize::MAX);
            let before = self.at;
            match self.kind {
                Kind::Key { from, to, value } if column.holds(self.indent) => {
                    let (begin, line) = (self.start, self.line);
                    if let Some(key) = self.key(from, to) {
                        // An explicit key (`? key`) may have ended on a later line.
                        self.at = value.max(self.at);
                        self.last = self.at;
                        self.value(Name::new(key, line), column.at + 1, deepest, true);
                    } else {
                        self.note(begin);
                        self.arrive();
                    }
                }
                Kind::Key { .. } | Kind::Dash if self.indent > column.at => self.miss(),
                _ => return,
            }
            self.ensure_progress(before);
        }
    }

    /// Parses the list items whose dashes are in the current column.
    pub(super) fn list(&mut self, name: Name, deepest: usize) {
        let node = self.open(name, Sort::List);
        let mut column = Column::new(self);
        loop {
            self.settle(usize::MAX);
            let before = self.at;
            match self.kind {
                Kind::Dash if column.holds(self.indent) => {
                    self.last = self.at + 1;
                    self.behind(Name::default(), column.at + 1, deepest);
                }
                Kind::Key { .. } | Kind::Dash if self.indent > column.at => self.miss(),
                _ => break,
            }
            self.ensure_progress(before);
        }
        self.close(node);
    }

    /// Parses the value after the dash or colon at `at`, where a nested map or list may start.
    fn behind(&mut self, name: Name, least: usize, deepest: usize) {
        self.at = self.blanks(self.at + 1);
        self.indent = self.at - self.start;
        self.scan();
        self.block(name, least, deepest);
    }

    /// Parses the value of a key or item, at `at` or on the following lines. A list may have the same indentation as its key.
    fn value(&mut self, name: Name, least: usize, deepest: usize, of_key: bool) {
        let (hole, line) = (self.last, self.line);
        self.at = self.properties(self.at);
        if !self.bare() {
            return self.single(name, least, deepest);
        }
        self.next();
        let level = of_key && self.indent + 1 == least;
        // After an explicit key (`? key`), the colon starts the next line.
        if level && matches!(self.kind, Kind::Other) && self.peek() == Some(b':') && self.parts(self.at + 1) {
            self.last = self.at + 1;
            return self.behind(name, least, deepest);
        }
        self.settle(least);
        let level = of_key && self.indent + 1 == least && matches!(self.kind, Kind::Dash);
        if matches!(self.kind, Kind::End) || self.indent < least && !level {
            self.nothing(name, hole, line);
        } else {
            self.own(name, least - usize::from(level), deepest);
        }
    }

    /// Parses a scalar or a flow-style container.
    fn single(&mut self, name: Name, least: usize, deepest: usize) {
        let next = self.bytes.get(self.at + 1);
        match self.peek() {
            Some(b'[') => self.bracketed(name, least, deepest),
            // `{{` starts a template expression.
            Some(b'{') if next != Some(&b'{') => self.bracketed(name, least, deepest),
            Some(b'"' | b'\'') => {
                let (begin, line) = (self.start, name.line.unwrap_or(self.line));
                let (value, closed) = self.quoted(least.max(1));
                self.tree.open(name.key, value, Sort::Text, line);
                if closed {
                    self.finish();
                } else {
                    self.note(begin);
                    self.arrive();
                }
            }
            Some(b'|' | b'>') => match self.header() {
                Some(header) => self.literal(name, least, header),
                None => self.plain(name, least),
            },
            _ => self.plain(name, least),
        }
    }

    /// Adds a null value.
    pub(super) fn nothing(&mut self, name: Name, at: usize, line: usize) {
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
    fn pass(&mut self, name: Name, least: usize) {
        let node = self.open(name, Sort::Skipped);
        loop {
            self.last = self.end;
            self.next();
            if matches!(self.kind, Kind::End) || self.indent < least {
                break;
            }
        }
        self.close(node);
    }

    /// Skips lines that are neither keys nor items and are indented by less than `least`.
    pub(super) fn settle(&mut self, least: usize) {
        while matches!(self.kind, Kind::Other) && self.indent < least {
            self.miss();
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
    fn new(reading: &Reading<'_>) -> Self {
        Self { at: reading.indent, open: reading.line == reading.first, count: 0 }
    }

    /// Whether an entry with this indentation belongs to the container.
    fn holds(&mut self, indent: usize) -> bool {
        if self.open && self.count == 1 && indent > self.at {
            self.at = indent;
        }
        self.count += 1;
        indent == self.at
    }
}

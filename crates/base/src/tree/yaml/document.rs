//! Parses the top level of a document or fragment.

use crate::tree::node::{Node, Slice, Sort, to_u32};
use crate::tree::yaml::MAX_DEPTH;
use crate::tree::yaml::parser::{Kind, Name, Parser};

impl Parser<'_> {
    pub(super) fn document(&mut self) {
        if !self.begin() {
            return;
        }
        self.value_on_own_line(Name::default(), 0, MAX_DEPTH);
        loop {
            self.skip_stray_lines(usize::MAX);
            if matches!(self.kind, Kind::End) {
                break;
            }
            let before = self.at;
            self.outer_level();
            self.ensure_progress(before);
        }
        self.record_all_unparsed(self.rest, self.bytes.len());
    }

    /// Moves to the first line with content; `false` if there is none.
    fn begin(&mut self) -> bool {
        while self.step() {
            let base = self.indent;
            if self.marker() {
                self.at = self.skip_blanks(self.at + 3);
                self.indent = self.at - self.start;
            }
            if self.at < self.end && !self.is_ignorable() && !self.directive() {
                self.base = Some(base);
                self.first = self.line;
                self.seek_content();
                return true;
            }
        }
        false
    }

    /// Whether the line is a directive such as `%YAML 1.2`.
    fn directive(&self) -> bool {
        self.bytes.get(self.at..self.end).is_some_and(|line| line.starts_with(b"%YAML ") || line.starts_with(b"%TAG "))
    }

    /// Parses keys or items that follow the root. They belong to an outer level of a document whose beginning was cut off.
    fn outer_level(&mut self) {
        self.base = self.base.map(|base| base.min(self.indent));
        if self.tree.nodes.first().is_none_or(|root| root.sort != Sort::Map) {
            self.enclose();
        }
        match self.kind {
            Kind::Dash => self.list(Name::default(), MAX_DEPTH - 1),
            _ => self.entries(MAX_DEPTH - 1),
        }
        self.close(0);
    }

    /// Wraps the root in a map, under an empty key.
    fn enclose(&mut self) {
        self.anchors.shift();
        for node in &mut self.tree.nodes {
            node.after += 1;
        }
        let Some(root) = self.tree.nodes.first() else { return };
        let (value, line, after) =
            (Slice::new(root.value.at as usize, root.value.at as usize), root.line, to_u32(self.tree.nodes.len() + 1));
        self.tree.nodes.insert(0, Node { key: Slice::default(), value, sort: Sort::Map, line, after });
    }
}

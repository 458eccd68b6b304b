//! Parses the top level of a document or fragment.

use crate::base::tree::node::{Node, Slice, Sort, to_u32};
use crate::base::tree::yaml::DEEPEST;
use crate::base::tree::yaml::reading::{Kind, Name, Reading};

impl Reading<'_> {
    pub(super) fn document(&mut self) {
        if !self.begin() {
            return;
        }
        self.own(Name::default(), 0, DEEPEST);
        loop {
            self.settle(usize::MAX);
            if matches!(self.kind, Kind::End) {
                break;
            }
            let before = self.at;
            self.go_on();
            self.ensure_progress(before);
        }
        self.miss_all(self.rest, self.bytes.len());
    }

    /// Moves to the first line with content; `false` if there is none.
    fn begin(&mut self) -> bool {
        while self.step() {
            let base = self.indent;
            if self.marker() {
                self.at = self.blanks(self.at + 3);
                self.indent = self.at - self.start;
            }
            if self.at < self.end && !self.remark() && !self.directive() {
                self.base = Some(base);
                self.first = self.line;
                self.arrive();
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
    fn go_on(&mut self) {
        self.base = self.base.map(|base| base.min(self.indent));
        if self.tree.nodes.first().is_none_or(|root| root.sort != Sort::Map) {
            self.enclose();
        }
        match self.kind {
            Kind::Dash => self.list(Name::default(), DEEPEST - 1),
            _ => self.entries(DEEPEST - 1),
        }
        self.close(0);
    }

    /// Wraps the root in a map, under an empty key.
    fn enclose(&mut self) {
        for node in &mut self.tree.nodes {
            node.after += 1;
        }
        let Some(root) = self.tree.nodes.first() else { return };
        let (value, line, after) =
            (Slice::new(root.value.at as usize, root.value.at as usize), root.line, to_u32(self.tree.nodes.len() + 1));
        self.tree.nodes.insert(0, Node { key: Slice::default(), value, sort: Sort::Map, line, after });
    }
}

//! Anchors (`&name`) and aliases (`*name`).

use std::collections::BTreeMap;

use crate::tree::node::{Node, Slice, Sort, to_u32};
use crate::tree::yaml::parser::{Name, Parser};

/// Maximum number of values that the aliases of one document add. Without a bound, a few lines could fill the memory.
const MAX_COPIES: usize = 5_000;
/// A short document gets this many more copies than it has bytes, so that many such documents cannot fill it either.
const FREE_COPIES: usize = 200;
/// Each run of this many bytes in a string counts as one more value.
const BYTES_PER_COPY: usize = 64;

/// The anchors so far, each with the index of its value.
pub(super) struct Anchors<'a> {
    by_name: BTreeMap<&'a str, usize>,
    copies_left: usize,
}

impl Anchors<'_> {
    pub(super) fn new(text: &str) -> Self {
        Self { by_name: BTreeMap::new(), copies_left: MAX_COPIES.min(text.len() + FREE_COPIES) }
    }

    /// Follows the insertion of a new root.
    pub(super) fn shift(&mut self) {
        self.by_name.values_mut().for_each(|at| *at += 1);
    }
}

impl Parser<'_> {
    /// Skips whitespace, anchors and tags. An anchor names the next value that is added.
    pub(super) fn take_properties(&mut self) {
        let (text, from) = (self.text, self.skip_blanks(self.at));
        self.at = self.properties(from);
        if self.at > from {
            for name in text.get(from..self.at).unwrap_or_default().split_whitespace().filter_map(|it| it.strip_prefix('&')) {
                self.anchors.by_name.insert(name, self.tree.nodes.len());
                self.tree.has_anchors = true;
            }
        }
    }

    /// Adds the value of the alias that ends at `to`, or a skipped value if it is unknown or too large. `false` if this is no alias.
    pub(super) fn alias(&mut self, name: Name, to: usize, depth_left: usize) -> bool {
        let anchor = self.text.get(self.at + 1..to).unwrap_or_default();
        let source = self.anchors.by_name.get(anchor).copied();
        // People leave `*.example.com` unquoted.
        let is_name = !anchor.is_empty() && anchor.bytes().all(|it| it.is_ascii_alphanumeric() || matches!(it, b'_' | b'-'));
        if source.is_none() && !is_name {
            return false;
        }
        let line = name.line.unwrap_or(self.line);
        if source.and_then(|source| self.copy(source, name.key, line, depth_left)).is_none() {
            self.tree.open(name.key, Slice::new(self.at, to), Sort::Skipped, line);
            self.tree.has_unknown_alias = true;
        }
        (self.at, self.last) = (to, to);
        true
    }

    /// Appends a copy of a value under a new key. The values inside keep their places at the anchor.
    fn copy(&mut self, source: usize, key: Slice, line: usize, depth_left: usize) -> Option<()> {
        let root = *self.tree.nodes.get(source)?;
        // A container that is still open would contain itself.
        let is_open = matches!(root.sort, Sort::Map | Sort::List) && root.value.is_empty();
        let nodes = self.tree.nodes.get(source..root.after as usize).filter(|it| !is_open && it.len() <= self.anchors.copies_left)?;
        let is_scalar = |node: &&Node| matches!(node.sort, Sort::Text | Sort::Plain);
        let strings = nodes.iter().filter(is_scalar).map(|it| it.value).chain(nodes.iter().map(|it| it.key));
        let cost = nodes.len() + strings.map(|it| self.tree.characters(it, self.text).len() / BYTES_PER_COPY).sum::<usize>();
        let left = self.anchors.copies_left.checked_sub(cost);
        // A failed attempt is paid for too, so that many of them take no more time.
        self.anchors.copies_left = left.unwrap_or_default();
        left.filter(|_| height(nodes, source) <= depth_left)?;
        let start = self.tree.nodes.len();
        self.tree.nodes.extend_from_within(source..root.after as usize);
        self.tree.nodes.get_mut(start..)?.iter_mut().for_each(|node| node.after += to_u32(start - source));
        let copy = self.tree.nodes.get_mut(start)?;
        (copy.key, copy.line) = (key, to_u32(line));
        Some(())
    }
}

/// How deeply the containers among these nodes are nested. `first` is the index of the first node.
fn height(nodes: &[Node], first: usize) -> usize {
    let mut ends: Vec<usize> = Vec::new();
    let mut height = 0;
    for (at, node) in (first..).zip(nodes).filter(|(_, node)| matches!(node.sort, Sort::Map | Sort::List)) {
        ends.truncate(ends.partition_point(|end| *end > at));
        ends.push(node.after as usize);
        height = height.max(ends.len());
    }
    height
}

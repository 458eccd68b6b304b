//! Tree storage: nodes in document order, in a vector that is reused for the next tree.

/// The type of a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sort {
    /// A mapping.
    Map,
    /// A sequence.
    List,
    /// A string.
    Text,
    /// A number or a boolean, kept as written.
    Plain,
    /// `null`, `~`, or nothing.
    Null,
    /// A value that was skipped.
    Skipped,
}

/// A parsed document. Scalars refer to the source text, except for unescaped or folded ones, which are copied to `scratch`.
#[derive(Clone, Debug, Default)]
pub struct Tree {
    pub(in crate::tree) nodes: Vec<Node>,
    pub(in crate::tree) scratch: String,
    /// Start and end of each string in `scratch`.
    resolved: Vec<(u32, u32)>,
    /// Whether the YAML defines an anchor.
    pub has_anchors: bool,
    /// Whether an alias was skipped, because its anchor is missing or its value is too large.
    pub has_unknown_alias: bool,
}

/// One value with its key. The first child of a container follows it; `after` is one past its last descendant.
#[derive(Clone, Copy, Debug)]
pub(in crate::tree) struct Node {
    pub(in crate::tree) key: Slice,
    pub(in crate::tree) value: Slice,
    pub(in crate::tree) sort: Sort,
    /// Number of newlines before the value.
    pub(in crate::tree) line: u32,
    pub(in crate::tree) after: u32,
}

/// A string in the source text or in `scratch`. Kept small, because each of millions of nodes has two.
#[derive(Clone, Copy, Debug, Default)]
pub(in crate::tree) struct Slice {
    /// The offset in the source text.
    pub(in crate::tree) at: u32,
    /// The length, or an index into `resolved` if the `RESOLVED` bit is set.
    len: u32,
}

/// Marks `len` as an index into `resolved`.
const RESOLVED: u32 = 1 << 31;

impl Slice {
    /// A range of the text.
    #[inline(always)]
    pub(in crate::tree) fn new(from: usize, to: usize) -> Self {
        Self { at: to_u32(from), len: to_u32(to.saturating_sub(from)) & !RESOLVED }
    }

    pub(in crate::tree) fn is_empty(self) -> bool {
        self.len == 0
    }

    /// Whether the length may be `len`. Always true for a string in `scratch`.
    pub(in crate::tree) fn may_have_len(self, len: usize) -> bool {
        self.len as usize == len || self.len & RESOLVED != 0
    }

    /// The end in the source text. It is unknown for a string in `scratch`, so its start is returned.
    pub(in crate::tree) fn end(self) -> u32 {
        if self.len & RESOLVED == 0 { self.at + self.len } else { self.at }
    }
}

impl Tree {
    /// Empties the tree and keeps its allocations.
    pub(crate) fn clear(&mut self) {
        self.nodes.clear();
        self.scratch.clear();
        self.resolved.clear();
        (self.has_anchors, self.has_unknown_alias) = (false, false);
    }

    /// Registers `scratch[begin..]` as the string that starts at offset `at` of the source text.
    pub(in crate::tree) fn resolve(&mut self, begin: usize, at: usize) -> Slice {
        let place = to_u32(self.resolved.len());
        self.resolved.push((to_u32(begin), to_u32(self.scratch.len())));
        Slice { at: to_u32(at), len: place | RESOLVED }
    }

    /// The contents of a slice.
    #[inline(always)]
    pub(in crate::tree) fn characters<'t>(&'t self, slice: Slice, text: &'t str) -> &'t str {
        let (text, from, to) = if slice.len & RESOLVED == 0 {
            (text, slice.at, slice.end())
        } else {
            let (from, to) = self.resolved.get((slice.len & !RESOLVED) as usize).copied().unwrap_or_default();
            (self.scratch.as_str(), from, to)
        };
        text.get(from as usize..to as usize).unwrap_or_default()
    }

    /// Drops the last field of the root. Used for truncated text, where that field may be incomplete and misleading.
    pub fn drop_unfinished(&mut self) {
        let mut at = 1;
        let mut last = at;
        while let Some(node) = self.nodes.get(at) {
            last = at;
            at = (node.after as usize).max(at + 1);
        }
        self.nodes.truncate(last);
        let end = to_u32(last);
        if let Some(root) = self.nodes.first_mut() {
            root.after = end;
        }
    }

    /// Adds a node and returns its index. Nodes added before [`close`](Self::close) become its descendants.
    #[inline(always)]
    pub(in crate::tree) fn open(&mut self, key: Slice, value: Slice, sort: Sort, line: usize) -> usize {
        let at = self.nodes.len();
        self.nodes.push(Node { key, value, sort, line: to_u32(line), after: to_u32(at + 1) });
        at
    }

    /// Closes the container with index `at`; `end` is one past its last byte.
    pub(in crate::tree) fn close(&mut self, at: usize, end: usize) {
        let after = to_u32(self.nodes.len());
        if let Some(node) = self.nodes.get_mut(at) {
            node.after = after;
            node.value = Slice::new(node.value.at as usize, end);
        }
    }
}

/// Saturates. Texts over 4 GiB are rejected earlier.
#[inline(always)]
pub(in crate::tree) fn to_u32(at: usize) -> u32 {
    u32::try_from(at).unwrap_or(u32::MAX)
}

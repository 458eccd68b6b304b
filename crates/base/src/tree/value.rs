//! Read access to a parsed tree.

use crate::tree::json::{self, Filter};
use crate::tree::node::Sort;
use crate::tree::node::{Node, Slice, Tree};
use crate::tree::place::Place;

/// A value of a tree, with the text it was read from.
#[derive(Clone, Copy, Debug)]
pub struct Value<'t> {
    pub(in crate::tree) tree: &'t Tree,
    pub(in crate::tree) text: &'t str,
    pub(in crate::tree) node: usize,
}

impl Tree {
    /// The root value; `None` for an empty tree. `text` must be the text that was parsed.
    pub fn root<'t>(&'t self, text: &'t str) -> Option<Value<'t>> {
        (!self.nodes.is_empty()).then_some(Value { tree: self, text, node: 0 })
    }
}

impl<'t> Value<'t> {
    fn node(self) -> Option<&'t Node> {
        self.tree.nodes.get(self.node)
    }

    fn slice(self, slice: Slice) -> &'t str {
        self.tree.characters(slice, self.text)
    }

    /// The type of the value.
    pub fn sort(self) -> Sort {
        self.node().map_or(Sort::Null, |node| node.sort)
    }

    /// Its key in the parent map; empty for a list item.
    pub fn key(self) -> &'t str {
        self.node().map_or("", |node| self.slice(node.key))
    }

    /// The contents of a string, or a number or boolean as written. `None` for containers and null.
    pub fn str(self) -> Option<&'t str> {
        let node = self.node()?;
        matches!(node.sort, Sort::Text | Sort::Plain).then(|| self.slice(node.value))
    }

    /// The value as an integer.
    pub fn int(self) -> Option<i64> {
        self.str()?.parse().ok()
    }

    /// `true` or `false`.
    pub fn bool(self) -> Option<bool> {
        match self.str()? {
            "true" => Some(true),
            "false" => Some(false),
            _ => None,
        }
    }

    /// The value of a key; `None` if it is missing or null. Ignores case, because kubectl 1.8 printed Go's field names.
    pub fn get(self, key: &str) -> Option<Self> {
        let Children { mut next, after, .. } = self.children();
        while next < after {
            let node = self.tree.nodes.get(next)?;
            // Most keys differ in length, and those that match usually have the same case.
            let matches = |have: &str| have == key || have.eq_ignore_ascii_case(key);
            if node.key.may_have_len(key.len()) && matches(self.slice(node.key)) {
                return (node.sort != Sort::Null).then_some(Self { node: next, ..self });
            }
            next = node.after as usize;
        }
        None
    }

    /// The value at a dotted path such as `spec.nodeName`.
    pub fn at(self, path: &str) -> Option<Self> {
        path.split('.').try_fold(self, Self::get)
    }

    /// The number of values in it, including itself.
    pub fn size(self) -> usize {
        self.node().map_or(0, |node| (node.after as usize).saturating_sub(self.node))
    }

    /// The entries of a map or the items of a list, in order.
    pub fn children(self) -> Children<'t> {
        let after = match self.node() {
            Some(node) if matches!(node.sort, Sort::Map | Sort::List) => node.after as usize,
            _ => 0,
        };
        Children { of: self, next: self.node + 1, after }
    }

    /// The source text of a JSON map and its position, without its key; `None` for other values and truncated maps.
    pub fn as_map_text(self) -> Option<(&'t str, Place)> {
        let node = self.node().filter(|node| node.sort == Sort::Map)?;
        let text = self.slice(node.value);
        let place = Place { start: node.value.at as usize, end: node.value.end() as usize, line: node.line as usize };
        text.ends_with('}').then_some((text, place))
    }

    /// The value with its content. One that the JSON reader has skipped is parsed into `tree` now.
    pub fn unskipped<'u>(self, tree: &'u mut Tree) -> Option<Value<'u>>
    where
        't: 'u,
    {
        let Some(node) = self.node().filter(|node| node.sort == Sort::Skipped) else { return Some(self) };
        json::read(self.text, node.value.at as usize, node.line as usize, Filter::default(), tree).ok()?;
        tree.root(self.text)
    }

    /// The source position, including the key if there is one.
    pub fn place(self) -> Place {
        let Some(node) = self.node() else { return Place::default() };
        let from = if node.key.is_empty() { node.value.at } else { node.key.at };
        Place { start: from as usize, end: node.value.end().max(from) as usize, line: node.line as usize }
    }
}

#[derive(Clone, Debug)]
pub struct Children<'t> {
    of: Value<'t>,
    next: usize,
    after: usize,
}

impl<'t> Iterator for Children<'t> {
    type Item = Value<'t>;

    fn next(&mut self) -> Option<Value<'t>> {
        if self.next >= self.after {
            return None;
        }
        let child = Value { node: self.next, ..self.of };
        self.next = child.node()?.after as usize;
        Some(child)
    }
}

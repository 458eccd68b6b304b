//! Looking into a tree.

use crate::base::tree::node::{Node, Slice, Tree};
use crate::base::tree::place::Place;

/// What kind of value a node is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sort {
    /// Keys with values.
    Map,
    /// Values.
    List,
    /// A text.
    Text,
    /// A number, `true`, `false`: as written.
    Plain,
    /// `null`, `~`, or nothing.
    Null,
    /// A container that was passed over.
    Skipped,
}

/// A value of a tree, with the text it was read from.
#[derive(Clone, Copy, Debug)]
pub struct Value<'t> {
    pub(in crate::base::tree) tree: &'t Tree,
    pub(in crate::base::tree) text: &'t str,
    pub(in crate::base::tree) node: usize,
}

impl<'t> Value<'t> {
    fn node(self) -> Option<&'t Node> {
        self.tree.nodes.get(self.node)
    }

    fn slice(self, slice: Slice) -> &'t str {
        self.tree.characters(slice, self.text)
    }

    /// What kind of value it is.
    pub fn sort(self) -> Sort {
        self.node().map_or(Sort::Null, |node| node.sort)
    }

    /// Its key in the map it belongs to; empty in a list.
    pub fn key(self) -> &'t str {
        self.node().map_or("", |node| self.slice(node.key))
    }

    /// A scalar as text: what stands between the quotes, or the number as written. `None` for containers and null.
    pub fn str(self) -> Option<&'t str> {
        let node = self.node()?;
        matches!(node.sort, Sort::Text | Sort::Plain).then(|| self.slice(node.value))
    }

    /// A whole number.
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

    /// The value of a key; `None` if it is not there or null. Letters of either case match: kubectl 1.8 dumped Go's own names.
    pub fn get(self, key: &str) -> Option<Self> {
        let Children { mut next, after, .. } = self.children();
        while next < after {
            let node = self.tree.nodes.get(next)?;
            // Most keys have another length, and those that match mostly the same letters.
            let matches = |have: &str| have == key || have.eq_ignore_ascii_case(key);
            if node.key.may_have(key.len()) && matches(self.slice(node.key)) {
                return Some(Self { node: next, ..self }).filter(|_| node.sort != Sort::Null);
            }
            next = node.after as usize;
        }
        None
    }

    /// The value behind keys joined by dots: `spec.nodeName`.
    pub fn at(self, path: &str) -> Option<Self> {
        path.split('.').try_fold(self, Self::get)
    }

    /// What a map or list holds, in order.
    pub fn children(self) -> Children<'t> {
        let after = match self.node() {
            Some(node) if matches!(node.sort, Sort::Map | Sort::List) => node.after as usize,
            _ => 0,
        };
        Children { of: self, next: self.node + 1, after }
    }

    /// A map as it stands, which can be read again, and its place without its key; `None` for what is no map, or no whole one.
    pub fn as_map_text(self) -> Option<(&'t str, Place)> {
        let node = self.node().filter(|node| node.sort == Sort::Map)?;
        let text = self.slice(node.value);
        let place = Place { start: node.value.at as usize, end: node.value.end() as usize, line: node.line as usize };
        text.ends_with('}').then_some((text, place))
    }

    /// Where it stands: of a scalar in a map, from its key on.
    pub fn place(self) -> Place {
        let Some(node) = self.node() else { return Place::default() };
        let from = if node.key.is_empty() { node.value.at } else { node.key.at };
        Place { start: from as usize, end: node.value.end().max(from) as usize, line: node.line as usize }
    }
}

/// See [`Value::children`].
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

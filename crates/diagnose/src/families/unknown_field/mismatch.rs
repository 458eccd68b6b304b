//! Compares a manifest with the schema of its kind.

use porthole_base::strings::truncate;
use porthole_model::spec::{Content, Node, is_placeholder};

use crate::facts::api_fields::{Shape, Type};

/// Maximum number of mismatches that are collected in one object.
const MAX_MISMATCHES: usize = 8;
/// kubectl reads YAML 1.1, in which these words are booleans too.
const BOOLEAN_WORDS: [&str; 6] = ["yes", "no", "on", "off", "y", "n"];

/// An unknown field, or a value of the wrong type.
pub(crate) struct Mismatch<'a> {
    pub node: &'a Node,
    /// The maps and lists around it, from the root on.
    pub parents: Vec<(&'a Node, Type)>,
    /// `None` for an unknown field.
    pub expected: Option<Shape>,
}

impl Mismatch<'_> {
    /// `spec.containers.image`.
    pub(crate) fn path(&self) -> String {
        truncate(&joined(self.parents.iter().map(|(node, _)| node.key.as_str()).chain([self.node.key.as_str()])), 160)
    }

    /// The end of the path: `env.value`, or `args[]` for an item of a list.
    pub(crate) fn name(&self) -> String {
        let parent = self.parents.iter().rev().map(|(node, _)| node.key.as_str()).find(|key| !key.is_empty()).unwrap_or_default();
        let name = if self.node.key.is_empty() { format!("{parent}[]") } else { joined([parent, self.node.key.as_str()]) };
        truncate(&name, 80)
    }

    /// Whether giving the field this key is the whole fix.
    pub(crate) fn can_be_renamed(&self, key: &str) -> bool {
        let is_free = |(parent, of): &(&Node, Type)| parent.get(key).is_none() && of.field(key).is_some_and(|it| fits(self.node, it));
        !self.node.key.starts_with('-') && self.parents.last().is_some_and(is_free)
    }
}

/// Keys as a path. Items of lists have no key.
pub(crate) fn joined<'k>(keys: impl IntoIterator<Item = &'k str>) -> String {
    keys.into_iter().filter(|key| !key.is_empty()).collect::<Vec<_>>().join(".")
}

/// The first mismatches of an object, in the order of the text.
pub(crate) fn mismatches(root: &Node, of: Type) -> Vec<Mismatch<'_>> {
    let mut found = Vec::new();
    walk(root, of, &mut Vec::new(), &mut found);
    // A text that was cut off may end in half a word.
    let last = std::iter::successors(Some(root), |node| node.children().last()).last();
    let is_half_word = |text: &str| text.chars().all(char::is_alphabetic) && !matches!(text, "true" | "false");
    found.retain(|it| {
        it.expected.is_none() || !(last.is_some_and(|last| std::ptr::eq(last, it.node)) && it.node.text().is_some_and(is_half_word))
    });
    found
}

fn walk<'a>(node: &'a Node, of: Type, parents: &mut Vec<(&'a Node, Type)>, found: &mut Vec<Mismatch<'a>>) {
    let shape = of.shape();
    if !fits(node, of) {
        found.push(Mismatch { node, parents: parents.clone(), expected: Some(shape) });
        return;
    }
    if shape == Shape::Any {
        return;
    }
    parents.push((node, of));
    // `<<` merges an anchor, and `$patch` is a directive.
    for child in node.children().iter().filter(|it| it.content != Content::Null && it.key != "<<" && !is_placeholder(&it.key)) {
        if found.len() >= MAX_MISMATCHES {
            break;
        }
        let inner = if let Shape::List(inner) | Shape::Map(inner) = shape { Some(inner) } else { of.field(&child.key) };
        match inner {
            Some(inner) => walk(child, inner, parents, found),
            None => found.push(Mismatch { node: child, parents: parents.clone(), expected: None }),
        }
    }
    parents.pop();
}

/// Whether a value may have this type. The values below it are not compared.
pub(crate) fn fits(node: &Node, of: Type) -> bool {
    let shape = of.shape();
    let is_boolean = |text: &str| text.eq_ignore_ascii_case("true") || text.eq_ignore_ascii_case("false");
    shape == Shape::Any
        || match &node.content {
            Content::Null => true,
            Content::Map(_) => matches!(shape, Shape::Map(_) | Shape::Object),
            Content::List(_) => matches!(shape, Shape::List(_)),
            Content::Plain(text) => match shape {
                Shape::Integer => !is_boolean(text),
                Shape::Boolean => is_boolean(text) || is_placeholder(text),
                _ => shape == Shape::Scalar,
            },
            Content::Text(text) => {
                matches!(shape, Shape::String | Shape::Scalar)
                    || is_stand_in(text)
                    || shape == Shape::Boolean && BOOLEAN_WORDS.iter().any(|word| word.eq_ignore_ascii_case(text))
            }
        }
}

/// Whether a text may represent a value of any type: an alias, a placeholder, `PORT_NUMBER`, `xxx`, or a number such as `1_000`.
fn is_stand_in(text: &str) -> bool {
    let is_blank = text.chars().all(|c| c.is_ascii_uppercase() || matches!(c, '_' | '-' | '.' | 'x' | '?'));
    let is_token = text.contains('_') && text.chars().all(|c| c.is_ascii_uppercase() || c.is_ascii_digit() || c == '_');
    is_placeholder(text) || text.starts_with(['*', '@', '#']) || is_blank || is_token
}

//! Builds nodes from the fields of an outline. Entries may be given as options; absent ones are left out.

use porthole_base::span::Span;
use porthole_base::strings::truncate;
use porthole_read::parse::outline::{Field, find};

use crate::spec::{Content, Node};

/// Longer values, such as scripts, are cut.
const MAX_CHARS: usize = 4_000;

pub(super) fn text(key: &str, value: &str, span: Span) -> Node {
    Node::new(key, span, Content::Text(truncate(value, MAX_CHARS)))
}

/// A value that is a number or a boolean if it looks like one.
pub(super) fn scalar(key: &str, value: &str, span: Span) -> Node {
    let is_plain = value.parse::<i64>().is_ok() || matches!(value, "true" | "false");
    if is_plain { Node::new(key, span, Content::Plain(value.to_owned())) } else { text(key, value, span) }
}

pub(crate) fn map<T: Into<Option<Node>>>(key: &str, span: Span, entries: impl IntoIterator<Item = T>) -> Node {
    Node::new(key, span, Content::Map(present(entries)))
}

pub(super) fn list<T: Into<Option<Node>>>(key: &str, span: Span, items: impl IntoIterator<Item = T>) -> Node {
    Node::new(key, span, Content::List(present(items)))
}

/// A map at the line of its first entry; `None` if it has none.
pub(crate) fn group<T: Into<Option<Node>>>(key: &str, entries: impl IntoIterator<Item = T>) -> Option<Node> {
    let entries = present(entries);
    let span = entries.first()?.span;
    Some(Node::new(key, span, Content::Map(entries)))
}

/// A list at the line of its first item; `None` if it has none.
pub(super) fn series<T: Into<Option<Node>>>(key: &str, items: impl IntoIterator<Item = T>) -> Option<Node> {
    let items = present(items);
    let span = items.first()?.span;
    Some(Node::new(key, span, Content::List(items)))
}

fn present<T: Into<Option<Node>>>(all: impl IntoIterator<Item = T>) -> Vec<Node> {
    all.into_iter().filter_map(<T as Into<Option<Node>>>::into).collect()
}

/// A list of the words that commas or spaces separate.
pub(super) fn words(key: &str, value: &str, span: Span) -> Option<Node> {
    series(key, value.split([',', ' ']).filter(|it| !it.is_empty()).map(|it| text("", it, span)))
}

/// The field with that label, if it has a value.
pub(super) fn known<'a>(fields: &'a [Field], label: &str) -> Option<&'a Field> {
    find(fields, label).filter(|it| it.known().is_some())
}

/// The value of a field as a text under the key that the API has for it.
pub(super) fn copied(fields: &[Field], label: &str, key: &str) -> Option<Node> {
    known(fields, label).map(|it| text(key, &it.value, it.span))
}

/// The same for a number or a boolean.
pub(super) fn copied_scalar(fields: &[Field], label: &str, key: &str) -> Option<Node> {
    known(fields, label).map(|it| scalar(key, &it.value, it.span))
}

/// The children of the field with that label.
pub(super) fn below<'a>(fields: &'a [Field], label: &str) -> &'a [Field] {
    find(fields, label).map_or_default(|it| it.children.as_slice())
}

/// These fields and all that are nested in them, in the order of the text.
pub(super) fn lines(fields: &[Field]) -> Vec<&Field> {
    let mut pending: Vec<&Field> = fields.iter().rev().collect();
    let mut all = Vec::new();
    while let Some(field) = pending.pop() {
        all.push(field);
        pending.extend(field.children.iter().rev());
    }
    all
}

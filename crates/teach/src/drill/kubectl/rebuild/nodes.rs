//! Builds nodes from the fields of a description, and puts them into a tree.

use porthole_base::span::Span;
use porthole_base::time::Stamp;
use porthole_model::spec::{Content, Node};
use porthole_read::parse::outline::{Field, find};

/// Converts a printed value to a node with the given key; `None` if the value is not of that type.
pub(super) type Convert = fn(&str, &str, Span) -> Option<Node>;

pub(super) fn text(key: &str, value: &str, span: Span) -> Node {
    Node::new(key, span, Content::Text(value.to_owned()))
}

pub(super) fn map(key: &str, entries: Vec<Node>) -> Node {
    Node::new(key, Span::default(), Content::Map(entries))
}

pub(super) fn list(key: &str, items: Vec<Node>) -> Node {
    Node::new(key, Span::default(), Content::List(items))
}

/// A map of the entries that are present; `None` if none is.
pub(super) fn group(key: &str, entries: impl IntoIterator<Item = Option<Node>>) -> Option<Node> {
    Some(map(key, entries.into_iter().flatten().collect())).filter(|it| !it.children().is_empty())
}

/// A list of the items that are present; `None` if none is.
pub(super) fn series(key: &str, items: impl IntoIterator<Item = Option<Node>>) -> Option<Node> {
    Some(list(key, items.into_iter().flatten().collect())).filter(|it| !it.children().is_empty())
}

pub(super) fn string(key: &str, value: &str, span: Span) -> Option<Node> {
    (!value.is_empty()).then(|| text(key, value, span))
}

pub(super) fn number(key: &str, value: &str, span: Span) -> Option<Node> {
    value.parse::<i64>().ok().map(|it| Node::new(key, span, Content::Plain(it.to_string())))
}

/// A number that the API leaves out when it is zero.
pub(super) fn nonzero(key: &str, value: &str, span: Span) -> Option<Node> {
    number(key, value, span).filter(|_| value != "0")
}

pub(super) fn boolean(key: &str, value: &str, span: Span) -> Option<Node> {
    value.to_ascii_lowercase().parse::<bool>().ok().map(|it| Node::new(key, span, Content::Plain(it.to_string())))
}

/// A time in RFC 3339 and UTC, as the API has it.
pub(super) fn time(key: &str, value: &str, span: Span) -> Option<Node> {
    // kubectl prints an unset time as the year 1, which is not parsed.
    let utc = Stamp::parse(value)?.utc();
    Some(text(key, &utc.replace(" UTC", "Z").replace(' ', "T"), span))
}

/// The value of the field with that label, under the key that the API has for it.
pub(super) fn copied(fields: &[Field], label: &str, key: &str, convert: Convert) -> Option<Node> {
    let field = find(fields, label)?;
    convert(key, field.known()?, field.span)
}

/// The children of the field with that label.
pub(super) fn below<'a>(fields: &'a [Field], label: &str) -> &'a [Field] {
    find(fields, label).map_or_default(|it| it.children.as_slice())
}

/// The entry of a map with that key.
pub(super) fn entry<'a>(node: &'a mut Node, key: &str) -> Option<&'a mut Node> {
    let Content::Map(entries) = &mut node.content else { return None };
    entries.iter_mut().find(|it| it.key == key)
}

/// Sets an entry of the map at `path`, such as `spec.strategy`, and creates the maps on the way.
pub(super) fn put(root: &mut Node, path: &str, value: Option<Node>) {
    let (Content::Map(entries), Some(value)) = (&mut root.content, value) else { return };
    if path.is_empty() {
        entries.retain(|it| it.key != value.key);
        entries.push(value);
        return;
    }
    let (key, rest) = path.split_once('.').unwrap_or((path, ""));
    if entries.iter().all(|it| it.key != key) {
        entries.push(map(key, Vec::new()));
    }
    if let Some(inner) = entries.iter_mut().find(|it| it.key == key) {
        put(inner, rest, Some(value));
    }
}

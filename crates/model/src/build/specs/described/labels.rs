//! Labels, annotations and selectors as kubectl prints them.

use porthole_base::span::Span;
use porthole_read::parse::describe::reading::indent;
use porthole_read::parse::outline::Field;

use crate::build::specs::described::nodes::{group, map, series, text, words};
use crate::spec::{Content, Node};

/// `app=web,tier=front`, or one pair on each line.
pub(crate) fn pairs(key: &str, field: &Field) -> Option<Node> {
    let terms = field.values().flat_map(|(line, span)| line.split([',', '\n']).map(move |term| (term, span)));
    let mut node = group(key, terms.map(|(term, span)| pair(term, span)))?;
    node.span = field.span;
    Some(node)
}

fn pair(term: &str, span: Span) -> Option<Node> {
    let (key, value) = term.trim().split_once('=')?;
    is_key(key).then(|| text(key, value, span))
}

fn is_key(key: &str) -> bool {
    !key.is_empty() && key.chars().all(|it| it.is_ascii_alphanumeric() || matches!(it, '-' | '_' | '.' | '/'))
}

/// `key: value` on each line, or `key=value` in old releases. A long value is printed truncated below its key, and is left out.
pub(super) fn annotations(field: &Field) -> Option<Node> {
    let column = field.raw.len().saturating_sub(field.value.len());
    let further = field.children.iter().filter(|it| indent(&it.raw) == column).map(|it| (it.value.as_str(), it.span));
    let entries = std::iter::once((field.value.as_str(), field.span)).chain(further).map(|(line, span)| {
        let (key, value) = line.split_once([':', '=']).filter(|(key, _)| is_key(key))?;
        match value.trim() {
            _ if key == "kubectl.kubernetes.io/last-applied-configuration" => None,
            "" => Some(Node::new(key, span, Content::Null)),
            value => Some(text(key, value, span)),
        }
    });
    group("annotations", entries)
}

/// `app=web,tier in (front,edge)` as `matchLabels` and `matchExpressions`. `<none>` is the selector without requirements.
/// `None` if any term cannot be read, since the others alone would select too much.
pub(crate) fn selector(key: &str, printed: &str, span: Span) -> Option<Node> {
    if printed.starts_with("<none>") {
        return Some(Node::new(key, span, Content::Map(Vec::new())));
    }
    let (mut labels, mut expressions) = (Vec::new(), Vec::new());
    for term in terms(printed) {
        match pair(term, span) {
            Some(label) => labels.push(label),
            None => expressions.push(expression(term.trim(), span)?),
        }
    }
    group(key, [group("matchLabels", labels), series("matchExpressions", expressions)])
}

/// Splits at the commas outside of parentheses.
fn terms(printed: &str) -> Vec<&str> {
    let mut is_inside = false;
    let ends_term = |it: char| {
        is_inside = it == '(' || is_inside && it != ')';
        it == ',' && !is_inside
    };
    printed.split(ends_term).collect()
}

fn expression(term: &str, span: Span) -> Option<Node> {
    let (key, operator, values) = if let Some((key, values)) = term.split_once(" notin (") {
        (key, "NotIn", values.strip_suffix(')')?)
    } else if let Some((key, values)) = term.split_once(" in (") {
        (key, "In", values.strip_suffix(')')?)
    } else if let Some(key) = term.strip_prefix('!') {
        (key, "DoesNotExist", "")
    } else {
        (term, "Exists", "")
    };
    is_key(key)
        .then(|| map("", span, [Some(text("key", key, span)), Some(text("operator", operator, span)), words("values", values, span)]))
}

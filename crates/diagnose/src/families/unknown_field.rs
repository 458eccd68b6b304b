//! Fields that do not fit the schema of their kind, in a manifest or in an error of the API server.

pub(crate) mod explanation;
pub(crate) mod mismatch;

use porthole_base::span::Span;
use porthole_model::spec::{Content, Node};

use self::explanation::{Explanation, explain};
use self::mismatch::Mismatch;
use crate::facts::api_fields::{Shape, newest, root_type};
use crate::families::refused_pods::between;

/// For an error about an unknown field, the value of the slot `right_name` or `right_place`.
pub(crate) fn rejected(message: &str, slot: &str) -> Option<String> {
    let field = between(message, "unknown field \"", "\"").filter(|_| slot.starts_with("right_"))?;
    // kubectl's own validation named the parent separately.
    let parent = between(message, "ValidationError(", ")").or_else(|| between(message, "handled as a ", ":"))?;
    let path = format!("{parent}.{field}");
    let nodes: Vec<Node> =
        path.split('.').map(|step| Node::new(step.split('[').next().unwrap_or(step), Span::default(), Content::Null)).collect();
    let [kind, steps @ .., node] = nodes.as_slice() else { return None };
    let (root, mut of) = (Node::new("", Span::default(), Content::Null), root_type(newest(&kind.key)?.api_version, &kind.key)?);
    let mut parents = vec![(&root, of)];
    for step in steps {
        let inner = of.field(&step.key)?;
        of = if let Shape::List(item) = inner.shape() { item } else { inner };
        parents.push((step, of));
    }
    // The newest release may know a field that this cluster does not.
    match (slot, explain(&Mismatch { node, parents, expected: None }).filter(|_| of.field(&node.key).is_none())?) {
        ("right_name", Explanation::Spelling(name) | Explanation::Replaced(name)) => Some(name.to_owned()),
        ("right_place", Explanation::Misplaced(place)) => Some(mismatch::joined([place.as_str(), &node.key])),
        _ => None,
    }
}

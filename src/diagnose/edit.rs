//! A fix as a change to one of the user's own lines.

use crate::model::spec::{Node, Spec};
use crate::span::Span;
use crate::wire;

/// A change to one line of YAML or JSON.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Edit {
    /// The line.
    pub span: Span,
    /// The key of the field on that line; empty for an item of a list.
    key: String,
    change: Change,
}

wire! { struct Edit { span, key, change } }

#[derive(Clone, Debug, PartialEq, Eq)]
enum Change {
    /// Removes the line.
    Remove,
    /// Replaces the first text by the second in the value.
    Value(String, String),
    /// Gives the field another key.
    Key(String),
    /// Adds a sibling with this key and value.
    Add(String, String),
}

wire! { enum Change { Remove, Value(old, new), Key(new), Add(key, value) } }

/// Each constructor returns `None` for an object whose lines the user cannot edit, such as a description.
impl Edit {
    /// Gives a scalar another value.
    pub(crate) fn set(spec: &Spec, field: &Node, value: &str) -> Option<Self> {
        Self::replace(spec, field, field.text()?, value)
    }

    /// Replaces a part of a scalar, such as the host in a URL.
    pub(crate) fn replace(spec: &Spec, field: &Node, old: &str, new: &str) -> Option<Self> {
        Self::new(spec, field, Change::Value(old.to_owned(), new.to_owned()))
    }

    /// Gives a field another key.
    pub(crate) fn rename(spec: &Spec, field: &Node, key: &str) -> Option<Self> {
        Self::new(spec, field, Change::Key(key.to_owned()))
    }

    /// Adds a field to the map that has the scalar `sibling`. `value` is written as it is, so `""` needs its quotes.
    pub(crate) fn add(spec: &Spec, sibling: &Node, key: &str, value: &str) -> Option<Self> {
        sibling.text()?;
        Self::new(spec, sibling, Change::Add(key.to_owned(), value.to_owned()))
    }

    /// Removes a scalar field.
    pub(crate) fn remove(spec: &Spec, field: &Node) -> Option<Self> {
        field.text()?;
        Self::new(spec, field, Change::Remove)
    }

    fn new(spec: &Spec, field: &Node, change: Change) -> Option<Self> {
        spec.is_editable().then(|| Self { span: field.span, key: field.key.clone(), change })
    }
}

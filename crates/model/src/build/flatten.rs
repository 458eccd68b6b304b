//! An API object → its fields by path: `spec.replicas`, `spec.template.spec.containers.0.image`.

use std::fmt::Write as _;

use porthole_base::kind::Kind;
use porthole_base::order::Map;
use porthole_base::order::SharedSort;
use porthole_base::span::Seen;
use porthole_base::tree::{Sort, Value};
use porthole_read::parse::record::{Object, Places};

/// Maximum number of fields of an object, and again of its status. The largest parts are left out first.
const MAX_FIELDS: usize = 600;
/// Longer values are cut, because a ConfigMap may contain whole files.
const MAX_VALUE_LEN: usize = 4_000;

/// The scalar fields of an object. For Secrets only the names of the keys, never their values.
pub(super) fn flatten(object: Object<'_>, kind: &Kind) -> Map<String, Seen<String>> {
    let mut fields: Vec<(String, Seen<String>)> = Vec::new();
    let mut path = String::new();
    let secret = *kind == Kind::Secret;
    for child in smallest_first(object.value).filter(|child| !matches!(child.key(), "kind" | "apiVersion" | "status")) {
        walk(object.places, child, &mut path, secret && matches!(child.key(), "data" | "stringData"), &mut fields);
    }
    let mut status = Vec::new();
    for child in object.value.children().filter(|child| child.key() == "status") {
        walk(object.places, child, &mut path, false, &mut status);
    }
    fields.into_iter().chain(status).collect()
}

/// The fields of a part of an object, without those under the given keys.
pub(super) fn flatten_at(value: Value<'_>, places: &dyn Places, skip: &[&str]) -> Map<String, Seen<String>> {
    let mut fields = Vec::new();
    let mut path = String::new();
    for child in value.children().filter(|child| !skip.contains(&child.key())) {
        walk(places, child, &mut path, false, &mut fields);
    }
    fields.into_iter().collect()
}

/// The entries of a map. If it exceeds the limit, one long list must not crowd out the fields after it.
fn smallest_first(map: Value<'_>) -> impl Iterator<Item = Value<'_>> {
    let mut entries: Vec<Value<'_>> = map.children().collect();
    if map.size() > MAX_FIELDS {
        entries.order_by_key(|it| it.size());
    }
    entries.into_iter()
}

fn walk(places: &dyn Places, value: Value<'_>, path: &mut String, hidden: bool, fields: &mut Vec<(String, Seen<String>)>) {
    if fields.len() >= MAX_FIELDS || value.key() == "managedFields" {
        return;
    }
    let length = path.len();
    if !path.is_empty() {
        path.push('.');
    }
    path.push_str(value.key());
    below(places, value, path, hidden, fields);
    path.truncate(length);
}

fn below(places: &dyn Places, value: Value<'_>, path: &mut String, hidden: bool, fields: &mut Vec<(String, Seen<String>)>) {
    match value.sort() {
        Sort::Map => {
            for child in smallest_first(value) {
                walk(places, child, path, hidden, fields);
            }
        }
        Sort::List => {
            for (at, child) in value.children().enumerate().take(MAX_FIELDS.saturating_sub(fields.len())) {
                let length = path.len();
                let _ = write!(path, ".{at}");
                below(places, child, path, hidden, fields);
                path.truncate(length);
            }
        }
        Sort::Text | Sort::Plain => {
            let text = value.str().filter(|_| !hidden).unwrap_or_default();
            let end = (0..=MAX_VALUE_LEN.min(text.len())).rev().find(|at| text.is_char_boundary(*at)).unwrap_or(0);
            fields.push((path.clone(), Seen::new(text.get(..end).unwrap_or_default().to_owned(), places.span(value.place()))));
        }
        Sort::Null | Sort::Skipped => {}
    }
}

//! Conditions that were copied without the head of their object. They mean the same in every kind.

use porthole_base::kind::Kind;
use porthole_base::order::Map;
use porthole_base::span::Seen;
use porthole_read::parse::outline::{Field, find};
use porthole_read::parse::record::Described;

use crate::build::other::CUSTOM;
use crate::cluster::Other;
use crate::object_ref::{NAME, ObjectRef};

/// The object that a part of a description with such conditions belongs to; `None` for a whole object or a built-in kind.
pub(super) fn object(it: &Described) -> Option<Other> {
    let kind = Kind::parse(if it.resource.is_empty() { CUSTOM } else { &it.resource });
    let has_head = !it.name.is_empty() && find(&it.fields, "Status").is_some_and(|status| !status.children.is_empty());
    if has_head || !matches!(kind, Kind::Other(_)) || find(&it.fields, "API Version").is_some() {
        return None;
    }
    let (mut fields, mut count) = (Map::new(), 0);
    read(&it.fields, &mut fields, &mut count);
    let name = if it.name.is_empty() { NAME } else { &it.name };
    let id = ObjectRef { kind, namespace: it.namespace.clone(), name: name.to_owned() };
    (count > 0).then(|| Other { id, fields, sightings: vec![it.span] })
}

/// Stores conditions under their API paths. kubectl prints the fields of each in alphabetical order, so `Type` comes last.
fn read(described: &[Field], fields: &mut Map<String, Seen<String>>, count: &mut usize) {
    let seen = |field: &Field| Seen::new(field.values().map(|(value, _)| value).collect::<Vec<_>>().join(" "), field.span);
    for item in described.split_inclusive(|field| field.key == "Type") {
        let last = |key: &str| item.iter().rfind(|field| field.key == key);
        if last("Type").is_some() && last("Status").is_some_and(|it| matches!(it.value.as_str(), "True" | "False" | "Unknown")) {
            for field in ["Type", "Status", "Reason", "Message"].into_iter().filter_map(last) {
                fields.insert(format!("status.conditions.{count}.{}", field.key.to_ascii_lowercase()), seen(field));
            }
            *count += 1;
        }
    }
    if let Some(phase) = find(described, "Phase") {
        fields.insert("status.phase".to_owned(), seen(phase));
    }
    for field in described.iter().filter(|field| field.key != "Events") {
        read(&field.children, fields, count);
    }
}

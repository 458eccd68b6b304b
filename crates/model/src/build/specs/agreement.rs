//! Whether a table or a description agrees with a more detailed declaration of the same object.

use porthole_redact::MASK;

use crate::spec::{Content, Form, Node, Spec};

/// Fields that kubectl prints exactly as they are declared. It rewrites others, such as quantities and scripts.
const VERBATIM: [&str; 10] =
    ["selector", "labels", "nodeSelector", "image", "port", "targetPort", "name", "key", "claimName", "secretName"];

/// Whether the older spec is still the best account of its object.
pub(super) fn still_holds(older: &Spec, newer: &Spec) -> bool {
    let has_less_detail = newer.form < Form::Live && newer.form < older.form
        || newer.form != Form::Manifest && newer.root.get("spec").is_none() && older.root.get("spec").is_some();
    has_less_detail && !older.root.get("spec").zip(newer.root.get("spec")).is_some_and(|(old, new)| contradict(old, new, false))
}

/// Whether the newer node has every field and item of the older one. A mask stands for any value.
pub(super) fn is_repeated(older: &Node, newer: &Node) -> bool {
    match (&older.content, &newer.content) {
        (Content::Map(fields), Content::Map(_)) => {
            fields.iter().all(|field| newer.get(&field.key).map_or(field.content == Content::Null, |its| is_repeated(field, its)))
        }
        (Content::List(items), Content::List(others)) => {
            let mut rest = others.iter();
            items.iter().all(|item| rest.any(|its| is_repeated(item, its)))
        }
        _ if !older.children().is_empty() => false,
        _ => older.text().is_none_or(|own| own.contains(MASK) || newer.text().is_some_and(|its| its == own || its.contains(MASK))),
    }
}

fn contradict(one: &Node, other: &Node, is_verbatim: bool) -> bool {
    let is_verbatim = is_verbatim || VERBATIM.contains(&one.key.as_str());
    match (&one.content, &other.content) {
        (Content::Map(fields), Content::Map(others)) => {
            let is_selector = one.key == "selector" && fields.iter().chain(others).all(|field| field.text().is_some());
            is_selector && fields.len() != others.len()
                || fields.iter().any(|field| other.get(&field.key).map_or(is_selector, |its| contradict(field, its, is_verbatim)))
        }
        // Only a single item is certainly the same one, because admission adds items.
        (Content::List(items), Content::List(others)) => match (items.as_slice(), others.as_slice()) {
            ([item], [its]) if item.text_at("name").zip(its.text_at("name")).is_none() => contradict(item, its, is_verbatim),
            _ => items.iter().zip(others).any(|(item, its)| {
                item.text_at("name").is_some() && item.text_at("name") == its.text_at("name") && contradict(item, its, is_verbatim)
            }),
        },
        _ => is_verbatim && one.text().zip(other.text()).is_some_and(|(own, its)| own != its && !own.contains(MASK) && !its.contains(MASK)),
    }
}

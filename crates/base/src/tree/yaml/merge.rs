//! Merge keys: `<<: *defaults` adds the entries that a map does not have itself. Source: yaml.org/type/merge.html.

use std::collections::BTreeSet;

use memchr::memmem;

use crate::tree::node::{Node, Sort, Tree, to_u32};
use crate::tree::value::Value;

/// Replaces each merge key by the entries of its maps.
pub(super) fn expand(text: &str, tree: &mut Tree) {
    if memmem::find(text.as_bytes(), b"<<").is_none() {
        return;
    }
    let mut nodes = Vec::with_capacity(tree.nodes.len());
    if let Some(root) = tree.root(text) {
        write(root, &mut nodes);
    }
    tree.nodes = nodes;
}

fn write(value: Value<'_>, out: &mut Vec<Node>) {
    let at = out.len();
    out.extend(value.tree.nodes.get(value.node));
    let mut children = Vec::new();
    if value.sort() == Sort::Map && value.children().any(is_merge) {
        add_entries(value, &mut BTreeSet::new(), &mut children);
    } else {
        children.extend(value.children());
    }
    for child in children {
        write(child, out);
    }
    let after = to_u32(out.len());
    if let Some(node) = out.get_mut(at) {
        node.after = after;
    }
}

/// An alias that could not be expanded counts too: its entries are unknown.
fn is_merge(entry: Value<'_>) -> bool {
    entry.key() == "<<" && matches!(entry.sort(), Sort::Map | Sort::List | Sort::Skipped)
}

/// A map's own entries win over merged ones, and those of an earlier map in a list over those of a later one.
fn add_entries<'t>(map: Value<'t>, keys: &mut BTreeSet<&'t str>, entries: &mut Vec<Value<'t>>) {
    entries.extend(map.children().filter(|it| !is_merge(*it) && keys.insert(it.key())));
    for merge in map.children().filter(|it| is_merge(*it)) {
        let maps: Vec<Value<'t>> = if merge.sort() == Sort::List { merge.children().collect() } else { vec![merge] };
        for merged in maps.into_iter().filter(|it| it.sort() == Sort::Map) {
            add_entries(merged, keys, entries);
        }
    }
}

//! Conditions of a node copied without its name. People who ask about a node often leave out the beginning of its description.

use std::collections::BTreeSet;

use porthole_read::parse::outline::find;
use porthole_read::parse::record::Described;

use crate::build::observed::{Observation, Observed};
use crate::node::Node;
use crate::object_ref::{NODE, ObjectRef};

/// Whether a fragment of a description is about a node without naming it.
pub(in crate::build) fn describes_nameless_node(it: &Described) -> bool {
    it.resource == "nodes" && it.name.is_empty() && find(&it.fields, "Conditions").is_some()
}

/// Finds the node: the only one whose readiness matches the conditions. If several match, the fragment is dropped.
pub(super) fn name(seen: &mut Vec<Observed>) {
    let node = |it: &Observed| match &it.what {
        Observation::Node(node) => Some((node.id.name.clone(), node.is_ready())),
        _ => None,
    };
    let nodes: Vec<(String, Option<bool>)> = seen.iter().filter_map(node).collect();
    if nodes.iter().all(|(name, _)| !name.is_empty()) {
        return;
    }
    seen.retain_mut(|it| {
        let Observation::Node(own) = &mut it.what else { return true };
        if !own.id.name.is_empty() {
            return true;
        }
        let fits = |ready: Option<bool>| ready.is_none() || ready == own.is_ready();
        let like: BTreeSet<&str> =
            nodes.iter().filter(|(name, ready)| !name.is_empty() && fits(*ready)).map(|(name, _)| name.as_str()).collect();
        let alone = nodes.iter().all(|(name, _)| name.is_empty());
        let mut like = like.iter();
        let name = if alone { Some(NODE) } else { like.next().copied().filter(|_| like.next().is_none()) };
        if let Some(name) = name {
            rename(own, name);
        }
        name.is_some()
    });
}

fn rename(node: &mut Node, name: &str) {
    node.id = ObjectRef::node(name);
}

//! What each output is about, if it does not say so itself.
//!
//! Names and paths come first, because sightings are merged by their object. A selector or a guess needs the merged states.

mod by_path;
mod nameless;
mod nameless_node;
mod of_logs;

pub(super) use self::nameless::without_name;
pub(super) use self::nameless_node::describes_nameless_node;
use crate::model::build::namespace::{Namespaces, fill_namespace};
use crate::model::build::observed::{Observation, Observed};
use crate::model::build::part::Parts;
use crate::model::cluster::Cluster;
use crate::model::object_ref::ObjectRef;

pub(super) fn from_names(seen: &mut Vec<Observed>, parts: &Parts) {
    nameless_node::name(seen);
    by_path::name(seen, parts);
    // A table that gets its namespace from a description can pass it on to another table of the same pods.
    if infer_namespaces(seen) {
        infer_namespaces(seen);
    }
}

pub(super) fn from_states(cluster: &mut Cluster, parts: &Parts) {
    nameless::name(cluster);
    of_logs::name(cluster, parts);
}

/// Fills in the namespaces of objects from tables that do not print them. Returns whether it found any.
fn infer_namespaces(seen: &mut [Observed]) -> bool {
    let mut known = Namespaces::default();
    for (part, id) in seen.iter().filter_map(|it| Some((it.part, it.what.id()?))) {
        known.add_object(part, id);
    }
    for id in seen.iter().filter_map(|it| it.what.object()) {
        known.add_namespaced(id);
    }
    // `kubectl logs web-1 -n shop` reveals the namespace of a table that was pasted without its command.
    for it in seen.iter() {
        if let Observation::Log(log) = &it.what
            && let (Some(namespace), Some(name)) = (&log.namespace, &log.name)
        {
            known.add_namespaced(&ObjectRef::pod(Some(namespace), name.as_str()));
        }
    }
    let of_parts = known.resolve();
    for it in seen {
        fill_namespace(it, &of_parts);
    }
    !of_parts.is_empty()
}

//! The references of a cluster as plain lists.

use crate::cluster::Cluster;
use crate::object_ref::ObjectRef;
use crate::spec::Node;

/// Each workload with a Service, pod or outside host that it calls, and the port if it is known.
pub fn calls(cluster: &Cluster) -> Vec<(&ObjectRef, &ObjectRef, Option<i64>)> {
    let calls = cluster.graph.references().iter().filter(|it| it.relation.is_call());
    calls.map(|it| (&it.from, &it.wanted, it.port.as_ref().and_then(Node::int))).collect()
}

/// Each object that holds a reference or makes a call, with the objects at which that ends.
pub fn references(cluster: &Cluster) -> Vec<(&ObjectRef, Vec<&ObjectRef>)> {
    cluster.graph.references().iter().map(|it| (&it.from, it.ends().iter().collect())).collect()
}

//! The calls of a cluster as a plain list.

use crate::model::cluster::Cluster;
use crate::model::graph::Relation;
use crate::model::object_ref::ObjectRef;
use crate::model::spec::Node;

/// Each workload with a Service that it calls, and the port if it is known.
pub fn calls(cluster: &Cluster) -> Vec<(&ObjectRef, &ObjectRef, Option<i64>)> {
    let calls = cluster.graph.links().iter().filter(|it| it.relation == Relation::Calls);
    calls.map(|it| (&it.from, &it.wanted, it.port.as_ref().and_then(Node::int))).collect()
}

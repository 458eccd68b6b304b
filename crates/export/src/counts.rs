//! The cluster in numbers; `None` for what the text does not show.

use std::collections::BTreeMap;

use porthole_model::cluster::Cluster;
use porthole_model::node::Node;
use serde::Serialize;

/// Numbers of nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(crate) struct NodeCounts {
    /// Nodes in the text.
    pub total: usize,
    /// Control-plane nodes; `None` if the roles of some node are unknown.
    pub control_plane: Option<usize>,
    /// All the others.
    pub worker: Option<usize>,
    /// Ready nodes; `None` if the status of some node is unknown.
    pub ready: Option<usize>,
}

impl NodeCounts {
    /// Counts the nodes of a cluster.
    pub(crate) fn new(cluster: &Cluster) -> Self {
        let total = cluster.nodes.len();
        let roles_known = total > 0 && cluster.nodes.values().all(|node| node.roles_seen.is_some());
        let control_plane = roles_known.then(|| cluster.nodes.values().filter(|node| node.is_control_plane()).count());
        let ready: Option<Vec<bool>> = cluster.nodes.values().map(Node::is_ready).collect();
        Self {
            total,
            control_plane,
            worker: control_plane.map(|control_planes| total - control_planes),
            ready: ready.filter(|_| total > 0).map(|all| all.into_iter().filter(|ready| *ready).count()),
        }
    }
}

/// Pods by STATUS, without those of unknown status.
pub(crate) fn pods_by_status(cluster: &Cluster) -> BTreeMap<&str, usize> {
    let mut counts = BTreeMap::new();
    // The pods that are not noteworthy are all Running, and nearly all pods are among them.
    counts.extend(Some(("Running", cluster.pods.len().saturating_sub(cluster.noteworthy.len()))).filter(|(_, count)| *count > 0));
    for status in cluster.noteworthy_pods().filter_map(|pod| pod.status.as_ref()) {
        *counts.entry(status.value.as_str()).or_default() += 1;
    }
    counts
}

/// Objects by kind.
pub(crate) fn objects_by_kind(cluster: &Cluster) -> BTreeMap<&str, usize> {
    let mut counts = BTreeMap::new();
    let nodes = cluster.nodes.values().map(|node| &node.id);
    for object in nodes.chain(cluster.pods.keys()).chain(cluster.others.keys()) {
        *counts.entry(object.kind.name()).or_default() += 1;
    }
    counts
}

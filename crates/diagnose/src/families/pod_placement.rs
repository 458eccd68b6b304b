//! The node of each pod: from its row, or from the name of a static pod.

use std::collections::{BTreeMap, BTreeSet};

use porthole_model::cluster::Cluster;
use porthole_model::component::Placement;
use porthole_model::pod::Pod;

use crate::read::scheduler::is_unscheduled;

/// The pods without a node in their row.
#[derive(Debug)]
pub struct Placing<'a> {
    /// Static pods whose names end with that of a node, by node.
    pub(crate) by_name: BTreeMap<&'a str, Vec<&'a Pod>>,
    /// Pods that wait for a node.
    pub waiting: Vec<&'a Pod>,
    /// Pods on an unknown node.
    pub unplaced: Vec<&'a Pod>,
}

/// Assigns every pod to a node, or to the waiting or unplaced pods.
pub fn place_pods(cluster: &Cluster) -> Placing<'_> {
    let members = cluster.topology.control_plane.iter().map(|it| &it.node);
    let all: BTreeSet<&str> = cluster.nodes.keys().chain(cluster.on_node.keys()).chain(members).map(String::as_str).collect();
    let mut placing = Placing { by_name: BTreeMap::new(), waiting: Vec::new(), unplaced: Vec::new() };
    for pod in cluster.pods.values().filter(|it| it.node.is_none()) {
        match static_node(pod, &all) {
            Some(name) => placing.by_name.entry(name).or_default().push(pod),
            None if is_unscheduled(pod) && pod.status.is_some() => placing.waiting.push(pod),
            None => placing.unplaced.push(pod),
        }
    }
    placing
}

/// The node of a static pod, whose name ends with that of the node.
fn static_node<'a>(pod: &Pod, nodes: &BTreeSet<&'a str>) -> Option<&'a str> {
    let is_static = pod.component.as_ref().is_some_and(|it| it.placement == Placement::Static);
    // The longest match comes first.
    let mut ends = pod.id.name.match_indices('-').filter(|_| is_static).filter_map(|(at, _)| pod.id.name.get(at + 1..));
    ends.find_map(|end| nodes.get(end).copied())
}

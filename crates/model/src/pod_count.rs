//! How many pods a text shows, for the sentences that say what was read.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::cluster::Cluster;
use crate::pod::Pod;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PodCount {
    /// Those with a state. A pod that only an event or a log names does not count.
    pub total: usize,
    pub ready: usize,
    /// The nodes that they run on; 0 unless the text shows the node of each.
    pub nodes: usize,
}

impl PodCount {
    pub fn new(cluster: &Cluster) -> Self {
        let has_state = |pod: &Pod| pod.status.is_some() || pod.is_ready().is_some();
        // Looking up the node of every pod would be slow, and few nodes are lost.
        let lost: BTreeSet<&str> = cluster.nodes.values().filter(|node| cluster.is_lost(node)).map(|node| node.id.name.as_str()).collect();
        let is_plainly_ready = |pod: &Pod| pod.merely_runs() && pod.node_name().is_some_and(|node| !lost.contains(node));
        let (mut count, mut are_all_placed) = (Self::default(), true);
        for pod in cluster.pods.values().filter(|pod| has_state(pod)) {
            count.total += 1;
            count.ready += usize::from(is_plainly_ready(pod) || cluster.is_serving(pod) == Some(true));
            are_all_placed &= pod.node.is_some();
        }
        if are_all_placed {
            count.nodes = cluster.on_node.keys().filter(|node| cluster.pods_on(node).any(has_state)).count();
        }
        count
    }
}

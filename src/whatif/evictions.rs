//! The brakes of the node controller: where many nodes fail at once, the fault is more likely in the network than in the nodes, and pods
//! stay where they are. Source: `ComputeZoneState` and `handleDisruption` of the node lifecycle controller.

use crate::base::kind::Kind;
use crate::base::order::{Map, Set};
use crate::model::cluster::Cluster;
use crate::model::node::Node;
use crate::model::node_group;

/// A zone with more nodes is slowed down, not stopped. Source: `--large-cluster-size-threshold`.
const LARGE: usize = 50;
/// In a zone of several failed nodes, so many of a hundred are too many. Source: `--unhealthy-zone-threshold`.
const PERCENT: usize = 55;

/// What the controller does with the pods of a lost node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Brake {
    /// It gives up a node every 10 seconds.
    None,
    /// A node every 100 seconds.
    Slow,
    /// None, since too many nodes of the zone are not ready.
    Zone {
        /// How many are not.
        lost: usize,
        /// Of so many.
        of: usize,
    },
    /// None, since no node of the cluster is ready.
    All,
}

/// The nodes of each zone: how many there are, and how many are not ready already.
#[derive(Debug)]
pub struct Zones {
    zones: Map<String, (usize, usize)>,
    /// Whether all nodes are in the text.
    pub complete: bool,
}

/// The zone of a node; all without one are in the same.
fn zone(node: &Node) -> String {
    let region = node.labels.get("topology.kubernetes.io/region").map_or("", String::as_str);
    format!("{region}:{}", node_group::value(node, "zone").unwrap_or_default())
}

/// Whether the controller counts it.
fn counts(node: &Node) -> bool {
    !node.labels.contains_key("node.kubernetes.io/exclude-disruption")
}

impl Zones {
    /// Counts the nodes of a cluster.
    pub fn new(cluster: &Cluster) -> Self {
        let mut zones: Map<String, (usize, usize)> = Map::new();
        for node in cluster.nodes.values().filter(|node| counts(node)) {
            let zone = zones.slot(zone(node), || (0, 0));
            zone.0 += 1;
            zone.1 += usize::from(node.is_ready() == Some(false));
        }
        Self { zones, complete: cluster.scope.covers_all(&Kind::Node) }
    }

    /// The brake on the first of these nodes, once all of them are silent.
    pub fn brake(&self, cluster: &Cluster, silent: &Set<&str>) -> Brake {
        let mut after = self.zones.clone();
        let lost: Vec<&Node> = silent.iter().filter_map(|name| cluster.nodes.get(*name)).filter(|node| counts(node)).collect();
        for node in lost.iter().filter(|node| node.is_ready() != Some(false)) {
            after.slot(zone(node), || (1, 0)).1 += 1;
        }
        if !self.complete {
            return Brake::None;
        }
        if after.values().all(|(all, lost)| all == lost) {
            return Brake::All;
        }
        let Some((all, lost)) = lost.first().and_then(|node| after.get(&zone(node))).copied() else { return Brake::None };
        // A zone without any ready node is emptied at the usual pace while others work.
        if lost <= 2 || lost == all || lost * 100 < all * PERCENT {
            Brake::None
        } else if all > LARGE {
            Brake::Slow
        } else {
            Brake::Zone { lost, of: all }
        }
    }
}

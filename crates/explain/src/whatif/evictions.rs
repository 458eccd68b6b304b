//! The node controller's eviction limits. When many nodes fail at once, a network fault is more likely, so evictions slow down or stop.
//! Source: `ComputeZoneState` and `handleDisruption` of the node lifecycle controller.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::kind::Kind;
use porthole_model::cluster::Cluster;
use porthole_model::node::Node;
use porthole_model::node_group;

/// In a zone with more nodes, evictions slow down instead of stopping. Source: `--large-cluster-size-threshold`.
const LARGE_ZONE_NODES: usize = 50;
/// The share of failed nodes at which a zone is unhealthy. Source: `--unhealthy-zone-threshold`.
const UNHEALTHY_PERCENT: usize = 55;

/// How the node controller limits evictions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum EvictionLimit {
    /// The normal rate: one node every 10 seconds.
    None,
    /// One node every 100 seconds.
    Slow,
    /// No evictions, because too many nodes in the zone are not ready.
    Zone {
        /// Number of nodes that are not ready.
        lost: usize,
        /// Number of nodes in the zone.
        of: usize,
    },
    /// No evictions, because no node in the cluster is ready.
    All,
}

/// For each zone, the number of nodes and how many of them are already not ready.
#[derive(Debug)]
pub(crate) struct Zones {
    zones: BTreeMap<String, (usize, usize)>,
    /// Whether all nodes are in the text.
    pub complete: bool,
}

/// The zone key of a node. Nodes without zone labels share one key.
fn zone(node: &Node) -> String {
    let region = node.labels.get("topology.kubernetes.io/region").map_or("", String::as_str);
    format!("{region}:{}", node_group::value(node, "zone").unwrap_or_default())
}

/// Whether the node counts towards the health of its zone.
fn counts(node: &Node) -> bool {
    !node.labels.contains_key("node.kubernetes.io/exclude-disruption")
}

impl Zones {
    /// Counts the nodes of a cluster.
    pub(crate) fn new(cluster: &Cluster) -> Self {
        let mut zones: BTreeMap<String, (usize, usize)> = BTreeMap::new();
        for node in cluster.nodes.values().filter(|node| counts(node)) {
            let zone = zones.entry(zone(node)).or_default();
            zone.0 += 1;
            zone.1 += usize::from(node.is_ready() == Some(false));
        }
        Self { zones, complete: cluster.scope.covers_all(&Kind::Node) }
    }

    /// The limit for the zone of the first `silent` node, once all of those nodes stop reporting.
    pub(crate) fn eviction_limit(&self, cluster: &Cluster, silent: &BTreeSet<&str>) -> EvictionLimit {
        let mut after = self.zones.clone();
        let lost: Vec<&Node> = silent.iter().filter_map(|name| cluster.nodes.get(*name)).filter(|node| counts(node)).collect();
        for node in lost.iter().filter(|node| node.is_ready() != Some(false)) {
            after.entry(zone(node)).or_insert((1, 0)).1 += 1;
        }
        if !self.complete {
            return EvictionLimit::None;
        }
        if after.values().all(|(all, lost)| all == lost) {
            return EvictionLimit::All;
        }
        let Some((all, lost)) = lost.first().and_then(|node| after.get(&zone(node))).copied() else { return EvictionLimit::None };
        // A zone without any ready node is evicted at the normal rate as long as other zones work.
        if lost <= 2 || lost == all || lost * 100 < all * UNHEALTHY_PERCENT {
            EvictionLimit::None
        } else if all > LARGE_ZONE_NODES {
            EvictionLimit::Slow
        } else {
            EvictionLimit::Zone { lost, of: all }
        }
    }
}

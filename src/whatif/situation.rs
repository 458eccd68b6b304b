//! The state of the cluster before and after the failures.

use std::collections::BTreeSet;

use crate::base::kind::Kind;
use crate::base::order::Set;
use crate::model::cluster::Cluster;
use crate::model::node_group;
use crate::model::query::replicas::Replicas;
use crate::whatif::control_plane::ControlPlane;
use crate::whatif::evictions::Zones;
use crate::whatif::failure::{Failure, What, node_names};
use crate::whatif::listed::is_listed;
use crate::whatif::neighbours::Neighbours;
use crate::whatif::room::{Spot, is_closed, spots};
use crate::whatif::timing::Times;

/// Facts about a cluster that all simulations share, computed once.
pub struct Known<'a> {
    pub cluster: &'a Cluster,
    /// Its workloads with their pods.
    pub replicas: Replicas<'a>,
    pub zones: Zones,
    pub times: Times,
    /// The names of its nodes.
    pub nodes: Set<&'a str>,
    /// The nodes that are reserved for the control plane.
    pub closed: BTreeSet<&'a str>,
    /// The schedulable nodes.
    pub spots: Vec<Spot<'a>>,
    /// The scheduling rules between its pods.
    pub neighbours: Neighbours<'a>,
    /// Whether the paste lists all pods.
    pub lists_pods: bool,
    /// Whether the paste lists all nodes.
    pub lists_nodes: bool,
    /// Whether to assume that the other nodes have enough capacity, which is slow to check in a large cluster.
    pub roomy: bool,
}

impl<'a> Known<'a> {
    /// Reads a cluster.
    pub fn new(cluster: &'a Cluster) -> Self {
        let nodes = node_names(cluster);
        let lists_pods = is_listed(cluster, &Kind::Pod, None);
        Self {
            cluster,
            replicas: Replicas::new(cluster),
            zones: Zones::new(cluster),
            times: Times::new(cluster),
            closed: nodes.iter().copied().filter(|it| is_closed(cluster, it)).collect(),
            spots: spots(cluster, &nodes, lists_pods),
            neighbours: Neighbours::new(cluster),
            lists_pods,
            lists_nodes: is_listed(cluster, &Kind::Node, None),
            nodes,
            roomy: false,
        }
    }
}

/// The cluster right after the failures.
pub struct Situation<'a> {
    /// The cluster before the failures.
    pub known: &'a Known<'a>,
    /// What fails.
    pub failures: &'a [Failure],
    /// Nodes without power.
    pub off: BTreeSet<&'a str>,
    /// Nodes that keep running without a network.
    pub cut: BTreeSet<&'a str>,
    /// Nodes that are drained.
    pub drained: BTreeSet<&'a str>,
    /// What is left of the control plane.
    pub control: ControlPlane<'a>,
}

impl<'a> Situation<'a> {
    /// The cluster after these failures.
    pub fn new(known: &'a Known<'a>, failures: &'a [Failure]) -> Self {
        let named = |what| failures.iter().filter(move |it| it.what == what).map(|it| it.of.as_str());
        let zones: BTreeSet<&str> = named(What::Zone).collect();
        let in_zone = known.cluster.nodes.values().filter(|node| {
            let zone = if zones.is_empty() { None } else { node_group::value(node, "zone") };
            zone.is_some_and(|it| zones.contains(it.as_str()))
        });
        let off: BTreeSet<&str> = named(What::Power).chain(in_zone.map(|node| node.id.name.as_str())).collect();
        let cut: BTreeSet<&str> = named(What::CutOff).filter(|it| !off.contains(it)).collect();
        let control = ControlPlane::new(known, failures, &|node| off.contains(node) || cut.contains(node));
        Self { known, failures, drained: named(What::Drain).filter(|it| !off.contains(it)).collect(), off, cut, control }
    }

    /// The nodes that are powered off or cut off.
    pub fn lost(&self) -> BTreeSet<&'a str> {
        self.off.iter().chain(&self.cut).copied().collect()
    }
}

//! What fails, and what is left of the cluster then.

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

/// What every question about a cluster needs; read once.
pub struct Known<'a> {
    /// The cluster.
    pub cluster: &'a Cluster,
    /// Its workloads with their pods.
    pub replicas: Replicas<'a>,
    /// Its zones.
    pub zones: Zones,
    /// Its timings.
    pub times: Times,
    /// The names of its nodes.
    pub nodes: Set<&'a str>,
    /// Those for the control plane alone.
    pub closed: Set<&'a str>,
    /// Those that take pods.
    pub spots: Vec<Spot<'a>>,
    /// The scheduling rules between its pods.
    pub neighbours: Neighbours<'a>,
    /// Whether the paste lists all pods.
    pub lists_pods: bool,
    /// Whether the paste lists all nodes.
    pub lists_nodes: bool,
    /// Whether the other nodes are taken to have room, which takes long to find out in a large cluster.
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
    /// As it was.
    pub known: &'a Known<'a>,
    /// What fails.
    pub failures: &'a [Failure],
    /// Nodes without power.
    pub off: Set<&'a str>,
    /// Nodes that run on without a network.
    pub cut: Set<&'a str>,
    /// Nodes that are drained.
    pub drained: Set<&'a str>,
    /// What is left of the control plane.
    pub control: ControlPlane<'a>,
}

impl<'a> Situation<'a> {
    /// The cluster after these failures.
    pub fn new(known: &'a Known<'a>, failures: &'a [Failure]) -> Self {
        let named = |what| failures.iter().filter(move |it| it.what == what).map(|it| it.of.as_str());
        let zones: Set<&str> = named(What::Zone).collect();
        let in_zone = known.cluster.nodes.values().filter(|node| {
            let zone = if zones.is_empty() { None } else { node_group::value(node, "zone") };
            zone.is_some_and(|it| zones.contains(it.as_str()))
        });
        let off: Set<&str> = named(What::Power).chain(in_zone.map(|node| node.id.name.as_str())).collect();
        let cut: Set<&str> = named(What::CutOff).filter(|it| !off.contains(it)).collect();
        let control = ControlPlane::new(known, failures, &|node| off.contains(node) || cut.contains(node));
        Self { known, failures, drained: named(What::Drain).filter(|it| !off.contains(it)).collect(), off, cut, control }
    }

    /// The nodes that nobody hears of any more.
    pub fn lost(&self) -> Set<&'a str> {
        self.off.iter().chain(&self.cut).copied().collect()
    }
}

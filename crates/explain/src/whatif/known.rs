//! The state of the cluster before any failure.

use std::collections::BTreeSet;

use porthole_base::kind::Kind;
use porthole_model::cluster::Cluster;
use porthole_model::node::Node;
use porthole_model::pod::Pod;
use porthole_model::query::node_fit::takes_pods;
use porthole_model::query::replicas::Replicas;

use crate::whatif::controller::{Controller, controller};
use crate::whatif::evictions::Zones;
use crate::whatif::failure::node_names;
use crate::whatif::listed::is_listed;
use crate::whatif::neighbours::Neighbours;
use crate::whatif::requests::{RESOURCES, free};
use crate::whatif::timing::Times;

/// Facts about a cluster that all simulations share, computed once.
pub struct Known<'a> {
    pub(crate) cluster: &'a Cluster,
    /// Its workloads with their pods.
    pub(crate) replicas: Replicas<'a>,
    pub(crate) zones: Zones,
    pub(crate) times: Times,
    /// The names of its nodes.
    pub(crate) nodes: BTreeSet<&'a str>,
    /// The nodes that are reserved for the control plane.
    pub(crate) closed: BTreeSet<&'a str>,
    /// The schedulable nodes.
    pub(crate) spots: Vec<Spot<'a>>,
    /// The scheduling rules between its pods.
    pub(crate) neighbours: Neighbours<'a>,
    /// Whether the paste lists all pods.
    pub(crate) lists_pods: bool,
    /// Whether the paste lists all nodes.
    pub(crate) lists_nodes: bool,
    /// Whether to assume that the other nodes have enough capacity, which is slow to check in a large cluster.
    pub(crate) assumes_capacity: bool,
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
            assumes_capacity: false,
        }
    }
}

/// A schedulable node.
#[derive(Clone, Copy)]
pub(crate) struct Spot<'a> {
    pub name: &'a str,
    pub node: Option<&'a Node>,
    /// The free amount of each of `RESOURCES`, if known.
    pub free: [Option<i64>; 3],
    /// Number of replacement pods placed on the node so far.
    pub taken: usize,
}

impl Spot<'_> {
    /// Whether the paste shows the node's capacity, labels and taints.
    pub(crate) fn is_shown(&self) -> bool {
        !self.free.contains(&None) && self.node.is_some_and(|it| !it.labels.is_empty() && it.taints.is_some())
    }
}

/// The schedulable nodes and their free capacity.
fn spots<'a>(cluster: &'a Cluster, nodes: &BTreeSet<&'a str>, lists_pods: bool) -> Vec<Spot<'a>> {
    let spot = |name: &&'a str| {
        let node = cluster.nodes.get(*name);
        let ready = node.is_none_or(|it| takes_pods(it) && it.answers());
        ready.then(|| Spot { name, node, free: RESOURCES.map(|it| free(cluster, node?, it, lists_pods)), taken: 0 })
    };
    nodes.iter().filter_map(spot).collect()
}

/// Whether a node is reserved for the control plane, as kubeadm sets it up. If its taints are not shown, it must run no application pod.
fn is_closed(cluster: &Cluster, name: &str) -> bool {
    let Some(node) = cluster.nodes.get(name).filter(|it| it.is_control_plane()) else { return false };
    if let Some(taints) = &node.taints {
        return taints.iter().any(|it| it.value.starts_with("node-role.kubernetes.io/"));
    }
    let of_users = |pod: &Pod| {
        pod.id.namespace.as_deref() != Some("kube-system") && pod.component.is_none() && controller(cluster, pod) != Controller::Node
    };
    cluster.topology.converged != Some(true) && !cluster.pods_on(name).any(of_users)
}

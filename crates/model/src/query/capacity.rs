//! The size of the nodes and what is left on them. Waiting pods ask for this with thousands of different requests, so it is cached.

use std::collections::BTreeMap;
use std::sync::{Mutex, OnceLock};

use crate::cluster::Cluster;
use crate::node::Node;
use crate::pod::Pod;
use crate::query::node_fit::{allocatable, requested_on_node, takes_pods, untolerated};

/// The paths and values of a pod's tolerations.
type Tolerations = Vec<(String, String)>;

#[derive(Default)]
pub(crate) struct CapacityCache {
    /// For each resource, the largest amount and its node.
    largest: OnceLock<BTreeMap<String, (i64, String)>>,
    is_shown: OnceLock<bool>,
    rooms: Mutex<BTreeMap<(String, Tolerations), Option<Room>>>,
}

/// How much of a resource is not requested yet, in thousandths.
#[derive(Clone)]
pub struct Room {
    /// The emptiest node.
    pub node: String,
    /// On that node.
    pub free: i64,
    /// On all nodes together.
    pub total: i64,
}

impl Cluster {
    /// The most that any node can allocate of a resource, and the name of that node.
    pub fn largest_node(&self, resource: &str) -> Option<(i64, &str)> {
        let (amount, node) = self.graph.lookups.capacity.largest.get_or_init(|| largest_nodes(self)).get(resource)?;
        Some((*amount, node))
    }

    /// Whether every node shows what it can allocate.
    pub fn shows_all_allocatable(&self) -> bool {
        *self.graph.lookups.capacity.is_shown.get_or_init(|| self.nodes.values().all(|node| resources(node).next().is_some()))
    }

    /// The room on the nodes that a pod tolerates; `None` unless the text shows the requests of all their pods.
    pub fn room_for(&self, pod: &Pod, resource: &str) -> Option<Room> {
        let tolerations = pod.fields.iter().filter(|(path, _)| path.starts_with("tolerations."));
        let key = (resource.to_owned(), tolerations.map(|(path, seen)| (path.clone(), seen.value.clone())).collect());
        self.graph.lookups.capacity.rooms.lock().ok()?.entry(key).or_insert_with(|| room(self, pod, resource)).clone()
    }
}

fn resources(node: &Node) -> impl Iterator<Item = &str> {
    node.fields.keys().filter_map(|path| path.strip_prefix("status.allocatable."))
}

fn largest_nodes(cluster: &Cluster) -> BTreeMap<String, (i64, String)> {
    let mut largest: BTreeMap<String, (i64, String)> = BTreeMap::new();
    for node in cluster.nodes.values() {
        for resource in resources(node) {
            let Some(amount) = allocatable(node, resource) else { continue };
            if largest.get(resource).is_none_or(|(most, _)| *most <= amount) {
                largest.insert(resource.to_owned(), (amount, node.id.name.clone()));
            }
        }
    }
    largest
}

fn room(cluster: &Cluster, pod: &Pod, resource: &str) -> Option<Room> {
    let mut emptiest: Option<(i64, &str)> = None;
    let mut total: i64 = 0;
    for node in cluster.nodes.values().filter(|node| takes_pods(node) && untolerated(pod, node).is_empty()) {
        let free = allocatable(node, resource)?.saturating_sub(requested_on_node(cluster, &node.id.name, resource)?);
        total = total.saturating_add(free.max(0));
        emptiest = emptiest.max(Some((free, &node.id.name)));
    }
    emptiest.map(|(free, node)| Room { node: node.to_owned(), free, total })
}

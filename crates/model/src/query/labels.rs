//! Finds nodes by their labels, and Services by the labels of a pod. Each index is built when it is first needed.

use std::collections::BTreeMap;
use std::sync::OnceLock;

use porthole_base::kind::Kind;

use crate::cluster::{Cluster, Other};
use crate::node::Node;
use crate::pod::Pod;
use crate::query::replicas::{selects, shown_selector};

#[derive(Default)]
pub(crate) struct LabelCache {
    nodes: OnceLock<LabelIndex>,
    /// By namespace. A Service is listed under one label of its selector.
    services: OnceLock<BTreeMap<Option<String>, LabelIndex>>,
}

/// Ascending positions in a list of the cluster.
#[derive(Default)]
struct LabelIndex {
    keys: BTreeMap<String, KeyIndex>,
    unlabelled: Vec<usize>,
}

struct KeyIndex {
    first: usize,
    values: BTreeMap<String, Vec<usize>>,
}

impl LabelIndex {
    fn add(&mut self, key: &str, value: &str, position: usize) {
        let of_key = self.keys.entry(key.to_owned()).or_insert(KeyIndex { first: position, values: BTreeMap::new() });
        of_key.values.entry(value.to_owned()).or_default().push(position);
    }

    fn get(&self, key: &str, value: &str) -> &[usize] {
        self.keys.get(key).and_then(|of_key| of_key.values.get(value)).map_or(&[], Vec::as_slice)
    }
}

impl Cluster {
    /// The positions of the nodes with this label.
    pub(super) fn positions_of_nodes(&self, key: &str, value: &str) -> &[usize] {
        self.node_labels().get(key, value)
    }

    pub fn first_node_with_label(&self, key: &str) -> Option<&Node> {
        Some(self.nodes.nth(self.node_labels().keys.get(key)?.first)?.1)
    }

    pub fn shows_all_node_labels(&self) -> bool {
        self.node_labels().unlabelled.is_empty()
    }

    /// The Services whose selector matches a pod, even a finished one, in order.
    pub fn services_selecting(&self, pod: &Pod) -> Vec<&Other> {
        let by_namespace = self.graph.lookups.labels.services.get_or_init(|| index_services(self));
        let Some(index) = by_namespace.get(&pod.id.namespace) else { return Vec::new() };
        let mut positions = index.unlabelled.clone();
        for (key, value) in &pod.labels {
            positions.extend(index.get(key, value));
        }
        positions.sort_unstable();
        let services = positions.into_iter().filter_map(|position| Some(self.others.nth(position)?.1));
        services.filter(|service| selects(self, &service.id, pod) == Some(true)).collect()
    }

    fn node_labels(&self) -> &LabelIndex {
        self.graph.lookups.labels.nodes.get_or_init(|| index_nodes(self))
    }
}

fn index_nodes(cluster: &Cluster) -> LabelIndex {
    let mut index = LabelIndex::default();
    for (position, node) in cluster.nodes.values().enumerate() {
        if node.labels.is_empty() {
            index.unlabelled.push(position);
        }
        for (key, value) in &node.labels {
            index.add(key, value, position);
        }
    }
    index
}

fn index_services(cluster: &Cluster) -> BTreeMap<Option<String>, LabelIndex> {
    let mut by_namespace: BTreeMap<Option<String>, LabelIndex> = BTreeMap::new();
    for (position, id) in cluster.others.keys().enumerate().filter(|(_, id)| id.kind == Kind::Service) {
        let Some(selector) = shown_selector(cluster, id) else { continue };
        let index = by_namespace.entry(id.namespace.clone()).or_default();
        let labels = selector.pairs.iter().filter_map(|pair| Some((&pair.key, pair.text()?)));
        // The label with the fewest Services so far keeps the lists short.
        match labels.min_by_key(|(key, value)| index.get(key, value).len()) {
            Some((key, value)) => index.add(key, value, position),
            None => index.unlabelled.push(position),
        }
    }
    by_namespace
}

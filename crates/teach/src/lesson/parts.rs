//! Maps a name to parts of the diagram.

use porthole_model::cluster::Cluster;
use porthole_model::part::PartId;
use porthole_model::pod::Pod;
use porthole_model::products;

/// Limit on the pods, and on the nodes, that are returned. Larger clusters are drawn as tiles.
const MAX_PARTS: usize = 200;

/// The parts for the name of a node, a pod or a product; empty for any other text.
pub(crate) fn parts(cluster: &Cluster, name: &str) -> Vec<PartId> {
    if cluster.nodes.contains_key(name) {
        return vec![PartId::Node(name.to_owned())];
    }
    if name.contains(' ') {
        return Vec::new();
    }
    let known = name == "kubelet" || products::product(name).is_some();
    let named = |pod: &&Pod| if known { pod.component.as_ref().is_some_and(|it| it.product == name) } else { pod.id.name == name };
    let mut parts: Vec<PartId> = cluster.pods.values().filter(named).take(MAX_PARTS).map(|pod| PartId::Pod(pod.id.clone())).collect();
    if known && (name == "kubelet" || !parts.is_empty()) {
        let placed = |node: &String| PartId::Component { product: name.to_owned(), node: node.clone() };
        parts.extend(cluster.nodes.keys().take(MAX_PARTS).map(placed));
        parts.push(PartId::Product(name.to_owned()));
    }
    parts
}

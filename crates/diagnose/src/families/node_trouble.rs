//! What the rules about nodes that are not Ready share.

use porthole_base::span::Span;
use porthole_model::log_fact::LogFact;
use porthole_model::node::Node;
use porthole_model::node_trouble::is_silent;
use porthole_model::object_ref::NODE;

use crate::families::service_log::is_up;
use crate::prelude::*;
use crate::texts::families_node_trouble as texts;

/// Nodes that only a kubelet log shows, if it repeats the line, with the last such line.
pub(crate) fn nodes_from_logs(input: &Input<'_>, signature: &str) -> Vec<(Node, Span)> {
    let of_kubelet = |it: &&LogFact| it.namespace.is_none() && it.program.as_deref().is_some_and(|program| program.starts_with("kubelet"));
    let facts = input.logs().filter(|it| it.signature == signature && it.count > 1 && input.nodes.is_empty()).filter(of_kubelet);
    // Some such lines are normal at every start.
    let facts = facts.filter(|it| !is_up(input, it));
    let mut found: Vec<(Node, Span)> = Vec::new();
    for fact in facts {
        let name = fact.name.as_deref().unwrap_or(NODE);
        if found.iter().all(|(node, _)| node.id.name != name) {
            found.push((Node::new(name), fact.last_span));
        }
    }
    found
}

/// Nodes that stop reporting within this time probably have a common cause. The node controller checks every 5 seconds and waits 50 for
/// each node (40 before 1.32). Source: kube-controller-manager, `--node-monitor-period`, `--node-monitor-grace-period`;
/// kubernetes/kubernetes#126287.
const TOGETHER_SECS: i64 = 120;

/// The nodes that stopped reporting together, if there are at least two and they are more than half of all nodes.
pub(crate) fn lost_together(cluster: &Cluster) -> Vec<&Node> {
    let nodes: Vec<&Node> = cluster.nodes.values().filter(|node| is_silent(cluster, node) && ready_changed(node).is_some()).collect();
    let with = |first: i64| {
        nodes.iter().copied().filter(move |node| ready_changed(node).is_some_and(|it| (0..=TOGETHER_SECS).contains(&(it - first))))
    };
    let mut times: Vec<i64> = nodes.iter().filter_map(|node| ready_changed(node)).collect();
    times.sort_unstable();
    let count = |first: &i64| times.partition_point(|it| *it <= first + TOGETHER_SECS) - times.partition_point(|it| it < first);
    let largest = nodes.iter().filter_map(|node| ready_changed(node)).max_by_key(count);
    let together: Vec<&Node> = largest.into_iter().flat_map(with).collect();
    if together.len() > 1 && together.len() * 2 > cluster.nodes.len() { together } else { Vec::new() }
}

/// The last transition of the Ready condition.
pub(crate) fn ready_changed(node: &Node) -> Option<i64> {
    node.conditions.get("Ready")?.value.since.map(|it| it.0)
}

/// How to release the volumes of a node that is off, and how to use the node again afterwards.
/// Source: kubernetes.io, "Node Shutdowns", non-graceful node shutdown: the taint is removed by hand.
pub(crate) fn out_of_service(node: &str) -> LastResort {
    LastResort::if_node_lost(say!(last_resort, node))
}

//! Without the largest node, the others have no room for the requests of all pods.

use crate::diagnose::rule::prelude::*;
use crate::model::node::Node;
use crate::model::quantity::format_quantity;
use crate::model::query::node_fit::{allocatable, requested_on_node, takes_pods};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("If one node fails, its pods will not fit on the others.", "一个节点故障后，其余节点容不下它的 Pod。"),
    needs: "kubectl get nodes,pods -A -o yaml, kubectl cluster-info dump",
    check: |cluster| ["cpu", "memory"].into_iter().find_map(|resource| finding(cluster, resource)).into_iter().collect(),
    ..Rule::DEFAULT
};

/// Whether the node accepts ordinary pods.
fn worker(node: &Node) -> bool {
    let closed = |taint: &str| taint.ends_with(":NoSchedule") || taint.ends_with(":NoExecute");
    takes_pods(node) && !node.taints.iter().flatten().any(|it| closed(&it.value))
}

fn finding(cluster: &Cluster, resource: &str) -> Option<Finding> {
    let workers: Vec<&Node> = cluster.nodes.values().filter(|node| worker(node)).collect();
    // With one worker there is nowhere to move to.
    if workers.len() < 2 || workers.iter().any(|node| node.taints.is_none()) {
        return None;
    }
    let (mut have, mut requested, mut largest) = (0, 0, None);
    for node in &workers {
        let room = allocatable(node, resource)?;
        have += room;
        requested += requested_on_node(cluster, &node.id.name, resource)?;
        largest = largest.max(Some((room, &node.id)));
    }
    let (room, id) = largest?;
    if requested <= have - room {
        return None;
    }
    let path = format!("status.allocatable.{resource}");
    let span = cluster.nodes.get(id.name.as_str())?.fields.get(path.as_str())?.span;
    let name = id.name.as_str();
    Some(
        Finding::info(phrase!(
            "If {name} fails, its pods will not fit elsewhere: {asked} {resource} requested, {rest} left",
            "{name} 故障后 Pod 放不下：请求 {asked} {resource}，只剩 {rest}",
            name = name,
            asked = format_quantity(resource, requested),
            resource = resource,
            rest = format_quantity(resource, have - room)
        ))
        .likely()
        .about(id)
        .why(phrase!(
            "The {n} nodes that accept regular pods provide {have} {resource}, including {room} on {name}; pods request \
            {asked}. If that node fails or is drained, some pods will stay Pending. These totals include DaemonSets, so \
            actual demand may be slightly lower.",
            "接受普通 Pod 的 {n} 个节点合计提供 {have} {resource}，其中 {room} 在 {name} 上；Pod 共请求 {asked}。该节点故障或被排空时，\
             会有 Pod 停在 Pending。DaemonSet 的 Pod 也计算在内，实际需求可能略少。",
            n = workers.len(),
            have = format_quantity(resource, have),
            resource = resource,
            room = format_quantity(resource, room),
            name = name,
            asked = format_quantity(resource, requested)
        ))
        .fix(phrase!("Add a node, or lower any requests that exceed actual usage.", "增加节点，或降低超出实际用量的请求。"))
        .run(command!("kubectl top nodes").step(phrase!("actual usage", "实际用量")))
        .proof(Proof::new(span, phrase!("the capacity of the largest node", "最大的节点可提供的量"))),
    )
}

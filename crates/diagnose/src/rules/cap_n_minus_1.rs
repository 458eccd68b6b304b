//! Without the largest node, the others have no room for the requests of all pods.

use porthole_model::node::Node;
use porthole_model::quantity::format_quantity;
use porthole_model::query::node_fit::{allocatable, requested_on_node, takes_pods};

use crate::prelude::*;
use crate::texts::rules_cap_n_minus_1 as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get nodes,pods -A -o yaml, kubectl cluster-info dump",
    depth: Depth::Cause,
    check: |input| ["cpu", "memory"].into_iter().find_map(|resource| finding(input, resource)).into_iter().collect(),
    ..Rule::DEFAULT
};

/// Whether the node accepts ordinary pods.
fn worker(node: &Node) -> bool {
    let closed = |taint: &str| taint.ends_with(":NoSchedule") || taint.ends_with(":NoExecute");
    takes_pods(node) && !node.taints.iter().flatten().any(|it| closed(&it.value))
}

fn finding(cluster: &Cluster, resource: &str) -> Option<Candidate> {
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
        Candidate::info(say!(
            title,
            name,
            asked = format_quantity(resource, requested),
            resource,
            rest = format_quantity(resource, have - room)
        ))
        .likely()
        .about(id)
        .why(say!(
            why,
            n = workers.len(),
            have = format_quantity(resource, have),
            resource,
            room = format_quantity(resource, room),
            name,
            asked = format_quantity(resource, requested)
        ))
        .fix(say!(fix))
        .run(command!("kubectl top nodes").suggest(say!(shows)))
        .proof(Proof::new(span, say!(note))),
    )
}

//! Pods that every node should have, and the nodes that lack them.

use std::collections::BTreeSet;

use porthole_model::component::{Placement, Role};
use porthole_model::node::Node;
use porthole_model::products;
use porthole_model::query::pods::{pod_line, pods_of};

use crate::families::name_list::name_list;
use crate::prelude::*;
use crate::texts::families_per_node as texts;

/// The Ready nodes without a pod of that role, the product, and the proof. Only if all nodes and pods are listed, and most nodes have the
/// pod: a DaemonSet may be meant for a few.
fn lacking(cluster: &Cluster, role: Role) -> Option<(Vec<&Node>, &str, Proof<Wording>)> {
    let mut pods = pods_of(cluster, role).filter(|pod| pod.component.as_ref().is_some_and(|it| it.placement == Placement::PerNode));
    let first = pods.next()?;
    let product = first.component.as_ref()?.product.as_str();
    let all: Vec<&Pod> = std::iter::once(first).chain(pods).collect();
    let same = all.iter().all(|pod| pod.component.as_ref().is_some_and(|it| it.product == product));
    let all_placed = all.iter().all(|pod| pod.node.is_some() && pod.id.namespace == first.id.namespace);
    let listed = cluster.scope.covers_all(&Kind::Node) && cluster.scope.covering(&Kind::Pod, first.id.namespace.as_deref()).is_some();
    if !(same && all_placed && listed) {
        return None;
    }
    let with: BTreeSet<_> = all.iter().filter_map(|pod| pod.node.as_ref()).map(|it| it.value.as_str()).collect();
    let has = |node: &Node| with.contains(node.id.name.as_str());
    let nodes: Vec<&Node> = cluster.nodes.values().filter(|node| node.is_ready() == Some(true) && usual(node) && !has(node)).collect();
    let few = nodes.len() * 2 < cluster.nodes.len();
    let status = nodes.first().filter(|_| few)?.status.as_ref()?;
    let mut proof = Proof::new(status.span, say!(note_ready_but));
    for pod in all.iter().take(2) {
        proof = proof.and(pod_line(pod), say!(note_another_node));
    }
    Some((nodes, product, proof))
}

/// The finding about nodes that lack the agent. `why` describes the consequence, given the product's name.
pub(crate) fn missing_agents(cluster: &Cluster, role: Role, why: fn(&str) -> Wording) -> Option<Candidate> {
    let (nodes, product, evidence) = lacking(cluster, role)?;
    let name = products::name(product);
    Some(
        Candidate::critical(say!(title, name, which = name_list(nodes.iter().map(|node| node.id.name.as_str()))))
            .likely()
            .about(&nodes.first().filter(|_| nodes.len() == 1).map_or_else(ObjectRef::cluster, |node| node.id.clone()))
            .also(nodes.iter().map(|node| node.id.clone()).collect())
            .why(why(name))
            .fix(say!(fix))
            .run(command!("kubectl get daemonsets -A -o wide").suggest(say!(shows_desired_pod)))
            .run(
                command!("kubectl get nodes -o custom-columns='NAME:.metadata.name,TAINTS:.spec.taints[*].key'")
                    .suggest(say!(shows_taint_daemonset)),
            )
            .proof(evidence),
    )
}

/// Whether a node should have the agent: it is not a Windows or serverless node, and not so new that its pods are still starting.
fn usual(node: &Node) -> bool {
    let odd = |name: &str| ["fargate-", "virtual-node", "virtual-kubelet", "aci-"].iter().any(|begin| name.starts_with(begin));
    let windows = node.os_image.as_ref().is_some_and(|it| it.value.contains("Windows"))
        || node.labels.get("kubernetes.io/os").is_some_and(|it| it != "linux");
    let young = node.age_secs.as_ref().is_none_or(|it| it.value < 600);
    !odd(&node.id.name) && !windows && !young
}

//! A node has no pod CIDR, and the network plugin needs one.

use porthole_model::node::Node;
use porthole_model::node_trouble::failing_agent;
use porthole_model::query::pods::{list_names, pod_line};

use crate::families::kubectl_errors::control_plane;
use crate::prelude::*;
use crate::texts::rules_node_pod_cidr_missing as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe nodes",
    depth: Depth::Cause,
    site: &[Site::Node],
    check: |input| finding(input).into_iter().collect(),
    explains: &[Consequence::new("node-cni-not-initialised", AGENT), Consequence::new("crashloop", AGENT)],
    ..Rule::DEFAULT
};

/// Plugins that read the node's pod CIDR and do not start without it. Calico and Cilium manage their own.
const NEED_IT: [&str; 3] = ["flannel", "canal", "kube-router"];

const AGENT: Because = |cluster, cause, effect| {
    let mut nodes = cause.also.iter().filter_map(|id| cluster.nodes.get(&id.name));
    let own = nodes.any(|node| effect.subject == node.id || failing_agent(cluster, node).is_some_and(|pod| pod.id == effect.subject));
    own.then(|| say!(network_agent_exits))
};

/// Only a description or an object shows it. A description may be cut before that line, so there the agent must fail, too.
fn lacks(cluster: &Cluster, node: &Node) -> bool {
    let whole = node.fields.keys().any(|path| path.starts_with("status.nodeInfo."))
        || node.taints.is_some() && failing_agent(cluster, node).is_some();
    whole && !node.fields.keys().any(|path| path.to_ascii_lowercase().starts_with("spec.podcidr"))
}

fn finding(cluster: &Cluster) -> Option<Candidate> {
    let cni = cluster.cni.as_ref().filter(|it| NEED_IT.contains(&it.value.as_str()))?;
    let nodes: Vec<&Node> = cluster.nodes.values().filter(|node| lacks(cluster, node)).collect();
    let first = nodes.first()?;
    let mut evidence = Proof::new(first.sightings.last().copied()?, say!(note_node_no));
    if let Some(pod) = nodes.iter().find_map(|node| failing_agent(cluster, node)) {
        evidence = evidence.and(pod_line(pod), say!(note_node_network));
    }
    Some(
        Candidate::critical(say!(title, which = list_names(nodes.iter().map(|node| node.id.name.as_str()))))
            .likely()
            .about(&if nodes.len() == 1 { first.id.clone() } else { ObjectRef::cluster() })
            .also(nodes.iter().map(|node| node.id.clone()).collect())
            // Source: flannel-io/flannel pkg/subnet/kube/kube.go.
            .why(say!(why, cni = porthole_model::products::name(&cni.value)))
            .fix(say!(fix))
            .run(command!("kubectl get nodes -o custom-columns=NAME:.metadata.name,CIDR:.spec.podCIDR").suggest(say!(shows_each_node)))
            .run(
                command!("grep -e cidr /etc/kubernetes/manifests/kube-controller-manager.yaml")
                    .suggest_at(control_plane(cluster, None), say!(shows_flags_assign)),
            )
            .proof(evidence),
    )
}

//! Why a node is not Ready, by its condition, its taints, its kubelet's log and its network agent.

use porthole_base::span::Span;

use crate::cluster::Cluster;
use crate::component::Role;
use crate::log_fact::LogFact;
use crate::node::Node;
use crate::pod::Pod;
use crate::query::pods::pod_line;

/// Why a node is not Ready.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trouble {
    /// Its kubelet has stopped reporting.
    Silent,
    /// Its kubelet reports that the pod network is not ready.
    Network,
    /// The only sign is that its network agent fails.
    NetworkAgent,
    /// Its kubelet reports that the container runtime does not answer.
    Runtime,
    /// The text shows no reason.
    Unknown,
}

/// Whether a node has stopped reporting.
pub fn is_silent(cluster: &Cluster, node: &Node) -> bool {
    matches!(node_trouble(cluster, node), Some((Trouble::Silent, _)))
}

/// Why a node is not Ready, and the clearest line.
pub fn node_trouble(cluster: &Cluster, node: &Node) -> Option<(Trouble, Span)> {
    if node.is_ready() != Some(false) {
        return None;
    }
    let status = node.status.as_ref()?;
    // A description may be older than the table and still say True.
    if let Some(ready) = node.conditions.get("Ready").filter(|it| it.value.status != "True") {
        let message = ready.value.message.as_deref().unwrap_or_default();
        if ready.value.status == "Unknown" {
            return Some((Trouble::Silent, ready.span));
        }
        if RUNTIME.iter().any(|words| message.contains(words)) {
            return Some((Trouble::Runtime, ready.span));
        }
        if NETWORK.iter().any(|words| message.contains(words)) {
            return Some((Trouble::Network, ready.span));
        }
    }
    if let Some(taint) = node.taints.iter().flatten().find(|it| it.value.starts_with("node.kubernetes.io/unreachable")) {
        return Some((Trouble::Silent, taint.span));
    }
    for (signature, trouble) in [("node-runtime-down", Trouble::Runtime), ("node-cni-not-initialised", Trouble::Network)] {
        if let Some(fact) = kubelet_facts(cluster, node, signature).next() {
            return Some((trouble, fact.last_span));
        }
    }
    if let Some(agent) = failing_agent(cluster, node) {
        return Some((Trouble::NetworkAgent, pod_line(agent)));
    }
    Some((Trouble::Unknown, status.span))
}

/// What the kubelet writes into the Ready condition. Source: kubelet `runtime.go` (`errors`), `kubelet.go` (`updateRuntimeUp`).
const RUNTIME: [&str; 4] = ["container runtime is down", "PLEG is not healthy", "container runtime not ready", "RuntimeReady=false"];
const NETWORK: [&str; 5] = [
    "cni plugin not initialized",
    "network plugin is not ready",
    "NetworkPluginNotReady",
    "cni config uninitialized",
    "NetworkReady=false",
];

/// Facts from the kubelet log of this node: by its host name, or because there is only one node.
pub fn kubelet_facts<'a>(cluster: &'a Cluster, node: &'a Node, signature: &'static str) -> impl Iterator<Item = &'a LogFact> {
    let name = node.id.name.as_str();
    let alone = cluster.nodes.len() == 1;
    let own = move |host: &str| alone || host == name || host.split('.').next() == name.split('.').next();
    cluster.logs_meaning(signature).filter(move |it| {
        let kubelet = it.program.as_deref().is_none_or(|program| program.starts_with("kubelet")) && it.namespace.is_none();
        kubelet && it.name.as_deref().map_or(alone, own)
    })
}

/// The network agents on a node, if the text shows where they run.
pub fn agents_on<'a>(cluster: &'a Cluster, node: &'a Node) -> impl Iterator<Item = &'a Pod> {
    let alone = cluster.nodes.len() == 1;
    let name = node.id.name.as_str();
    // With a single node, pods without a known node must be on it.
    let open = alone.then(|| cluster.pods.values().filter(|pod| pod.node.is_none())).into_iter().flatten();
    cluster.pods_on(name).chain(open).filter(|pod| pod.component.as_ref().is_some_and(|it| it.role == Role::Cni))
}

/// The network agent on a node, if it fails.
pub fn failing_agent<'a>(cluster: &'a Cluster, node: &'a Node) -> Option<&'a Pod> {
    agents_on(cluster, node).find(|pod| is_failing(pod))
}

/// Whether a pod is failing, as opposed to not being ready yet.
pub(crate) fn is_failing(pod: &Pod) -> bool {
    pod.state().is_failing()
}

//! A node has no pod CIDR, and the network plugin needs one.

use crate::diagnose::families::node_trouble::failing_agent;
use crate::diagnose::kubectl_errors::control_plane;
use crate::diagnose::rule::prelude::*;
use crate::model::node::Node;
use crate::model::query::pods::{list_names, pod_line};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A node has no pod CIDR.", "节点没有分配 Pod 网段。"),
    needs: "kubectl describe nodes",
    check: |cluster| finding(cluster).into_iter().collect(),
    explains: &[Link { effect: "node-cni-not-initialised", because: AGENT }, Link { effect: "crashloop", because: AGENT }],
    ..Rule::DEFAULT
};

/// Plugins that read the node's pod CIDR and do not start without it. Calico and Cilium manage their own.
const NEED_IT: [&str; 3] = ["flannel", "canal", "kube-router"];

const AGENT: Because = |cluster, cause, effect| {
    let mut nodes = cause.also.iter().filter_map(|id| cluster.nodes.get(&id.name));
    let own = nodes.any(|node| effect.subject == node.id || failing_agent(cluster, node).is_some_and(|pod| pod.id == effect.subject));
    own.then(|| phrase!("its network agent exits on a node without a pod CIDR", "节点没有 Pod 网段时，网络代理会退出"))
};

/// Only a description or an object shows it. A description may be cut before that line, so there the agent must fail, too.
fn lacks(cluster: &Cluster, node: &Node) -> bool {
    let whole = node.fields.keys().any(|path| path.starts_with("status.nodeInfo."))
        || node.taints.is_some() && failing_agent(cluster, node).is_some();
    whole && !node.fields.keys().any(|path| path.to_ascii_lowercase().starts_with("spec.podcidr"))
}

fn finding(cluster: &Cluster) -> Option<Finding> {
    let cni = cluster.cni.as_ref().filter(|it| NEED_IT.contains(&it.value.as_str()))?;
    let nodes: Vec<&Node> = cluster.nodes.values().filter(|node| lacks(cluster, node)).collect();
    let first = nodes.first()?;
    let mut evidence = Proof::new(first.sightings.last().copied()?, phrase!("this node has no PodCIDR", "该节点没有 PodCIDR"));
    if let Some(pod) = nodes.iter().find_map(|node| failing_agent(cluster, node)) {
        evidence = evidence.and(pod_line(pod), phrase!("the node's network agent is failing", "该节点的网络代理失败"));
    }
    Some(
        Finding::critical(phrase!(
            "No pod CIDR was assigned to {which}",
            "{which}：没有分配 Pod 网段",
            which = list_names(nodes.iter().map(|node| node.id.name.as_str()))
        ))
        .likely()
        .about(&if nodes.len() == 1 { first.id.clone() } else { ObjectRef::cluster() })
        .also(nodes.iter().map(|node| node.id.clone()).collect())
        // Source: flannel-io/flannel pkg/subnet/kube/kube.go.
        .why(phrase!(
            "{cni} reads the node's pod CIDR from `spec.podCIDR` and cannot start without it. kube-controller-manager only \
            assigns one if `--allocate-node-cidrs` is set and `--cluster-cidr` has a free range.",
            "{cni} 从节点的 `spec.podCIDR` 读取网段，没有就无法启动。该字段由 kube-controller-manager 分配，前提是设\
            置了 `--allocate-node-cidrs`，且 `--cluster-cidr` 中还有空闲网段。",
            cni = crate::model::products::name(&cni.value)
        ))
        .fix(phrase!(
            "Set `--allocate-node-cidrs=true` and a large enough `--cluster-cidr` on kube-controller-manager (kubeadm init: \
            `--pod-network-cidr`). The range must match the network plugin's configuration.",
            "为 kube-controller-manager 设置 `--allocate-node-cidrs=true` 和足够大的 `--cluster-cidr`（kubeadm init：\
            `--pod-network-cidr`），并与网络插件的配置一致。"
        ))
        .run(
            command!("kubectl get nodes -o custom-columns=NAME:.metadata.name,CIDR:.spec.podCIDR")
                .step(phrase!("each node's pod CIDR", "各节点的网段")),
        )
        .run(
            command!("grep -e cidr /etc/kubernetes/manifests/kube-controller-manager.yaml")
                .step_at(control_plane(cluster, None), phrase!("the flags that assign pod CIDRs", "分配网段的参数")),
        )
        .proof(evidence),
    )
}

//! Nodes lack a pod network, and the list of all pods shows no network plugin: one cause for all of them.

use crate::diagnose::families::node_trouble::{Trouble, node_trouble};
use crate::diagnose::families::pod_network::is_absent;
use crate::diagnose::rule::prelude::*;
use crate::model::query::pods::list_names;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("No network plugin is installed.", "没有安装网络插件。"),
    needs: "kubectl describe nodes; kubectl get pods -A",
    check,
    explains: &[
        Link { effect: "node-cni-not-initialised", because: NETWORK },
        Link { effect: "coredns-pending-no-cni", because: NETWORK },
        Link { effect: "coredns-not-ready", because: NETWORK },
        Link { effect: "pod-sandbox-failed", because: NETWORK },
    ],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    // A kubelet is Ready only with a pod network. Some plugins run without pods.
    if is_absent(cluster) && cluster.nodes.values().all(|node| node.is_ready() != Some(true)) {
        finding(cluster).into_iter().collect()
    } else {
        Vec::new()
    }
}

const NETWORK: Because = |_, _, _| Some(phrase!("pods get no IP address without a pod network", "没有 Pod 网络，Pod 就得不到地址"));

fn finding(cluster: &Cluster) -> Option<Finding> {
    let mut nodes = cluster.nodes.values().filter_map(|node| match node_trouble(cluster, node) {
        Some((Trouble::Network, span)) => Some((node, span)),
        _ => None,
    });
    let first = nodes.next()?;
    let all: Vec<_> = std::iter::once(first).chain(nodes).collect();
    let mut evidence = Proof::new(first.1, phrase!("the kubelet reports that the network is not ready", "kubelet 报告没有网络"));
    for (_, span) in all.iter().skip(1).take(3) {
        evidence = evidence.and(*span, phrase!("same here", "同上"));
    }
    Some(
        Finding::critical(phrase!(
            "No network plugin is installed: {which} cannot become Ready",
            "没有安装网络插件：{which} 无法变为 Ready",
            which = list_names(all.iter().map(|(node, _)| node.id.name.as_str()))
        ))
        .likely()
        .about(&if all.len() == 1 { first.0.id.clone() } else { ObjectRef::cluster() })
        .also(all.iter().map(|(node, _)| node.id.clone()).collect())
        .why(phrase!(
            "The kubelets are waiting for a pod network, and the full pod list shows no known network plugin. Kubernetes does \
            not ship with one, so this is expected right after `kubeadm init`.",
            "kubelet 在等待 Pod 网络，而所有 Pod 的列表中没有已知的网络插件。Kubernetes 自身不带网络插件：`kubeadm \
            init` 之后这是正常现象。",
        ))
        .fix(phrase!(
            "Install a network plugin, such as Calico, Cilium or Flannel, and configure it with the cluster's pod CIDR.",
            "安装一个网络插件（如 Calico、Cilium 或 Flannel），并使用集群的 Pod 网段。"
        ))
        .run(
            command!("kubectl get nodes -o jsonpath='{{range .items[*]}}{{.metadata.name}}{{\"\\t\"}}{{.spec.podCIDR}}{{\"\\n\"}}{{end}}'")
                .step(phrase!("the pod CIDR that the plugin must use", "网络插件需要使用的 Pod 网段")),
        )
        .proof(evidence),
    )
}

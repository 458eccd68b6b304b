//! Every node is a control-plane node, and pods without a toleration run there: the nodes have no taint.

use crate::diagnose::rule::prelude::*;
use crate::model::query::pods::pod_line;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("Workloads run on control-plane nodes.", "业务负载运行在控制平面节点上。"),
    needs: "kubectl get nodes; kubectl get pods -A",
    check,
    ..Rule::DEFAULT
};

/// Add-ons whose own manifests tolerate no control-plane taint. Most others do (CoreDNS of kubeadm, CNI operators, `DaemonSets`),
/// so they say nothing about the taint. Source: the projects' release manifests.
const INTOLERANT: &[&str] = &["metrics-server", "kubernetes-dashboard", "cert-manager", "argocd", "kube-state-metrics"];

/// A ready pod that the default taint would have kept away.
fn kept_away(pod: &&Pod) -> bool {
    let known = pod.component.as_ref().is_some_and(|it| INTOLERANT.contains(&it.product.as_str()));
    // An unknown pod in a user's namespace: few of these have a toleration.
    let users = pod.component.is_none() && pod.id.namespace.as_deref().is_some_and(|it| !it.starts_with("kube-"));
    (known || users) && pod.is_ready() == Some(true)
}

fn check(cluster: &Cluster) -> Vec<Finding> {
    let nodes = cluster.topology.control_plane.len();
    // A single node is a lab, where this is intended.
    if cluster.topology.converged != Some(true) || nodes < 2 {
        return Vec::new();
    }
    let Some(pod) = cluster.pods.values().find(kept_away) else { return Vec::new() };
    let mut evidence: Option<Proof> = None;
    for span in cluster.nodes.values().filter_map(|node| node.roles_seen) {
        let note = phrase!("a control-plane node; the list shows no worker", "控制平面节点；列表中没有工作节点");
        evidence = Some(match evidence.take() {
            Some(proof) => proof.and(span, note),
            None => Proof::new(span, note),
        });
    }
    let Some(evidence) = evidence else { return Vec::new() };
    vec![
        Finding::info(phrase!(
            "Workloads run on the control plane: {nodes} control-plane ‹node|nodes› and no workers",
            "{nodes} 个控制平面节点，没有工作节点：业务运行在控制平面上",
            nodes = nodes
        ))
        .likely()
        .also(cluster.nodes.values().map(|node| node.id.clone()).collect())
        .why(phrase!(
            "Regular pods are running here, so the nodes probably lack the taint that kubeadm sets (k3s and RKE2 set none). \
            Workloads compete with etcd and the API server for CPU, memory and disk.",
            "这里运行着普通 Pod，节点很可能没有 kubeadm 默认设置的污点（k3s 和 RKE2 默认不设）。业务会与 etcd 和 API 服务器争用 CPU、内\
             存和磁盘。",
        ))
        .fix(phrase!(
            "Add workers and taint the control-plane nodes if etcd or the API server slows down. For a small cluster, no \
            action is needed.",
            "如果 etcd 或 API 服务器变慢，就增加工作节点，并给控制平面节点加上污点。小集群无需处理。"
        ))
        .run(
            command!("kubectl get nodes -o custom-columns='NAME:.metadata.name,TAINTS:.spec.taints[*].key'")
                .step(phrase!("the taints on each node", "各节点的污点")),
        )
        .proof(
            evidence
                .and(pod_line(pod), phrase!("running, although it does not tolerate the taint by default", "它默认不容忍该污点，却在运行")),
        ),
    ]
}

//! DNS cannot start, and the list of all pods shows no network plugin.

use crate::catalogue::scheduler;
use crate::diagnose::families::dns::all_down;
use crate::diagnose::families::pod_network::dns_waits;
use crate::diagnose::rule::prelude::*;
use crate::model::event::Event;
use crate::model::query::pods::pod_line;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("DNS is waiting for a pod network, but none is installed.", "DNS 在等待 Pod 网络，而网络插件尚未安装。"),
    needs: "kubectl get pods -A",
    check,
    explains: &[
        Link { effect: "sched-untolerated-taint", because: crate::diagnose::families::dns::is_server },
        Link { effect: "sched-no-event", because: crate::diagnose::families::dns::is_server },
    ],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let pods = all_down(cluster);
    if !dns_waits(cluster, &pods) {
        return Vec::new();
    }
    finding(cluster, &pods).into_iter().collect()
}

/// The scheduler says that nodes are not ready.
fn not_ready(event: &&Event) -> bool {
    event.reason == "FailedScheduling"
        && scheduler::read(&event.message).reasons.iter().any(|it| it.taint() == Some("node.kubernetes.io/not-ready"))
}

fn finding(cluster: &Cluster, pods: &[&Pod]) -> Option<Finding> {
    let (first, rest) = pods.split_first()?;
    let name = first.id.name.as_str();
    let mut evidence = Proof::new(pod_line(first), phrase!("waiting to start", "等待中"));
    for pod in rest {
        evidence = evidence.and(pod_line(pod), phrase!("same here", "同上"));
    }
    let event = pods.iter().flat_map(|pod| &pod.events).find(not_ready);
    if let Some(event) = event {
        evidence = evidence.and(event.span, phrase!("the scheduler finds no Ready node", "调度器找不到就绪的节点"));
    }
    Some(
        Finding::critical(phrase!(
            "Cluster DNS cannot start: no network plugin is installed",
            "集群 DNS 在等待 Pod 网络，但集群没有安装网络插件"
        ))
        .confidence(if event.is_some() { Confidence::Likely } else { Confidence::Possible })
        .about(&first.id)
        .also(rest.iter().map(|pod| pod.id.clone()).collect())
        .why(phrase!(
            "The full pod list shows no known network plugin, and Kubernetes does not ship with one. Until one is installed, \
            nodes stay NotReady and DNS stays Pending. This is expected right after `kubeadm init`.",
            "所有 Pod 的列表中没有已知的网络插件。Kubernetes 自身不带网络插件：安装之前节点保持 NotReady，DNS 保持 \
            Pending。`kubeadm init` 之后这是正常现象。",
        ))
        .fix(phrase!(
            "Install a network plugin, such as Calico, Cilium or Flannel, and configure it with the cluster's pod CIDR.",
            "安装一个网络插件（如 Calico、Cilium 或 Flannel），并使用集群的 Pod 网段。"
        ))
        .run(
            command!("kubectl get nodes -o custom-columns='NAME:.metadata.name,READY:.status.conditions[?(@.type==\"Ready\")].message'")
                .step(phrase!("\"cni plugin not initialized\" confirms the cause", "若出现 \"cni plugin not initialized\"，即可确认")),
        )
        .run(
            command!("kubectl describe pod{of} {name}", of = namespace_flag(&first.id), name)
                .step(phrase!("why the pod cannot be scheduled", "调度器找不到节点的原因")),
        )
        .run(command!("ls /etc/cni/net.d").step_on(
            cluster.nodes.keys().next().map_or("NODE", String::as_str),
            phrase!("empty if no plugin was ever installed", "为空则说明从未安装过插件"),
        ))
        .proof(evidence),
    )
}

//! A node's STATUS is not Ready, and the text does not show why.

use crate::base::span::Seen;
use crate::diagnose::families::node_trouble::{Trouble, node_trouble};
use crate::diagnose::families::pending::node_taint;
use crate::diagnose::families::volume_mounts::held_there;
use crate::diagnose::rule::prelude::*;
use crate::model::node::Node;
use crate::model::query::pods::list_names;

pub(super) const DEPTH: Depth = Depth::State;

pub(super) const RULE: Rule = Rule {
    summary: text!("A node is not Ready.", "节点未就绪。"),
    needs: "kubectl get nodes",
    check,
    explains: crate::diagnose::families::causal_links::of_nodes![
        "etcd-quorum-at-risk" because crate::diagnose::families::causal_links::etcd_member,
        "etcd-quorum-lost" because crate::diagnose::families::causal_links::etcd_member,
        "sched-untolerated-taint" because node_taint,
        "volume-multi-attach" because held_there,
        "pod-terminating-node-lost" because crate::diagnose::families::causal_links::ends_there,
    ],
    ..Rule::DEFAULT
};

/// A new node is not Ready until its network plugin has started.
const JOINING_SECS: i64 = 120;

fn check(cluster: &Cluster) -> Vec<Finding> {
    let is_unexplained = |node: &&Node| node_trouble(cluster, node).is_some_and(|(it, _)| it == Trouble::Unknown);
    cluster.nodes.values().filter(is_unexplained).filter_map(|node| finding(cluster, node)).collect()
}

fn finding(cluster: &Cluster, node: &Node) -> Option<Finding> {
    let status = node.status.as_ref()?;
    let name = node.id.name.as_str();
    // An age that was computed from timestamps is only a lower bound.
    if let Some(age) = node.age_secs.as_ref().filter(|it| it.value < JOINING_SECS && node.created.is_none()) {
        return Some(joining(cluster, node, age));
    }
    let on_it: Vec<_> = cluster.pods_on(name).collect();
    let running: Vec<_> = on_it.iter().filter(|pod| pod.status.as_ref().is_some_and(|it| it.value == "Running")).collect();
    let mut evidence = Proof::new(status.span, phrase!("STATUS is {status}", "STATUS 为 {status}", status = status.value));
    for pod in running.iter().take(2) {
        evidence = evidence.and(
            crate::model::query::pods::pod_line(pod),
            phrase!(
                "still shown as Running, possibly a stale status from before the node stopped reporting",
                "仍显示 Running：可能是节点失联前的最后状态"
            ),
        );
    }
    // Source: kubernetes/kubernetes plugin/pkg/admission/defaulttolerationseconds: 300 s.
    let why = if running.is_empty() {
        phrase!(
            "The node's kubelet is not reporting a healthy status. After about five minutes, the pods are replaced on other \
            nodes. DaemonSet pods are not, and neither are StatefulSet pods if the kubelet has stopped reporting.",
            "该节点的 kubelet 没有上报健康状态。约五分钟后，其上的 Pod 会在其他节点重建，DaemonSet 的 Pod 除外；如果 kubelet 已失联，\
             StatefulSet 的 Pod 也除外。"
        )
    } else {
        phrase!(
            "The node's kubelet is not reporting a healthy status. {n} ‹pod on the node is|pods on the node are› still shown \
            as Running ({which}); if the kubelet has stopped reporting, that status may be stale.",
            "该节点的 kubelet 没有上报健康状态。其上有 {n} 个 Pod 仍显示 Running（{which}）；如果 kubelet 已失联，该状态可能已过时。",
            n = running.len(),
            which = list_names(running.iter().map(|pod| pod.id.name.as_str())),
        )
    };
    Some(
        Finding::critical(phrase!("Node {name} is {status}", "节点 {name} 的状态为 {status}", name = name, status = status.value))
            .about(&node.id)
            .also(on_it.iter().map(|pod| pod.id.clone()).collect())
            .why(why)
            .fix(phrase!(
                "Check the node's Ready condition to see whether the host, the kubelet or the network plugin has failed.",
                "查看该节点的 Ready 状况：它能区分是主机宕机，还是 kubelet 或网络插件故障。"
            ))
            .run(command!("kubectl describe node {name}", name).step(phrase!("the reason in the Ready condition", "Ready 状况中的原因")))
            .run(
                command!("systemctl status kubelet --no-pager; journalctl -u kubelet -n 50 --no-pager")
                    .step_on(name, phrase!("is the kubelet running, and what does its log say?", "kubelet 在运行吗？日志说了什么？")),
            )
            .proof(evidence),
    )
}

/// A note if other nodes show that the cluster has a working pod network.
fn joining(cluster: &Cluster, node: &Node, age: &Seen<i64>) -> Finding {
    let name = node.id.name.as_str();
    let others_ready = cluster.nodes.values().any(|it| it.is_ready() == Some(true));
    Finding::with_severity(
        if others_ready { Severity::Info } else { Severity::Warning },
        phrase!(
            "Node {name} joined {secs} s ago and is not Ready yet",
            "节点 {name} 于 {secs} 秒前加入，尚未就绪",
            name = name,
            secs = age.value
        ),
    )
    .about(&node.id)
    .why(phrase!(
        "A new node is NotReady until its network plugin (CNI) starts, which usually takes a minute or two.",
        "新节点在网络插件（CNI）运行之前处于 NotReady，这通常需要一两分钟。"
    ))
    .fix(phrase!(
        "Wait two minutes. If the node stays NotReady, check that a network plugin is installed and read the node's Ready condition.",
        "等待两分钟。如果节点仍为 NotReady，检查是否已安装网络插件，并查看节点的 Ready 状况。"
    ))
    .run(command!("kubectl describe node {name}", name).step(phrase!("the reason in the Ready condition", "Ready 状况中的原因")))
    .proof(Proof::new(age.span, phrase!("the node's STATUS and AGE", "它的 STATUS 与 AGE")))
}

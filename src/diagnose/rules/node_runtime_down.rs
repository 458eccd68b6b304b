//! A node is not Ready because its container runtime does not answer the kubelet.

use crate::base::span::Span;
use crate::catalogue::said::Said;
use crate::diagnose::families::node_trouble::{Trouble, kubelet_facts, node_trouble, nodes_from_logs};
use crate::diagnose::rule::prelude::*;
use crate::model::node::Node;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A node's container runtime is not responding to the kubelet.", "节点的容器运行时没有响应 kubelet。"),
    needs: "kubectl describe nodes; journalctl -u kubelet",
    check,
    explains: crate::diagnose::families::causal_links::of_nodes![
        "etcd-quorum-at-risk" because crate::diagnose::families::causal_links::etcd_member,
        "etcd-quorum-lost" because crate::diagnose::families::causal_links::etcd_member,
    ],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let down = cluster.nodes.values().filter_map(|node| match node_trouble(cluster, node) {
        Some((Trouble::Runtime, span)) => Some(finding(cluster, node, span)),
        _ => None,
    });
    let logs = nodes_from_logs(cluster, "node-runtime-down");
    down.chain(logs.iter().map(|(node, span)| finding(cluster, node, *span))).collect()
}

fn finding(cluster: &Cluster, node: &Node, span: Span) -> Finding {
    let name = node.id.name.as_str();
    let condition = node.conditions.get("Ready").and_then(|it| it.value.message.as_deref());
    let message =
        condition.or_else(|| cluster.logs.iter().find(|it| it.last_span == span).map(|it| it.message.as_str())).unwrap_or_default();
    let mut evidence = Proof::new(span, phrase!("the kubelet's reason", "kubelet 报告的原因"));
    if let Some(status) = &node.status {
        evidence = evidence.and(status.span, phrase!("STATUS is {status}", "STATUS 为 {status}", status = status.value));
    }
    for fact in kubelet_facts(cluster, node, "node-runtime-down") {
        evidence = evidence.and(fact.last_span, phrase!("the log confirms this", "其日志中也有同样的记录"));
    }
    let slow = Said::SlowRuntime.is_in(message);
    let unit = match node.runtime.as_ref().and_then(|it| it.value.split_once("://")).map(|it| it.0) {
        Some("docker") => "docker",
        Some("cri-o") => "crio",
        _ => "containerd",
    };
    Finding::critical(if slow {
        phrase!(
            "Node {name} is not Ready: its runtime takes too long to list containers (PLEG)",
            "节点 {name} 未就绪：运行时列出容器过慢（PLEG）",
            name = name
        )
    } else {
        phrase!("Node {name} is not Ready: its container runtime is not responding", "节点 {name} 未就绪：容器运行时没有响应", name = name)
    })
    .about(&node.id)
    .also(cluster.pods_on(name).map(|pod| pod.id.clone()).collect())
    .why(if slow {
        phrase!(
            "The kubelet lists all containers every second, but has not succeeded for three minutes. The runtime is hung, or \
            slowed by a busy disk or too many containers.",
            "kubelet 每秒列出一次所有容器，但已有三分钟没有成功。可能是运行时卡住，也可能是磁盘繁忙或容器过多导致变慢。"
        )
    } else {
        phrase!(
            "The kubelet is running, but {unit} is not responding. Containers on the node cannot be started or stopped; \
            existing ones usually keep running.",
            "kubelet 在运行，但 {unit} 没有响应它。该节点上无法启动或停止容器；已在运行的通常不受影响。",
            unit = unit
        )
    })
    .fix(if unit == "docker" {
        // Source: docs.docker.com/engine/daemon/live-restore
        phrase!(
            "Check Docker's log and the disk on the node, then run `systemctl restart docker`. This stops all its containers \
            unless `live-restore` is enabled.",
            "查看该节点上 docker 的日志并检查磁盘，然后执行 `systemctl restart docker`。除非设置了 `live-restore`，否\
            则会停止其中的所有容器。"
        )
    } else {
        phrase!(
            "Check the {unit} log and the disk on the node, then run `systemctl restart {unit}`.",
            "查看该节点上 {unit} 的日志并检查磁盘，然后执行 `systemctl restart {unit}`。",
            unit = unit
        )
    })
    .run(
        command!("systemctl status {unit} --no-pager; journalctl -u {unit} -n 50 --no-pager", unit)
            .step_on(name, phrase!("is the runtime running, and what does its log say?", "它在运行吗？日志说了什么？")),
    )
    .run(command!("df -h; cat /proc/pressure/io").step_on(name, phrase!("is the disk full or busy?", "磁盘是否已满或繁忙？")))
    .run(command!("kubectl describe node {name}", name).step(phrase!("the message in the Ready condition", "Ready 状况中的消息")))
    .proof(evidence)
}

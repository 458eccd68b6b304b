//! A node's kubelet has stopped reporting: the condition Ready is Unknown.

use crate::base::span::Span;
use crate::diagnose::families::node_trouble::{Trouble, lost_together, node_trouble};
use crate::diagnose::rule::prelude::*;
use crate::model::node::Node;
use crate::model::query::pods::{list_names, pod_line};

pub(super) const DEPTH: Depth = Depth::State;

pub(super) const RULE: Rule = Rule {
    summary: text!("A node's kubelet has stopped reporting.", "节点的 kubelet 已停止上报状态。"),
    needs: "kubectl describe nodes",
    check,
    explains: crate::diagnose::families::causal_links::of_nodes![
        "etcd-quorum-at-risk" because crate::diagnose::families::causal_links::etcd_member,
        "etcd-quorum-lost" because crate::diagnose::families::causal_links::etcd_member,
        "sched-untolerated-taint" because crate::diagnose::families::pending::node_taint,
        "volume-multi-attach" because crate::diagnose::families::volume_mounts::held_there,
        "pod-terminating-node-lost" because crate::diagnose::families::causal_links::ends_there,
    ],
    story,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    // If most stopped reporting at once, another rule reports the shared cause.
    let together = lost_together(cluster);
    let alone = |node: &&Node| together.iter().all(|it| it.id != node.id);
    let silent = cluster.nodes.values().filter(alone).filter_map(|node| match node_trouble(cluster, node) {
        Some((Trouble::Silent, span)) => finding(cluster, node, span),
        _ => None,
    });
    silent.collect()
}

fn story(_: &Cluster, root: &Finding) -> Story {
    let name = root.subject.name.as_str();
    Story {
        alternatives: vec![
            phrase!(
                "The host is down or hung: it does not respond to ping or on the console.",
                "主机宕机或卡死：ping 不通，控制台也没有响应。"
            ),
            phrase!(
                "The host is running but cannot reach the API server: ping works, and the kubelet's log shows \
                timeouts or refused connections.",
                "主机在运行但连不上 API 服务器：能 ping 通，kubelet 日志中有超时或拒绝连接。"
            ),
            phrase!(
                "Only the kubelet is down: containers keep running, and `systemctl status kubelet` confirms it.",
                "只有 kubelet 停了：容器仍在运行，`systemctl status kubelet` 可以看出。"
            ),
        ],
        settle: vec![command!("systemctl status kubelet --no-pager; journalctl -u kubelet -n 50 --no-pager").step_on(
            name,
            phrase!(
                "if you can log in: is the kubelet running, and what does its log say?",
                "如果还能登录：kubelet 在运行吗？日志说了什么？"
            ),
        )],
        ..Story::default()
    }
}

fn finding(cluster: &Cluster, node: &Node, span: Span) -> Option<Finding> {
    let name = node.id.name.as_str();
    let status = node.status.as_ref()?;
    let mut evidence = Proof::new(span, phrase!("the kubelet has stopped reporting", "kubelet 已停止上报"))
        .and(status.span, phrase!("STATUS is {status}", "STATUS 为 {status}", status = status.value));
    let on_it: Vec<_> = cluster.pods_on(name).collect();
    let stale: Vec<_> = on_it.iter().filter(|pod| crate::model::query::pods::pod_status(pod) == "Running").collect();
    for pod in stale.iter().take(2) {
        evidence = evidence
            .and(pod_line(pod), phrase!("a stale status from before the node stopped reporting", "这是失联前的最后状态，不是当前状态"));
    }
    let why = if stale.is_empty() {
        // Source: kubernetes/kubernetes plugin/pkg/admission/defaulttolerationseconds: 300 s.
        phrase!(
            "The host is down or unreachable, or its kubelet has stopped (Ready is Unknown, not False). After five minutes, \
            its pods are replaced on other nodes, except DaemonSet and StatefulSet pods.",
            "主机宕机、网络中断，或 kubelet 已停止（Ready 为 Unknown 而不是 False）。五分钟后其上的 Pod 会在其他节点\
            重建，DaemonSet 和 StatefulSet 的 Pod 除外。",
        )
    } else {
        phrase!(
            "The host is down or unreachable, or its kubelet has stopped (Ready is Unknown, not False). {n} ‹pod on the node \
            still shows|pods on the node still show› Running ({which}), but that is only the last known status. StatefulSet \
            pods are not replaced until the node recovers or is deleted.",
            "主机宕机、网络中断，或 kubelet 已停止（Ready 为 Unknown 而不是 False）。其上有 {n} 个 Pod 仍显示 Running\
            （{which}），那只是最后一次上报的状态。StatefulSet 的 Pod 要等节点恢复或被删除后才会重建。",
            n = stale.len(),
            which = list_names(stale.iter().map(|pod| pod.id.name.as_str())),
        )
    };
    Some(
        Finding::critical(phrase!("Node {name} has stopped reporting", "节点 {name} 失联：kubelet 已停止上报状态", name = name))
            .about(&node.id)
            .also(on_it.iter().map(|pod| pod.id.clone()).collect())
            .why(why)
            .fix(phrase!("Check the host first (console, ping), then the kubelet.", "先检查主机（控制台、ping），再检查 kubelet。"))
            // Source: kubernetes.io, "Force Delete StatefulSet Pods".
            .last_resort(LastResort::if_node_lost(phrase!(
                "If you have confirmed that the host is permanently off, delete the node so that its StatefulSet pods can be \
                rescheduled. Do not delete it while the host may still be running: two pods could write to the same volume.",
                "如果确认主机已关机且无法恢复，删除该节点，让 StatefulSet 的 Pod 得以迁移。主机可能仍在运行时不要删除：两个 Pod \
                可能同时写入一个卷。"
            )))
            .run(
                command!("kubectl get lease -n kube-node-lease {name} -o yaml", name)
                    .step(phrase!("the last heartbeat (renewTime)", "最后一次心跳的时间（renewTime）")),
            )
            .run(command!("systemctl status kubelet --no-pager; journalctl -u kubelet -n 50 --no-pager").step_on(
                name,
                phrase!(
                    "if you can log in: is the kubelet running, and what does its log say?",
                    "如果还能登录：kubelet 在运行吗？日志说了什么？"
                ),
            ))
            .proof(evidence),
    )
}

//! Nodes that were marked as unschedulable.

use crate::diagnose::queries::list_names;
use crate::diagnose::rule::prelude::*;
use crate::model::node::Node;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A node is cordoned.", "节点已标记为不可调度（cordon）。"),
    needs: "kubectl get nodes",
    check,
    explains: &[
        Link { effect: "sched-untolerated-taint", because: crate::diagnose::families::causal_links::cordoned },
        Link { effect: "sched-insufficient", because: crate::diagnose::families::causal_links::cordoned },
    ],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let cordoned = |node: &&Node| node.status.as_ref().is_some_and(|it| it.value.contains("SchedulingDisabled"));
    let nodes: Vec<&Node> = cluster.nodes.values().filter(cordoned).collect();
    finding(cluster, &nodes).into_iter().collect()
}

/// The event in which the scheduler names cordoned nodes as a reason why this pod waits.
fn waits(pod: &Pod) -> Option<&crate::model::event::Event> {
    let pending = crate::diagnose::queries::pod_status(pod) == "Pending" && pod.node.is_none();
    pod.events.iter().find(|it| pending && it.reason == "FailedScheduling" && it.message.contains("unschedulable"))
}

fn finding(cluster: &Cluster, nodes: &[&Node]) -> Option<Finding> {
    let (first, rest) = nodes.split_first()?;
    let name = first.id.name.as_str();
    let span = |node: &Node| node.status.as_ref().map(|it| it.span).unwrap_or_default();
    let mut evidence = Proof::new(span(first), phrase!("SchedulingDisabled", "SchedulingDisabled"));
    for node in rest {
        evidence = evidence.and(span(node), phrase!("the same", "同上"));
    }
    let waiting: Vec<&Pod> = cluster.noteworthy_pods().filter(|pod| waits(pod).is_some()).collect();
    for event in waiting.iter().take(2).filter_map(|pod| waits(pod)) {
        evidence = evidence.and(
            event.span,
            phrase!(
                "a pod waits, and the scheduler names the cordoned node as a reason",
                "有 Pod 在等待，调度器给出的原因包括该节点不可调度"
            ),
        );
    }
    // A cordon is intended: it is a fault only if pods wait because of it.
    let (severity, why) = if waiting.is_empty() {
        (
            Severity::Info,
            phrase!(
                "A user or an upgrade marked it as unschedulable; its pods keep running. This is meant for \
                maintenance and easily forgotten afterwards.",
                "有人或某次升级将其标记为不可调度；其上的 Pod 继续运行。这是维护时的做法，事后容易忘记恢复。"
            ),
        )
    } else {
        (
            Severity::Warning,
            phrase!(
                "No new pods are scheduled there, and pods are waiting for room: {which}.",
                "新的 Pod 不会调度到这里，而有 Pod 在等待资源：{which}。",
                which = list_names(waiting.iter().map(|pod| pod.id.name.as_str()))
            ),
        )
    };
    Some(
        Finding::with_severity(
            severity,
            if rest.is_empty() {
                phrase!("Node {name} is cordoned: it takes no new pods", "节点 {name} 已标记为不可调度：不接收新的 Pod", name = name)
            } else {
                phrase!(
                    "{n} nodes are cordoned: {which}",
                    "{n} 个节点已标记为不可调度：{which}",
                    n = nodes.len(),
                    which = list_names(nodes.iter().map(|node| node.id.name.as_str()))
                )
            },
        )
        .about(&first.id)
        .also(rest.iter().map(|node| node.id.clone()).collect())
        .why(why)
        .fix(phrase!(
            "Ask whether someone is working on it. When the work is done, run `kubectl uncordon {all}`.",
            "先确认是否有人正在维护。维护完成后执行 `kubectl uncordon {all}`。",
            all = nodes.iter().map(|node| node.id.name.as_str()).collect::<Vec<_>>().join(" ")
        ))
        .run(kubectl(
            format!("kubectl get node {name} -o yaml --show-managed-fields"),
            phrase!("who set `unschedulable`, and when", "是谁在何时设置了 `unschedulable`"),
        ))
        .proof(evidence),
    )
}

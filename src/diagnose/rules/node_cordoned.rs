//! Nodes that were marked as unschedulable.

use std::collections::BTreeSet;

use crate::diagnose::families::causal_links::cordoned;
use crate::diagnose::families::pending::blocking_cordons;
use crate::diagnose::read::scheduler::refusal;
use crate::diagnose::rule::prelude::*;
use crate::model::node::Node;
use crate::model::query::pods::list_names;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A node is cordoned.", "节点已标记为不可调度（cordon）。"),
    needs: "kubectl get nodes",
    check,
    explains: &[
        Link { effect: "sched-untolerated-taint", because: cordoned },
        Link { effect: "sched-insufficient", because: cordoned },
        Link { effect: "sched-anti-affinity-replicas-gt-nodes", because: cordoned },
    ],
    ..Rule::DEFAULT
};

/// One finding for the nodes that keep pods waiting, and a note for the others.
fn check(cluster: &Cluster) -> Vec<Finding> {
    let nodes: Vec<&Node> = cluster.nodes.values().filter(|node| node.is_cordoned()).collect();
    if nodes.is_empty() {
        return Vec::new();
    }
    let (mut waiting, mut names) = (Vec::new(), BTreeSet::new());
    for pod in cluster.noteworthy_pods() {
        let blocking = blocking_cordons(cluster, pod);
        waiting.extend(Some(pod).filter(|_| !blocking.is_empty()));
        for node in blocking {
            names.insert(node.id.name.as_str());
        }
    }
    let (blocking, others): (Vec<&Node>, Vec<&Node>) = nodes.into_iter().partition(|node| names.contains(node.id.name.as_str()));
    finding(&blocking, &waiting).into_iter().chain(finding(&others, &[])).collect()
}

fn finding(nodes: &[&Node], waiting: &[&Pod]) -> Option<Finding> {
    let (first, rest) = nodes.split_first()?;
    let name = first.id.name.as_str();
    let span = |node: &Node| node.status.as_ref().map(|it| it.span).unwrap_or_default();
    let mut evidence = Proof::new(span(first), phrase!("SchedulingDisabled", "SchedulingDisabled"));
    for node in rest {
        evidence = evidence.and(span(node), phrase!("also cordoned", "同样不可调度"));
    }
    for refusal in waiting.iter().take(2).filter_map(|pod| refusal(pod)) {
        evidence = evidence.and(
            refusal.span,
            phrase!(
                "a pod is Pending, and the scheduler lists the cordoned node as a reason",
                "有 Pod 在等待，调度器给出的原因包括该节点不可调度"
            ),
        );
    }
    // A cordon is intended: it is a fault only if pods wait because of it.
    let (severity, why) = if waiting.is_empty() {
        (
            Severity::Info,
            phrase!(
                "A user or an upgrade marked the node unschedulable; existing pods keep running. Nodes are often left cordoned \
                by mistake after maintenance.",
                "有人或某次升级将其标记为不可调度；其上的 Pod 继续运行。维护结束后常常会忘记恢复调度。"
            ),
        )
    } else {
        (
            Severity::Warning,
            phrase!(
                "New pods are not scheduled on a cordoned node, and no other node can run {which}.",
                "新的 Pod 不会调度到已标记为不可调度的节点，而其他节点都无法接收 {which}。",
                which = list_names(waiting.iter().map(|pod| pod.id.name.as_str()))
            ),
        )
    };
    Some(
        Finding::with_severity(
            severity,
            if rest.is_empty() {
                phrase!("Node {name} is cordoned and accepts no new pods", "节点 {name} 已标记为不可调度：不接收新的 Pod", name = name)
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
            "Check whether maintenance is still in progress. When it is finished, run `kubectl uncordon {all}`.",
            "先确认是否有人正在维护。维护完成后执行 `kubectl uncordon {all}`。",
            all = nodes.iter().map(|node| node.id.name.as_str()).collect::<Vec<_>>().join(" ")
        ))
        .run(
            command!("kubectl get node {name} -o yaml --show-managed-fields", name)
                .step(phrase!("who set `unschedulable`, and when", "是谁在何时设置了 `unschedulable`")),
        )
        .proof(evidence),
    )
}

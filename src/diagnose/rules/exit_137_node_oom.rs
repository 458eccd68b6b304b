//! A container was killed because its node ran out of memory.

use std::collections::BTreeSet;

use crate::base::span::Span;
use crate::diagnose::families::termination::{RECENT_SECS, out_of_memory, share_object};
use crate::diagnose::read::recency::{ended_ago, newest_event};
use crate::diagnose::rule::prelude::*;
use crate::model::pod::Container;
use crate::model::query::pods::pod_line;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A node ran out of memory and killed containers.", "节点内存耗尽，终止了容器。"),
    needs: "kubectl get events -A; kubectl describe pod …",
    check,
    explains: &[Link {
        effect: "crashloop",
        because: |_, cause, effect| {
            share_object(cause, effect)
                .then(|| phrase!("the node's kernel killed the container to free memory", "节点内核为释放内存而终止了它"))
        },
    }],
    ..Rule::DEFAULT
};

/// The event or log line of a node without memory. Source: the kubelet's `SystemOOM`, node-problem-detector's `OOMKilling`.
fn out(cluster: &Cluster, node: &str) -> Option<Span> {
    let of_node = |id: &ObjectRef| id.kind == Kind::Node && id.name == node;
    let event = newest_event(
        cluster
            .events
            .iter()
            .filter(|it| matches!(it.reason.as_str(), "SystemOOM" | "OOMKilling") && it.object.as_ref().is_some_and(of_node)),
    );
    let log =
        || cluster.logs.iter().find(|it| it.signature == "oom-killed-node" && it.name.as_deref() == Some(node)).map(|it| it.last_span);
    event.map(|it| it.span).or_else(log)
}

/// The container that was killed, where the reason is not `OOMKilled`.
fn killed<'a>(cluster: &Cluster, pod: &'a Pod) -> Option<&'a Container> {
    let by_signal = |it: &&Container| it.exit_code.as_ref().is_some_and(|code| code.value == 137) && !out_of_memory(it);
    let old = ended_ago(cluster, pod).is_some_and(|ago| ago > RECENT_SECS);
    pod.containers.iter().find(by_signal).filter(|_| !old)
}

fn check(cluster: &Cluster) -> Vec<Finding> {
    let nodes: BTreeSet<_> = cluster
        .noteworthy_pods()
        .filter(|pod| killed(cluster, pod).is_some())
        .filter_map(|pod| pod.node.as_ref())
        .map(|it| it.value.as_str())
        .collect();
    nodes.iter().filter_map(|node| finding(cluster, node, out(cluster, node)?)).collect()
}

fn finding(cluster: &Cluster, node: &str, oom_line: Span) -> Option<Finding> {
    let pods: Vec<&Pod> = cluster.pods_on(node).filter(|pod| killed(cluster, pod).is_some()).collect();
    let mut evidence = Proof::new(oom_line, phrase!("the node ran out of memory", "节点内存耗尽"));
    for pod in &pods {
        evidence = evidence.and(
            killed(cluster, pod)?.exit_code.as_ref().map_or_else(|| pod_line(pod), |it| it.span),
            phrase!("{name} was killed (exit code 137)", "{name} 被终止（退出码 137）", name = pod.id.name),
        );
    }
    Some(
        Finding::critical(phrase!(
            "Node {node} ran out of memory and its kernel killed containers",
            "节点 {node} 内存耗尽，内核终止了容器",
            node = node
        ))
        .likely()
        .about(&ObjectRef::node(node))
        .also(pods.iter().map(|pod| pod.id.clone()).collect())
        .why(phrase!(
            "The node reported running out of memory, which triggers the kernel's OOM killer. Either its pods use more than \
            they request, or a process outside Kubernetes is consuming the memory.",
            "节点报告自身内存耗尽，内核因此终止进程。其上的 Pod 用量超过了 requests，或有 Kubernetes 之外的进程占用\
            内存。",
        ))
        .fix(phrase!(
            "Set memory requests close to actual usage, add missing limits, and reserve memory for the system \
            (`systemReserved`, `kubeReserved`).",
            "把内存 requests 设为接近实际用量，补上缺失的 limits，并为系统预留内存（`systemReserved`、\
            `kubeReserved`）。"
        ))
        .run(command!("kubectl top pods -A --sort-by=memory").step(phrase!("which pods use the most memory", "哪些 Pod 用得最多")))
        .run(
            command!("journalctl -k --no-pager | grep -i 'out of memory'")
                .step_on(node, phrase!("which processes the kernel killed", "内核终止了哪些进程")),
        )
        .proof(evidence),
    )
}

//! The nodes that a pod may use have too little of a resource left, or too many pods.

use crate::diagnose::families::pending::{Stuck, Verdict, Words, check, counts, in_chinese};
use crate::diagnose::families::termination::join_sentences;
use crate::diagnose::read::scheduler::{Reason, RefusalReason};
use crate::diagnose::rule::prelude::*;
use crate::model::quantity::format_quantity;
use crate::model::query::node_fit::{allocatable, request, requested_on_node, takes_pods, untolerated};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("No node has enough free resources for a pod.", "节点的剩余资源容不下 Pod。"),
    needs: "kubectl describe pod …, kubectl get events",
    check: |cluster| check(cluster, Verdict::Insufficient, words),
    explains: crate::diagnose::families::causal_links::of_pods!["deploy-rollout-stuck" because crate::diagnose::families::causal_links::rollout, "coredns-not-ready" because crate::diagnose::families::causal_links::dns_pods],
    ..Rule::DEFAULT
};

fn words(cluster: &Cluster, stuck: &Stuck<'_>) -> Words {
    let resources: Vec<&str> = stuck.refusal.of_kind(RefusalReason::Insufficient).filter_map(Reason::resource).collect();
    let resource = resources.first().copied().unwrap_or_default();
    let sum = counts(&stuck.refusal);
    let tail = if resource == "pods" {
        phrase!("the nodes have reached their pod limit ({sum})", "节点的 Pod 数量已达上限（{sum}）", sum = sum)
    } else {
        let all: Vec<String> = resources.iter().map(|it| in_chinese(it).trim_start().to_owned()).collect();
        let all = Phrase { en: resources.join(", "), zh: all.join("、") };
        let sum = match stuck.refusal.reasons.as_slice() {
            [only] if only.nodes > 0 => phrase!("{n} ‹node|nodes›", "{n} 个节点", n = only.nodes),
            _ => sum,
        };
        phrase!("insufficient {resources} ({sum})", "{resources}不足（{sum}）", resources = all, sum = sum)
    };
    if resource == "pods" {
        return full(tail, stuck);
    }
    // A device plugin reports the devices of a node: without it there are none.
    if resource.contains('/') {
        return Words {
            tail,
            why: phrase!(
                "A node offers {resource} only while its device plugin advertises it. Either no node has any, or other pods have \
                claimed it all.",
                "只有当节点上的设备插件上报了 {resource}，节点才会提供它。要么没有节点提供，要么已全部被其他 Pod 占用。",
                resource = resource
            ),
            fix: phrase!(
                "If no node offers the resource, check the hardware and the device plugin pods. If it is all in use, wait for a pod \
                to finish or add a node with the device.",
                "如果没有节点提供，检查硬件和设备插件的 Pod；如果已全部占用，等待其他 Pod 结束，或增加带有该设备的节点。"
            ),
            next: vec![
                command!("kubectl describe nodes").step(phrase!("Allocatable: what each node offers", "Allocatable：每个节点提供哪些资源")),
            ],
        };
    }
    Words {
        tail,
        why: room(cluster, stuck, resource).unwrap_or_else(|| {
            phrase!(
                "The scheduler counts requests, not actual usage. Even an idle node is full once its pods' requests add up to its \
                allocatable resources. Tainted nodes are excluded before resources are checked.",
                "调度器计算的是请求量而不是实际用量：只要其上 Pod 的请求之和达到可分配量，节点就算满了，即使它是空闲的。\
                带污点的节点事先已被排除。",
            )
        }),
        fix: phrase!(
            "Lower requests that exceed actual usage, remove unneeded workloads, or add a node.",
            "降低超出实际用量的请求，清理不需要的工作负载，或增加节点。"
        ),
        next: vec![
            command!("kubectl describe nodes")
                .step(phrase!("Allocated resources: how much of each node is requested", "Allocated resources：每个节点已被请求多少")),
        ],
    }
}

/// Nodes that take no more pods, whatever these request. Source: kubelet, `maxPods`.
fn full(tail: Phrase, stuck: &Stuck<'_>) -> Words {
    let why = phrase!(
        "By default, a node runs at most 110 pods (the kubelet's `maxPods`). Some cloud providers allow fewer.",
        "每个节点默认最多运行 110 个 Pod，由 kubelet 的 `maxPods` 决定；有些云平台更少。"
    );
    let ports = phrase!("On other nodes, the pod's host port is already in use.", "在其他节点上，它需要的主机端口已被占用。");
    Words {
        tail,
        why: if stuck.refusal.of_kind(RefusalReason::Ports).next().is_some() { join_sentences(&why, &ports) } else { why },
        fix: phrase!("Delete unneeded pods, add a node, or raise `maxPods`.", "删除不需要的 Pod，增加节点，或调高 `maxPods`。"),
        next: vec![
            command!("kubectl get nodes -o custom-columns=NAME:.metadata.name,PODS:.status.allocatable.pods")
                .step(phrase!("how many pods each node can run", "每个节点最多可运行多少个 Pod")),
        ],
    }
}

/// The free capacity on the emptiest node, if the text shows the requests of all pods.
fn room(cluster: &Cluster, stuck: &Stuck<'_>, resource: &str) -> Option<Phrase> {
    let pod = stuck.pod;
    let want = request(pod, resource)?;
    let mut best: Option<(i64, &str)> = None;
    let mut total = 0;
    for node in cluster.nodes.values().filter(|node| takes_pods(node) && untolerated(pod, node).is_empty()) {
        let free = allocatable(node, resource)? - requested_on_node(cluster, &node.id.name, resource)?;
        total += free.max(0);
        best = best.max(Some((free, node.id.name.as_str())));
    }
    let (free, name) = best.filter(|(free, _)| *free < want)?;
    let (want_shown, free_shown, total_shown) =
        (format_quantity(resource, want), format_quantity(resource, free.max(0)), format_quantity(resource, total));
    Some(if total >= want {
        phrase!(
            "The pod requests {want} {resource} and must fit on a single node. The nodes have {total} free in total, but no more \
            than {free} on any one node ({name}).",
            "它请求 {want} {resource}。各节点合计还剩 {total}，但单个节点最多只剩 {free}（{name}），而一个 Pod 必须\
            放在一个节点上。",
            want = want_shown,
            resource = resource,
            total = total_shown,
            free = free_shown,
            name = name
        )
    } else {
        phrase!(
            "The pod requests {want} {resource}. Eligible nodes have {total} free in total, and no more than {free} on any one node \
            ({name}). The scheduler counts requests, not actual usage.",
            "它请求 {want} {resource}。可用的节点合计只剩 {total}，单个节点最多剩 {free}（{name}）。调度器计算的是请\
            求量，不是实际用量。",
            want = want_shown,
            resource = resource,
            total = total_shown,
            free = free_shown,
            name = name
        )
    })
}

//! No node has the labels that a pod's node selector or required node affinity asks for.

use crate::catalogue::scheduler::Detail;
use crate::diagnose::families::pending::{Stuck, Verdict, Words, check, counts};
use crate::diagnose::read::scheduler::RefusalReason;
use crate::diagnose::rule::prelude::*;
use crate::model::query::node_fit::{affinity, selected, selector};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("No node has the labels that a pod requires.", "没有节点带有 Pod 要求的标签。"),
    needs: "kubectl describe pod …, kubectl get events",
    check: |cluster| check(cluster, Verdict::Selector, words),
    explains: crate::diagnose::families::causal_links::of_pods!["deploy-rollout-stuck" because crate::diagnose::families::causal_links::rollout, "coredns-not-ready" because crate::diagnose::families::causal_links::dns_pods],
    ..Rule::DEFAULT
};

/// Reasons that are not about the labels that the pod requires. Source: kube-scheduler, the `NodeAffinity` plugin.
fn not_its_labels(stuck: &Stuck<'_>) -> Option<Words> {
    let all = |detail: Detail| stuck.refusal.of_kind(RefusalReason::Selector).all(|it| it.detail == Some(detail));
    let (tail, why, fix) = if all(Detail::ProfileAffinity) {
        (
            phrase!("no node matches the node affinity of its scheduler profile", "没有节点符合其调度器配置（profile）的节点亲和性"),
            phrase!(
                "The scheduler adds this affinity (`addedAffinity`) to every pod of the profile. It is not in the pod's own spec.",
                "调度器会把该亲和性（`addedAffinity`）加到使用此配置的每个 Pod 上。它不在 Pod 自己的规约中。"
            ),
            phrase!(
                "Label a node to match `addedAffinity` in the scheduler configuration, or change the pod's `schedulerName`.",
                "按调度器配置中 `addedAffinity` 的要求给节点打标签，或修改 Pod 的 `schedulerName`。"
            ),
        )
    } else if all(Detail::TermsConflict) {
        (
            phrase!("its node affinity terms conflict", "它的节点亲和性条件相互矛盾"),
            phrase!(
                "The pod's `matchFields` require different node names at the same time.",
                "它的 `matchFields` 同时要求不同的节点名称。"
            ),
            phrase!("Put each node name in a separate `nodeSelectorTerms` entry.", "把每个节点名称写成 `nodeSelectorTerms` 中单独的一项。"),
        )
    } else {
        return None;
    };
    Some(Words { tail, why, fix, next: Vec::new() })
}

fn words(cluster: &Cluster, stuck: &Stuck<'_>) -> Words {
    if let Some(words) = not_its_labels(stuck) {
        return words;
    }
    let pod = stuck.pod;
    let sum = counts(&stuck.refusal);
    let plain = selector(pod);
    let mut required: Vec<String> = plain.iter().map(|(key, value)| format!("{key}={value}")).collect();
    required.extend(affinity(pod));
    let all = stuck.refusal.of.is_some_and(|of| cluster.nodes.len() >= of as usize);
    let none = all && cluster.nodes.values().all(|node| selected(pod, node) == Some(false));
    // A node has the label with another value: often a typo.
    let near = plain.iter().find_map(|(key, _)| {
        let node = cluster.nodes.values().find(|node| node.labels.contains_key(*key))?;
        Some((node.id.name.as_str(), *key, node.labels.get(*key)?.as_str()))
    });
    let asks = required.join(", ");
    let tail = match (asks.is_empty(), none) {
        (false, true) => phrase!("no node has the label {asks}", "没有节点带有标签 {asks}", asks = asks),
        (false, false) => {
            phrase!("it needs a node with {asks} ({sum})", "它需要带有 {asks} 的节点（{sum}）", asks = asks, sum = sum)
        }
        (true, _) => {
            phrase!("no node matches its node selector or affinity ({sum})", "没有节点符合它的节点选择算符或亲和性（{sum}）", sum = sum)
        }
    };
    let why = match near.filter(|_| none) {
        Some((node, key, value)) => phrase!(
            "The pod can only run on nodes with the labels it requires. The closest match is {node}, with {key}={value}.",
            "它只能运行在带有这些标签的节点上。最接近的是 {node}，其 {key}={value}。",
            node = node,
            key = key,
            value = value
        ),
        None if none || stuck.refusal.reasons.iter().all(|it| it.what == RefusalReason::Selector) => {
            phrase!("No node has the labels that the pod requires.", "没有节点带有该 Pod 要求的标签。")
        }
        None => phrase!(
            "The pod can only run on nodes with the labels it requires. Cordoned and tainted nodes are excluded before labels are \
            checked, so one of those may match.",
            "它只能运行在带有这些标签的节点上。不可调度或带污点的节点在比较标签之前就被排除了：合适的节点可能就在其中。"
        ),
    };
    Words {
        tail,
        why,
        fix: phrase!(
            "Correct the workload's node selector or affinity, or label a node: `kubectl label node NODE KEY=VALUE`.",
            "更正工作负载的选择算符或亲和性，或给节点打上标签：`kubectl label node NODE KEY=VALUE`。"
        ),
        next: vec![command!("kubectl get nodes --show-labels").step(phrase!("which labels the nodes have", "节点有哪些标签"))],
    }
}

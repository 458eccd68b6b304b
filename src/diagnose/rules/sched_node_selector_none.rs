//! No node has the labels that a pod's node selector or required node affinity asks for.

use crate::diagnose::families::pending::{Stuck, Verdict, Words, check, counts};
use crate::diagnose::families::scheduler::RefusalReason;
use crate::diagnose::node_fit::{affinity, selected, selector};
use crate::diagnose::rule::prelude::*;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("No node has the labels that a pod asks for.", "没有节点带有 Pod 要求的标签。"),
    needs: "kubectl describe pod …, kubectl get events",
    check: |cluster| check(cluster, Verdict::Selector, words),
    explains: crate::diagnose::families::causal_links::of_pods!["deploy-rollout-stuck" because crate::diagnose::families::causal_links::rollout, "coredns-not-ready" because crate::diagnose::families::causal_links::dns_pods],
    ..Rule::DEFAULT
};

fn words(cluster: &Cluster, stuck: &Stuck<'_>) -> Words {
    let pod = stuck.pod;
    let sum = counts(&stuck.refusal);
    let plain = selector(pod);
    let mut asked: Vec<String> = plain.iter().map(|(key, value)| format!("{key}={value}")).collect();
    asked.extend(affinity(pod));
    let all = stuck.refusal.of.is_some_and(|of| cluster.nodes.len() >= of as usize);
    let none = all && cluster.nodes.values().all(|node| selected(pod, node) == Some(false));
    // A node has the label with another value: often a typo.
    let near = plain.iter().find_map(|(key, _)| {
        let node = cluster.nodes.values().find(|node| node.labels.contains_key(*key))?;
        Some((node.id.name.as_str(), *key, node.labels.get(*key)?.as_str()))
    });
    let asks = asked.join(", ");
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
            "It can only run on nodes with these labels. The closest match is {node} with {key}={value}.",
            "它只能运行在带有这些标签的节点上。最接近的是 {node}，其 {key}={value}。",
            node = node,
            key = key,
            value = value
        ),
        None if none || stuck.refusal.of_sort(RefusalReason::Taint).next().is_none() => {
            phrase!(
                "It can only run on nodes with these labels, and there is none.",
                "它只能运行在带有这些标签的节点上，而这样的节点不存在。"
            )
        }
        None => phrase!(
            "It can only run on nodes with these labels. Nodes with a taint were excluded before their labels were \
            compared, so one of them may match.",
            "它只能运行在带有这些标签的节点上。带污点的节点在比较标签之前就被排除了：合适的节点可能就在其中。"
        ),
    };
    Words {
        tail,
        why,
        fix: phrase!(
            "Correct the selector or affinity of the workload, or label a node: `kubectl label node NODE KEY=VALUE`.",
            "更正工作负载的选择算符或亲和性，或给节点打上标签：`kubectl label node NODE KEY=VALUE`。"
        ),
        next: vec![kubectl("kubectl get nodes --show-labels", phrase!("which labels the nodes have", "节点有哪些标签"))],
    }
}

//! Required anti-affinity: each replica needs a node of its own, and there are more replicas than nodes.

use crate::diagnose::families::pending::{Stuck, Verdict, Words, check, counts};
use crate::diagnose::rule::prelude::*;
use crate::model::query::workload::workload_of;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("Required anti-affinity leaves no node for a pod.", "强制的 Pod 反亲和性使 Pod 没有可用节点。"),
    needs: "kubectl describe pod …, kubectl get events",
    check: |cluster| check(cluster, Verdict::Apart, words),
    explains: crate::diagnose::families::causal_links::of_pods!["deploy-rollout-stuck" because crate::diagnose::families::causal_links::rollout, "coredns-not-ready" because crate::diagnose::families::causal_links::dns_pods],
    ..Rule::DEFAULT
};

fn words(cluster: &Cluster, stuck: &Stuck<'_>) -> Words {
    let first = stuck.pod;
    let workload = workload_of(first);
    let placed = |pod: &&Pod| pod.node.is_some() && pod.id.namespace == first.id.namespace && workload_of(pod) == workload;
    let placed = cluster.pods.values().filter(placed).count();
    let sum = counts(&stuck.refusal);
    let why = if placed > 0 {
        phrase!(
            "Required anti-affinity keeps these pods apart. {placed} ‹pod is|pods are› already scheduled, and no other eligible node \
            is left.",
            "强制的反亲和性要求这些 Pod 彼此分开。已有 {placed} 个调度成功，没有其他符合条件的节点。",
            placed = placed
        )
    } else {
        phrase!(
            "Required anti-affinity, set on this pod or on pods already running, excludes the nodes that would otherwise fit.",
            "强制的反亲和性（该 Pod 自己的，或已在节点上运行的 Pod 的）排除了其余合适的节点。"
        )
    };
    Words {
        tail: phrase!("blocked by anti-affinity ({sum})", "反亲和性（{sum}）", sum = sum),
        why,
        fix: phrase!(
            "Reduce replicas to the number of eligible nodes, add nodes, or change the anti-affinity from required to preferred.",
            "把副本数降到符合条件的节点数，或增加节点，或把反亲和性由强制改为首选（preferred）。"
        ),
        next: Vec::new(),
    }
}

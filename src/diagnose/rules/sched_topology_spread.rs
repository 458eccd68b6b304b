//! Topology spread constraints or affinity to other pods cannot be met.

use crate::catalogue::scheduler::Detail;
use crate::diagnose::families::pending::{Stuck, Verdict, Words, check, counts};
use crate::diagnose::read::scheduler::RefusalReason;
use crate::diagnose::rule::prelude::*;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("Pod affinity or topology spread constraints exclude every node.", "Pod 亲和性或拓扑分布约束排除了所有节点。"),
    needs: "kubectl describe pod …, kubectl get events",
    check: |cluster| check(cluster, Verdict::Together, words),
    explains: crate::diagnose::families::causal_links::of_pods!["deploy-rollout-stuck" because crate::diagnose::families::causal_links::rollout, "coredns-not-ready" because crate::diagnose::families::causal_links::dns_pods],
    ..Rule::DEFAULT
};

fn words(_: &Cluster, stuck: &Stuck<'_>) -> Words {
    let sum = counts(&stuck.refusal);
    let next =
        vec![command!("kubectl get nodes -L topology.kubernetes.io/zone").step(phrase!("the zone of each node", "各节点所在的可用区"))];
    if stuck.refusal.closest() == RefusalReason::Affinity {
        return Words {
            tail: phrase!("no node satisfies its pod affinity ({sum})", "没有节点满足它的 Pod 亲和性（{sum}）", sum = sum),
            why: phrase!(
                "The pod must share a node or zone with certain other pods, and no such node is available.",
                "它必须与特定的 Pod 运行在同一节点或可用区，而没有这样的可用节点。"
            ),
            fix: phrase!(
                "Start the pods that the affinity refers to, or correct its label selector.",
                "先启动亲和性所引用的 Pod，或更正其中的标签选择算符。"
            ),
            next,
        };
    }
    if stuck.refusal.of_kind(RefusalReason::Spread).all(|it| it.detail == Some(Detail::TopologyLabelMissing)) {
        return Words {
            tail: phrase!("the nodes lack the label that its topology spread constraint requires", "节点缺少其拓扑分布约束所需的标签"),
            why: phrase!(
                "With `whenUnsatisfiable: DoNotSchedule`, the pod can only run on nodes that have the `topologyKey` label.",
                "设置 `whenUnsatisfiable: DoNotSchedule` 后，只有带 `topologyKey` 所指标签的节点才能接收该 Pod。"
            ),
            fix: phrase!(
                "Add that label to the nodes, or change `topologyKey` to one that they have, such as kubernetes.io/hostname.",
                "给节点加上该标签，或把 `topologyKey` 改为节点已有的标签，例如 kubernetes.io/hostname。"
            ),
            next: vec![command!("kubectl get nodes --show-labels").step(phrase!("which labels the nodes have", "节点有哪些标签"))],
        };
    }
    // Source: kubernetes.io, "Pod Topology Spread Constraints", implicit conventions: nodes without the label do not count.
    Words {
        tail: phrase!("blocked by topology spread constraints ({sum})", "拓扑分布约束（{sum}）", sum = sum),
        why: phrase!(
            "With `whenUnsatisfiable: DoNotSchedule`, pod counts per zone cannot differ by more than maxSkew, so one full zone can \
            block all the others. Nodes without the zone label are ignored.",
            "设置 `whenUnsatisfiable: DoNotSchedule` 后，各可用区的 Pod 数量差不得超过 maxSkew。因此一个可用区已满，就可能导致其余可用区\
             也无法使用。没有可用区标签的节点不参与计算。",
        ),
        fix: phrase!(
            "Free up capacity in the zone with the fewest pods, or use `ScheduleAnyway`.",
            "在 Pod 最少的可用区腾出空间，或改用 `ScheduleAnyway`。"
        ),
        next,
    }
}

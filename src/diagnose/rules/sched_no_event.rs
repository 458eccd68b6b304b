//! Pods have been Pending for minutes, and no event or condition in the text says why.

use std::collections::{BTreeMap, BTreeSet};

use crate::diagnose::families::name_list::name_list;
use crate::diagnose::families::pending::pending_groups;
use crate::diagnose::rule::prelude::*;
use crate::model::query::pods::pod_line;
use crate::model::query::storage;
use crate::model::query::workload::workload_of;
use crate::model::scope::Listing;

pub(super) const DEPTH: Depth = Depth::State;

pub(super) const RULE: Rule = Rule {
    summary: text!("A pod is Pending, and the text does not show why.", "Pod 在等待节点，而文本没有说明原因。"),
    needs: "kubectl get pods",
    check,
    explains: crate::diagnose::families::causal_links::of_pods!["deploy-rollout-stuck" because crate::diagnose::families::causal_links::rollout, "coredns-not-ready" because no_node_at_all],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let mut by_namespace: BTreeMap<Option<&str>, Vec<&Pod>> = BTreeMap::new();
    for (group, _) in pending_groups(cluster).into_iter().filter(|(_, refusal)| refusal.is_none()) {
        for pod in std::iter::once(group.first).chain(group.rest).filter(|pod| old(cluster, pod)) {
            by_namespace.entry(pod.id.namespace.as_deref()).or_default().push(pod);
        }
    }
    by_namespace.into_values().filter_map(|pods| finding(cluster, &pods)).collect()
}

/// A working scheduler handles a pod within seconds; images and volumes come later.
const GRACE_SECS: i64 = 300;

/// Whether the pod has waited long enough for a scheduler, or there is no node at all. A pod of unknown age counts as old.
fn old(cluster: &Cluster, pod: &Pod) -> bool {
    pod.age_secs.as_ref().is_none_or(|it| it.value >= GRACE_SECS) || no_nodes(cluster).is_some()
}

/// The list of nodes that came back empty.
fn no_nodes(cluster: &Cluster) -> Option<&Listing> {
    cluster.scope.covering(&Kind::Node, None).filter(|list| list.objects == 0 && cluster.nodes.is_empty())
}

/// Without any node, DNS cannot run either.
fn no_node_at_all(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    no_nodes(cluster).and_then(|_| crate::diagnose::families::causal_links::dns_pods(cluster, cause, effect))
}

/// If this many workloads have waiting pods, the finding is about the cluster.
const MANY_WORKLOADS: usize = 10;

fn finding(cluster: &Cluster, pods: &[&Pod]) -> Option<Finding> {
    let (first, rest) = pods.split_first()?;
    let name = first.id.name.as_str();
    let namespace = first.id.namespace.as_deref();
    let mut evidence = Proof::new(pod_line(first), phrase!("Pending since it was created", "自创建起一直是 Pending"));
    for pod in rest.iter().take(4) {
        evidence = evidence.and(pod_line(pod), phrase!("the same", "同上"));
    }
    let claims: Vec<_> = storage::pending_claims(cluster).into_iter().filter(|it| it.id.namespace.as_deref() == namespace).collect();
    let workloads: BTreeSet<String> = pods.iter().map(|pod| workload_of(pod)).collect();
    let of_cluster = workloads.len() >= MANY_WORKLOADS || no_nodes(cluster).is_some();
    let why = if let Some(list) = no_nodes(cluster) {
        evidence = evidence.and(list.span, phrase!("the node list is empty", "节点列表为空")).led_by(list.span);
        phrase!("The cluster has no node to run pods on.", "集群里没有任何可以运行 Pod 的节点。")
    } else if let Some(claim) = claims.first() {
        evidence = evidence
            .and(storage::state_line(claim), phrase!("a PVC in the same namespace is also Pending", "同一命名空间里有 PVC 也在等待"));
        phrase!(
            "The pod has not been scheduled, and the list does not show why. PVC {claim} in the same namespace is also Pending; if \
            the pod uses it, start there.",
            "至今没有为它找到节点；列表看不出原因。同一命名空间的 PVC {claim} 也在等待：如果该 Pod 使用它，先查这个 \
            PVC。",
            claim = claim.id.name
        )
    } else if !cluster.nodes.is_empty() && cluster.nodes.values().all(|node| node.is_ready() == Some(false)) {
        phrase!(
            "No node in the text is Ready, and only Ready nodes accept new pods.",
            "文本中没有一个节点是 Ready，而只有 Ready 的节点才接受新 Pod。"
        )
    } else {
        phrase!(
            "The pod has not been scheduled, and the list does not show why. The scheduler records the reason in a pod event, such \
            as insufficient resources, taints, labels or an unbound PVC. If there is no such event, the scheduler is down or the \
            pod specifies a different one.",
            "至今没有为它找到节点；列表看不出原因。调度器会把原因写进该 Pod 的事件：资源不足、污点、标签或 PVC。如果\
            没有这样的事件，可能是调度器没有运行，或 Pod 指定了别的调度器。",
        )
    };
    Some(
        Finding::with_severity(
            if no_nodes(cluster).is_some() { Severity::Critical } else { Severity::Warning },
            if no_nodes(cluster).is_some() {
                phrase!(
                    "{n} ‹pod is|pods are› Pending: the cluster has no nodes",
                    "{n} 个 Pod 处于 Pending：集群没有任何节点",
                    n = pods.len()
                )
            } else if rest.is_empty() {
                phrase!("{name} is still Pending; the text does not show why", "{name} 一直处于 Pending，文本没有说明原因", name = name)
            } else {
                phrase!(
                    "{n} pods are still Pending ({which}); the text does not show why",
                    "{n} 个 Pod 一直处于 Pending（{which}），文本没有说明原因",
                    n = pods.len(),
                    which = name_list(workloads.iter().map(String::as_str))
                )
            },
        )
        .about(&if of_cluster { ObjectRef::cluster() } else { first.id.clone() })
        .also(pods.iter().map(|pod| pod.id.clone()).filter(|id| of_cluster || *id != first.id).collect())
        .why(why)
        .fix(if no_nodes(cluster).is_some() {
            phrase!(
                "Join a node to the cluster. On a single-machine cluster, start the kubelet or agent.",
                "把节点加入集群。如果只有一台机器，也要在其上启动 kubelet 或 agent。"
            )
        } else {
            phrase!(
                "Fix the problem reported in the pod's FailedScheduling event.",
                "查看该 Pod 的 FailedScheduling 事件，并解决其中指出的问题。"
            )
        })
        .steps(if no_nodes(cluster).is_some() {
            vec![
                command!("kubectl get nodes,csr")
                    .step(phrase!("whether a node has joined or a certificate request is pending", "是否有节点加入，或有证书请求等待批准")),
            ]
        } else {
            vec![
                command!("kubectl describe pod{of} {name}", of = namespace_flag(&first.id), name)
                    .step(phrase!("the scheduler's reason, under Events", "调度器给出的原因，见 Events")),
                if cluster.nodes.is_empty() {
                    command!("kubectl get nodes").step(phrase!("whether any node is Ready", "是否有节点为 Ready"))
                } else {
                    command!("kubectl get pods -n kube-system -l component=kube-scheduler")
                        .step(phrase!("whether the scheduler is running, if the pod has no events", "仅在没有事件时：调度器是否在运行"))
                },
            ]
        })
        .proof(evidence),
    )
}

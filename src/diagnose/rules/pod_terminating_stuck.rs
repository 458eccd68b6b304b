//! A pod is being deleted, but does not disappear.

use crate::base::span::Span;
use crate::diagnose::hanging::{holds, leaving, since, together};
use crate::diagnose::rule::prelude::*;
use crate::model::query::workload::{Group, any_status, groups_by};

pub(super) const DEPTH: Depth = Depth::State;

pub(super) const RULE: Rule = Rule {
    summary: text!("A pod is stuck in Terminating.", "Pod 一直处于 Terminating。"),
    needs: "kubectl get pods -o wide; kubectl describe pod …",
    check,
    explains: &[Link { effect: "volume-multi-attach", because: holds }],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    // Another rule reports pods that got stuck together.
    let together = together(cluster).map_or_else(Vec::new, |it| it.pods);
    let alone = |pod: &&Pod| together.iter().all(|it| it.id != pod.id);
    let stuck = leaving(cluster).filter(alone).filter(|pod| since(cluster, pod).is_some()).collect();
    groups_by(stuck, any_status)
        .iter()
        .filter_map(|group| Some(finding(group, group.pods().filter_map(|pod| since(cluster, pod)).max()?)))
        .collect()
}

fn finding(group: &Group<'_>, (secs, line): (i64, Span)) -> Finding {
    let pod = group.first;
    let name = pod.id.name.as_str();
    let of = namespace_flag(&pod.id);
    let minutes = secs / 60;
    let mut next = vec![
        command!("kubectl get pod{of} {name} -o jsonpath='{{.metadata.deletionTimestamp}} {{.metadata.finalizers}}'", of, name)
            .step(phrase!("the deletion time and any finalizers", "从何时开始，以及它的 finalizer")),
    ];
    if let Some(node) = &pod.node {
        next.insert(
            0,
            command!("kubectl get node {node}", node = node.value).step(phrase!("whether the pod's node is Ready", "所在节点是否 Ready")),
        );
        next.push(
            command!("journalctl -u kubelet --since=-30min --no-pager | grep {name}", name)
                .step_on(&node.value, phrase!("what the kubelet is waiting for", "kubelet 在等待什么")),
        );
    }
    let who = group.title(phrase!("{name} has", "{name} ", name = name), |n, workload| {
        phrase!("{n} pods of {workload} have", "{workload} 的 {n} 个 Pod ", n = n, workload = workload)
    });
    Finding::warning(phrase!(
        "{who} been Terminating for at least {minutes} minutes",
        "{who}处于 Terminating 至少 {minutes} 分钟",
        who = who,
        minutes = minutes
    ))
    .likely()
    .about(&pod.id)
    .also(group.also())
    .why(phrase!(
        "Deletion outlasts the grace period (30 s by default) when the kubelet is unresponsive, a container cannot be \
        stopped, a volume cannot be unmounted, or a finalizer is pending. The replacement pod may be waiting for the \
        volume.",
        "删除超过宽限期（默认 30 秒）的原因可能是 kubelet 没有响应、容器无法停止、卷无法卸载，或 finalizer 在等待。在此期间，替代的 Pod \
         可能在等待它的卷。",
    ))
    .fix(phrase!("Check the pod's node and finalizers first.", "先检查所在节点和 finalizer。"))
    // Source: kubernetes.io, "Force Delete StatefulSet Pods".
    .last_resort(LastResort::if_node_lost(phrase!(
        "`kubectl delete pod --force` only removes the API object. Use it only after confirming that the node is off, or two pods may \
        write to the same volume.",
        "`kubectl delete pod --force` 只是删除 API 对象：只有确认节点已关机才使用，否则可能有两个 Pod 同时写入一个卷。",
    )))
    .steps(next)
    .proof(group.proof(phrase!("being deleted", "正在删除")).and(
        line,
        phrase!(
            "{minutes} minutes ago, the pod was replaced or due for deletion, or all other pods here restarted",
            "{minutes} 分钟前它被替换、删除本应完成，或这里的其他 Pod 都已重启",
            minutes = minutes
        ),
    ))
}

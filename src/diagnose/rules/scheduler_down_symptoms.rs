//! Pods are Pending, and no scheduler has handled them.

use crate::diagnose::rule::prelude::*;
use crate::model::query::pods::pod_status;
use crate::model::query::workload::{Group, groups};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A pod is Pending, and no scheduler has picked it up.", "Pod 处于 Pending，却没有调度器处理过它。"),
    needs: "kubectl describe pod …",
    check: |cluster| groups(cluster, unseen).iter().map(finding).collect(),
    explains: &[
        Link { effect: "sched-no-event", because: crate::diagnose::families::causal_links::same_pods },
        Link { effect: "deploy-rollout-stuck", because: crate::diagnose::families::causal_links::rollout },
    ],
    ..Rule::DEFAULT
};

/// A younger pod may still be in the queue of the scheduler.
const GRACE_SECS: i64 = 120;

/// Whether the pod is shown in full and yet lacks the condition `PodScheduled`, which a scheduler sets at its first attempt.
fn unseen(pod: &Pod) -> bool {
    let in_full = pod.containers.iter().any(|it| it.image.is_some());
    let old = pod.age_secs.as_ref().is_some_and(|it| it.value >= GRACE_SECS);
    in_full && old && pod_status(pod) == "Pending" && pod.node.is_none() && pod.conditions.is_empty() && pod.events.is_empty()
}

fn finding(group: &Group<'_>) -> Finding {
    let pod = group.first;
    let name = pod.id.name.as_str();
    let own = pod.fields.get("schedulerName").filter(|it| it.value != "default-scheduler");
    let mut evidence = group.proof(phrase!("Pending, with no node, conditions or events", "Pending，没有节点，也没有任何状况或事件"));
    let (why, fix) = match own {
        Some(own) => {
            evidence = evidence.and(own.span, phrase!("the requested scheduler", "它指定的调度器"));
            (
                phrase!(
                    "The pod specifies the scheduler {own}, so the default scheduler ignores it. Either that scheduler is not \
                    running, or the name is misspelt.",
                    "它指定了调度器 {own}，默认调度器不会处理这样的 Pod。要么该调度器没有运行，要么名称写错了。",
                    own = own.value
                ),
                phrase!(
                    "Install or restart that scheduler, or remove schedulerName from the pod template.",
                    "安装或重启该调度器，或从 Pod 模板中去掉 schedulerName。"
                ),
            )
        }
        None => (
            // Source: kubernetes/kubernetes pkg/scheduler/schedule_one.go, handleSchedulingFailure.
            phrase!(
                "A scheduler sets the PodScheduled condition on every pod it processes, even when no node fits. This pod has no such \
                condition, so kube-scheduler is down, has no leader, or cannot reach the API server.",
                "调度器只要处理过 Pod，就会设置 PodScheduled 状况，即使没有合适的节点。这里没有，说明 kube-scheduler 已\
                停止、没有领导者，或连不上 API 服务器。"
            ),
            phrase!("Check the kube-scheduler pods and their lease.", "检查 kube-scheduler 的 Pod 及其租约。"),
        ),
    };
    Finding::critical(group.title(
        phrase!("{name} is Pending: no scheduler has picked it up", "{name} 处于 Pending：没有调度器处理过它", name = name),
        |n, workload| {
            phrase!(
                "{n} pods of {workload} are Pending: no scheduler has picked them up",
                "{workload} 的 {n} 个 Pod 处于 Pending：没有调度器处理过它们",
                n = n,
                workload = workload
            )
        },
    ))
    .likely()
    .about(&pod.id)
    .also(group.rest.iter().map(|pod| pod.id.clone()).collect())
    .why(why)
    .fix(fix)
    .run(
        command!(
            "kubectl get lease -n kube-system kube-scheduler -o \
        custom-columns=HOLDER:.spec.holderIdentity,RENEWED:.spec.renewTime; kubectl get pods -n kube-system -l \
        component=kube-scheduler -o wide"
        )
        .step(phrase!(
            "whether a scheduler is running and renewing its lease every few seconds",
            "租约是否每隔几秒续订一次，是否有调度器在运行？"
        )),
    )
    .run(
        command!("kubectl describe pod{of} {name}", of = namespace_flag(&pod.id), name)
            .step(phrase!("whether the pod has events now", "现在是否有事件了")),
    )
    .proof(evidence)
}

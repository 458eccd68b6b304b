//! The API server refuses the pods of a controller, and neither a quota nor a limit range is the reason.

use crate::diagnose::families::refused_pods::{Refused, refused, workload};
use crate::diagnose::families::termination::shorten_message;
use crate::diagnose::rule::prelude::*;

pub(super) const DEPTH: Depth = Depth::Failure;

pub(super) const RULE: Rule = Rule {
    summary: text!(
        "A workload's pods are rejected by Pod Security or a webhook, or for a missing service account.",
        "工作负载的 Pod 被拒绝创建：Pod 安全标准、ServiceAccount 或 Webhook。"
    ),
    needs: "kubectl get events, kubectl describe rs …",
    check,
    explains: crate::diagnose::families::refused_pods::LACKING_PODS,
    ..Rule::DEFAULT
};

/// Refusals in the words of the API server and of `OpenShift`.
const WORDS: [&str; 5] =
    ["violates PodSecurity", "serviceaccount \"", "denied the request", "security context constraint", "no PriorityClass with name"];

fn check(cluster: &Cluster) -> Vec<Finding> {
    let refusals = refused(cluster, &WORDS);
    let mut found: Vec<Finding> = refusals.iter().filter(|it| it.workload.kind != Kind::CronJob).map(finding).collect();
    // One finding for a Deployment and its ReplicaSet; an event says more than their conditions.
    let mut named: Vec<ObjectRef> = refused(cluster, &[""]).into_iter().map(|it| it.workload).collect();
    for it in cluster.others.values() {
        let workload = workload(&it.id);
        if !named.contains(&workload)
            && let Some(stated) = stated(it)
        {
            found.push(stated);
            named.push(workload);
        }
    }
    found
}

/// The condition reports that pods are refused, but the text lacks the event of the `ReplicaSet` that has the reason.
fn stated(it: &Other) -> Option<Finding> {
    let stated = it.condition("ReplicaFailure").filter(|it| it.status == "True" && it.message.is_empty())?;
    let name = it.id.name.as_str();
    Some(
        Finding::critical(phrase!("{name} cannot create pods", "{name} 无法再创建 Pod：创建请求失败", name = name))
            .about(&it.id)
            .why(phrase!(
                "The API server rejects the pods, usually because of a quota, Pod Security, a webhook or a missing service account. \
                The ReplicaSet's events give the reason.",
                "API 服务器拒绝了这些 Pod，通常是因为配额、Pod 安全标准、Webhook 或缺少 ServiceAccount。ReplicaSet 的事件中有具体原因。"
            ))
            .fix(phrase!("Fix the error in the ReplicaSet's FailedCreate event.", "修复 ReplicaSet 的 FailedCreate 事件报告的错误。"))
            .run(events(&it.id))
            .proof(Proof::new(stated.span, phrase!("its condition", "它的状况"))),
    )
}

/// The events of the `ReplicaSet`, not of its Deployment, have the reason.
fn events(of: &ObjectRef) -> Step {
    command!("kubectl get events{of} --field-selector reason=FailedCreate", of = namespace_flag(of))
        .step(phrase!("what is rejecting the pods, and why", "是谁拒绝了 Pod，为什么"))
}

fn finding(refused: &Refused<'_>) -> Finding {
    let message = refused.event.message.as_str();
    let name = refused.workload.name.as_str();
    Finding::critical(phrase!(
        "{name} cannot create pods: the API server rejects them",
        "{name} 无法再创建 Pod：API 服务器拒绝了创建请求",
        name = name
    ))
    .about(&refused.workload)
    .why(phrase!(
        "The API server rejects each pod at creation, so there is no pod to describe. The controller keeps retrying. The event says: \
        `{said}`.",
        "API 服务器在 Pod 创建之前就拒绝了，因此看不到 Pod；控制器会不断重试。事件原文：`{said}`。",
        said = shorten_message(message)
    ))
    .fix(phrase!(
        "Change the pod template as the message requires, or change the policy that rejects it.",
        "按消息的要求修改 Pod 模板，或修改拒绝它的策略。"
    ))
    .run(events(&refused.workload))
    .proof(Proof::new(refused.event.span, phrase!("the rejection", "拒绝的消息")))
}

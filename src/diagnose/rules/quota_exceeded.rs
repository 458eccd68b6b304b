//! A `ResourceQuota` refuses pods that a controller wants to create.

use crate::diagnose::families::refused_pods::{Refused, between, refused};
use crate::diagnose::rule::prelude::*;
use crate::model::quantity::milli;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A ResourceQuota is exhausted, so new pods are rejected.", "配额已用尽，无法创建新的 Pod。"),
    needs: "kubectl get events, kubectl describe rs …",
    check: |cluster| refused(cluster, &["exceeded quota"]).iter().filter_map(finding).collect(),
    explains: crate::diagnose::families::refused_pods::LACKING_PODS,
    ..Rule::DEFAULT
};

fn finding(refused: &Refused<'_>) -> Option<Finding> {
    let message = refused.event.message.as_str();
    let quota = between(message, "exceeded quota: ", ",")?;
    let name = refused.workload.name.as_str();
    let scope = namespace_flag(&refused.workload);
    let list = |from: &str, to: &str| between(message, from, to).unwrap_or_default();
    let (requested, used, hard) = (list("requested: ", ", used"), list("used: ", ", limited"), list("limited: ", "\n"));
    let of = |list: &str, key: &str| {
        list.split(',').find_map(|it| it.split_once('=').filter(|(have, _)| have.trim() == key).map(|(_, value)| value.trim().to_owned()))
    };
    let over = |key: &str| Some(milli(&of(used, key)?)?.saturating_add(milli(&of(requested, key)?)?) > milli(&of(hard, key)?)?);
    let sum = |key: &str| Some(format!("{key}: {} + {} > {}", of(used, key)?, of(requested, key)?, of(hard, key)?));
    let sums: Vec<String> = requested
        .split(',')
        .filter_map(|it| it.split_once('='))
        .map(|(key, _)| key.trim())
        .filter(|key| over(key) == Some(true))
        .filter_map(sum)
        .collect();
    let is_job = message.contains("jobs.batch \"");
    let why = if is_job {
        phrase!(
            "One more Job would exceed the quota, so the API server rejects it. Finished Jobs count until they are deleted.",
            "再创建一个 Job 就会超出配额，因此被 API 服务器拒绝。已结束的 Job 在删除之前仍占用配额。"
        )
    } else if sums.is_empty() {
        phrase!(
            "The API server rejects any pod that would exceed the namespace's quota. The controller keeps retrying.",
            "API 服务器会拒绝使命名空间超出配额的 Pod；控制器会不断重试。"
        )
    } else {
        phrase!(
            "One more pod would exceed the quota ({sums}). The API server rejects the pod at creation, so it never shows up as \
            Pending. The controller keeps retrying.",
            "再创建一个 Pod 就会超出配额（{sums}）。API 服务器在 Pod 创建之前就拒绝了，因此看不到 Pending 的 Pod；控\
            制器会不断重试。",
            sums = sums.join(", ")
        )
    };
    let (objects, fix, listing) = if is_job {
        (
            phrase!("Jobs", "Job"),
            phrase!(
                "Delete finished Jobs, lower the CronJob's history limits, or raise the quota.",
                "删除已结束的 Job，调低 CronJob 的历史记录上限，或提高配额。"
            ),
            command!("kubectl get jobs{scope}", scope).step(phrase!("which Jobs count against the quota", "哪些 Job 占用了配额")),
        )
    } else {
        (
            phrase!("pods", "Pod"),
            phrase!(
                "Lower requests or replicas in the namespace, delete unused workloads, or raise the quota.",
                "降低该命名空间内的请求量或副本数，清理不需要的工作负载，或提高配额。"
            ),
            command!("kubectl get pods{scope}", scope).step(phrase!("which pods count against the quota", "哪些 Pod 占用了配额")),
        )
    };
    Some(
        Finding::critical(phrase!(
            "{name} cannot create {objects}: quota {quota} is exceeded",
            "{name} 无法再创建 {objects}：配额 {quota} 已用尽",
            name = name,
            objects = objects,
            quota = quota
        ))
        .about(&refused.workload)
        .why(why)
        .fix(fix)
        .run(
            command!("kubectl describe quota{scope} {quota}", scope, quota)
                .step(phrase!("usage and limit for each resource", "每种资源的已用量与上限")),
        )
        .run(listing)
        .proof(Proof::new(refused.event.span, phrase!("the rejection", "拒绝的消息"))),
    )
}

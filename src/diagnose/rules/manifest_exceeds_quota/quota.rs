//! Workloads against a `ResourceQuota`. Source: kubernetes/kubernetes pkg/quota/v1/evaluator/core/pods.go.

use super::resources::{Workload, quantity};
use crate::base::span::Span;
use crate::base::strings::truncate;
use crate::diagnose::families::wiring::{describe, described};
use crate::diagnose::rule::prelude::*;
use crate::model::quantity::format_quantity;
use crate::model::spec::Node;

/// The fault of one workload, whatever else runs in the namespace.
pub(super) fn alone(cluster: &Cluster, quota: &Spec, workload: &Workload<'_>) -> Option<Finding> {
    let limits = hard_limits(cluster, quota);
    let over = limits.iter().find_map(|hard| exceeded(quota, hard, &[workload]));
    over.or_else(|| unset(quota, &limits, workload))
}

/// The fault of workloads that fit one by one. Jobs may run at different times, so they do not count.
pub(super) fn together(cluster: &Cluster, quota: &Spec, workloads: &[Workload<'_>]) -> Option<Finding> {
    let lasting: Vec<&Workload<'_>> = workloads.iter().filter(|it| !matches!(it.spec.id.kind, Kind::Job | Kind::CronJob)).collect();
    hard_limits(cluster, quota).into_iter().find_map(|hard| exceeded(quota, hard, &lasting))
}

/// Empty for a quota with scopes, which counts only some pods.
fn hard_limits<'a>(cluster: &Cluster, quota: &'a Spec) -> Vec<&'a Node> {
    let is_described_with_scopes = cluster.others.get(&quota.id).is_some_and(|it| it.fields.contains_key("Scopes"));
    let has_scopes = is_described_with_scopes || !quota.root.select("spec.scopes|scopeSelector.*").is_empty();
    if has_scopes || quota.is_partial { Vec::new() } else { quota.root.select("spec.hard.*") }
}

/// `requests` or `limits`, and the resource, for a key of `spec.hard` that counts those of pods.
fn counted(key: &str) -> Option<(&str, &str)> {
    match key {
        "cpu" | "memory" | "ephemeral-storage" => Some(("requests", key)),
        _ => key.split_once('.').filter(|(side, _)| matches!(*side, "requests" | "limits")),
    }
}

/// What all replicas use, in thousandths, and the line that shows it.
fn usage(workload: &Workload<'_>, key: &str) -> Option<(i64, Span)> {
    if matches!(key, "pods" | "count/pods") {
        let span = workload.spec.root.at("spec.replicas").map_or(workload.spec.span, |it| it.span);
        return Some((workload.replicas.saturating_mul(1000), span));
    }
    let (side, resource) = counted(key)?;
    workload.per_pod(side, resource).map(|(amount, field)| (amount.saturating_mul(workload.replicas), field.span))
}

fn exceeded(quota: &Spec, hard: &Node, workloads: &[&Workload<'_>]) -> Option<Finding> {
    let users: Vec<_> = workloads.iter().filter_map(|it| usage(it, &hard.key).map(|(amount, span)| (amount, span, *it))).collect();
    let total = users.iter().map(|it| it.0).fold(0, i64::saturating_add);
    if total <= quantity(hard)? {
        return None;
    }
    let &(_, span, largest) = users.iter().max_by_key(|it| it.0)?;
    let (name, key) = (described(&largest.spec.id), truncate(&hard.key, 80));
    let who = match (users.len(), largest.replicas) {
        (1, 1) => phrase!("{name} needs", "{name} 需要", name = name),
        (1, n) => phrase!("The {n} replicas of {name} need", "{name} 的 {n} 个副本共需要", n = n, name = name),
        (n, _) => phrase!("{n} workloads, including {name}, need", "{name} 等 {n} 个工作负载共需要", n = n, name = name),
    };
    let title = phrase!(
        "{who} {key}={total}, but quota {quota} allows {allowed}",
        "{who} {key}={total}，但配额 {quota} 只允许 {allowed}",
        who = who,
        key = key,
        total = format_quantity(&hard.key, total),
        quota = quota.name(),
        allowed = truncate(hard.text()?, 80)
    );
    let is_certain = users.len() == 1 && largest.spec.namespace() == quota.namespace();
    Some(
        Finding::warning(title)
            .confidence(if is_certain { Confidence::Certain } else { Confidence::Likely })
            .about(&largest.spec.id)
            .also(vec![quota.id.clone()])
            .why(phrase!(
                "The API server rejects any pod that would exceed the quota. The workload itself is still accepted; its missing \
                pods only show up as FailedCreate events.",
                "API 服务器会拒绝所有超出配额的 Pod。工作负载本身仍会被接受，缺少的 Pod 只体现在 FailedCreate 事件中。"
            ))
            .fix(phrase!(
                "Lower the resources or replicas, or raise `{key}` in the quota. Leave room for the extra pods of a rolling update.",
                "降低资源用量或副本数，或提高配额中的 `{key}`。请为滚动更新时多出的 Pod 留出余量。",
                key = key
            ))
            .run(describe(&quota.id, phrase!("Used and Hard for each resource", "每种资源的已用量与上限")))
            .proof(Proof::new(span, phrase!("what the pods need", "Pod 的需求")).and(hard.span, phrase!("the quota", "配额"))),
    )
}

/// A quota on CPU or memory requires a value in every container.
fn unset(quota: &Spec, limits: &[&Node], workload: &Workload<'_>) -> Option<Finding> {
    if workload.ranges.iter().any(|it| !it.is_complete()) {
        return None;
    }
    let mut containers = workload.spec.containers().into_iter().filter(|it| !it.get("resources").is_some_and(Node::has_placeholder));
    let (container, absent) = containers.find_map(|container| {
        let lacks =
            |(side, resource): (&str, &str)| matches!(resource, "cpu" | "memory") && workload.value(container, side, resource).is_none();
        let absent: Vec<&Node> = limits.iter().copied().filter(|it| counted(&it.key).is_some_and(lacks)).collect();
        (!absent.is_empty()).then_some((container, absent))
    })?;
    let keys = absent.iter().map(|it| it.key.as_str()).collect::<Vec<_>>().join(", ");
    let name = container.get("name")?;
    Some(
        Finding::warning(phrase!(
            "Quota {quota} requires {keys}, which container {container} of {workload} does not set",
            "配额 {quota} 要求设置 {keys}，但 {workload} 的容器 {container} 没有设置",
            quota = quota.name(),
            keys = keys,
            container = truncate(name.text()?, 80),
            workload = described(&workload.spec.id)
        ))
        .likely()
        .about(&workload.spec.id)
        .also(vec![quota.id.clone()])
        .why(phrase!(
            "The API server rejects pods that omit a request or limit tracked by a quota, unless a LimitRange supplies a \
            default.",
            "如果 Pod 缺少配额所统计的 requests 或 limits，且没有 LimitRange 提供默认值，API 服务器会拒绝它。"
        ))
        .fix(phrase!(
            "Set {keys} under `resources` in every container, or add a LimitRange with defaults.",
            "在每个容器的 `resources` 中设置 {keys}，或添加带默认值的 LimitRange。",
            keys = keys
        ))
        .run(
            command!("kubectl describe limitrange{of}", of = namespace_flag(&quota.id))
                .step(phrase!("whether the namespace has defaults", "命名空间是否有默认值")),
        )
        .proof(Proof::new(name.span, phrase!("the container", "该容器")).and(absent.first()?.span, phrase!("the quota", "配额"))),
    )
}

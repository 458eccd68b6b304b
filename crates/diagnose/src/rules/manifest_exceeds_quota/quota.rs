//! Workloads against a `ResourceQuota`. Source: kubernetes/kubernetes pkg/quota/v1/evaluator/core/pods.go.

use porthole_base::span::Span;
use porthole_base::strings::truncate;
use porthole_model::quantity::format_quantity;
use porthole_model::spec::Node;

use super::resources::{Workload, quantity};
use crate::families::wiring::{describe, described};
use crate::prelude::*;
use crate::texts::rules_manifest_exceeds_quota_quota as texts;

/// The fault of one workload, whatever else runs in the namespace.
pub(super) fn alone(cluster: &Cluster, quota: &Spec, workload: &Workload<'_>) -> Option<Candidate> {
    let limits = hard_limits(cluster, quota);
    let over = limits.iter().find_map(|hard| exceeded(quota, hard, &[workload]));
    over.or_else(|| unset(quota, &limits, workload))
}

/// The fault of workloads that fit one by one. Jobs may run at different times, so they do not count.
pub(super) fn together(cluster: &Cluster, quota: &Spec, workloads: &[Workload<'_>]) -> Option<Candidate> {
    let lasting: Vec<&Workload<'_>> = workloads.iter().filter(|it| !matches!(it.spec.id.kind, Kind::Job | Kind::CronJob)).collect();
    hard_limits(cluster, quota).into_iter().find_map(|hard| exceeded(quota, hard, &lasting))
}

/// Empty for a quota with scopes, which counts only some pods.
fn hard_limits<'a>(cluster: &Cluster, quota: &'a Spec) -> Vec<&'a Node> {
    let is_described_with_scopes = cluster.others.get(&quota.id).is_some_and(|it| it.at("spec.scopes").is_some());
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

fn exceeded(quota: &Spec, hard: &Node, workloads: &[&Workload<'_>]) -> Option<Candidate> {
    let users: Vec<_> = workloads.iter().filter_map(|it| usage(it, &hard.key).map(|(amount, span)| (amount, span, *it))).collect();
    let total = users.iter().map(|it| it.0).fold(0, i64::saturating_add);
    if total <= quantity(hard)? {
        return None;
    }
    let &(_, span, largest) = users.iter().max_by_key(|it| it.0)?;
    let (name, key) = (described(&largest.spec.id), truncate(&hard.key, 80));
    let who = match (users.len(), largest.replicas) {
        (1, 1) => say!(needs, name),
        (1, n) => say!(replicas_need, n, name),
        (n, _) => say!(workloads_including_need, n, name),
    };
    let title = say!(
        title_but_quota,
        who,
        key,
        total = format_quantity(&hard.key, total),
        quota = quota.name(),
        allowed = truncate(hard.text()?, 80)
    );
    let is_certain = users.len() == 1 && largest.spec.namespace() == quota.namespace();
    Some(
        Candidate::warning(title)
            .confidence(if is_certain { Confidence::Certain } else { Confidence::Likely })
            .about(&largest.spec.id)
            .also(vec![quota.id.clone()])
            .why(say!(why_api_server_any))
            .fix(say!(fix_lower_resources, key))
            .run(describe(&quota.id, say!(shows_used_hard)))
            .proof(Proof::new(span, say!(note_pods_need)).and(hard.span, say!(note_quota))),
    )
}

/// A quota on CPU or memory requires a value in every container.
fn unset(quota: &Spec, limits: &[&Node], workload: &Workload<'_>) -> Option<Candidate> {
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
        Candidate::warning(say!(
            title_quota_requires,
            quota = quota.name(),
            keys,
            container = truncate(name.text()?, 80),
            workload = described(&workload.spec.id)
        ))
        .likely()
        .about(&workload.spec.id)
        .also(vec![quota.id.clone()])
        .why(say!(why_api_server_omit))
        .fix(say!(fix_set_under, keys))
        .run(command!("kubectl describe limitrange{of}", of = namespace_flag(&quota.id)).suggest(say!(shows_namespace_defaults)))
        .proof(Proof::new(name.span, Wording::Empty).and(absent.first()?.span, say!(note_quota))),
    )
}

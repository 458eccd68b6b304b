//! The manifest of a `PodDisruptionBudget` requires all the replicas that its workloads declare.

use crate::base::strings::truncate;
use crate::diagnose::families::wiring::{describe, described, is_unchosen};
use crate::diagnose::rule::prelude::*;
use crate::model::graph::Relation;
use crate::model::spec::Node;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A PodDisruptionBudget requires every declared replica.", "PodDisruptionBudget 要求声明的所有副本都可用。"),
    needs: "kubectl get pdb,deploy,sts -o yaml",
    check: |cluster| cluster.graph.of_kind("PodDisruptionBudget").iter().filter_map(|budget| finding(cluster, budget)).collect(),
    ..Rule::DEFAULT
};

/// The fields in which a live budget reports its own count.
const STATUS: [&str; 4] = ["ALLOWED DISRUPTIONS", "ALLOWED-DISRUPTIONS", "Status.Allowed disruptions", "status.disruptionsAllowed"];

/// `None` if the text does not show the number, or an autoscaler changes it.
fn replicas(cluster: &Cluster, workload: &Spec) -> Option<i64> {
    let has_replicas = matches!(workload.id.kind, Kind::Deployment | Kind::StatefulSet | Kind::ReplicaSet | Kind::ReplicationController);
    if !has_replicas || !workload.is_complete() || cluster.graph.links_to(&workload.id).any(|it| it.relation == Relation::Scales) {
        return None;
    }
    workload.root.at("spec.replicas").map_or(Some(1), Node::int)
}

/// Source: kubernetes.io, "Specifying a Disruption Budget for your Application": percentages are rounded up.
fn pod_count(field: &Node, total: i64) -> Option<i64> {
    match field.text()?.strip_suffix('%') {
        Some(percent) => Some(percent.parse::<i64>().ok()?.checked_mul(total)?.checked_add(99)? / 100),
        None => field.int(),
    }
}

fn finding(cluster: &Cluster, budget: &Spec) -> Option<Finding> {
    let has_status = cluster.others.get(&budget.id).is_some_and(|it| it.field(&STATUS).is_some());
    if budget.form != Form::Manifest || budget.is_partial || has_status || is_unchosen(cluster, budget) {
        return None;
    }
    let workloads = cluster.graph.selected_workloads(cluster, &budget.id);
    let total = workloads.iter().try_fold(0_i64, |sum, it| sum.checked_add(replicas(cluster, it)?)).filter(|it| *it > 0)?;
    let field = match (budget.root.at("spec.minAvailable"), budget.root.at("spec.maxUnavailable")) {
        (Some(min), None) if pod_count(min, total)? >= total => min,
        (None, Some(max)) if pod_count(max, total)? == 0 => max,
        _ => return None,
    };
    let first = workloads.first()?;
    let count = first.root.at("spec.replicas").map_or(first.span, |it| it.span);
    Some(
        Finding::info(phrase!(
            "PodDisruptionBudget {name} allows no eviction: {key} is {value}, and the replica count of {workloads} is {total}",
            "PodDisruptionBudget {name} 不允许驱逐：{key} 为 {value}，而 {workloads} 的副本数为 {total}",
            name = budget.name(),
            key = field.key,
            value = truncate(field.text()?, 80),
            workloads = truncate(&workloads.iter().map(|it| described(&it.id)).collect::<Vec<_>>().join(" + "), 80),
            total = total
        ))
        .likely()
        .about(&budget.id)
        .also(workloads.iter().map(|it| it.id.clone()).collect())
        .why(phrase!(
            "The pods run normally, but none can be evicted, so `kubectl drain` and node upgrades hang on their nodes.",
            "Pod 可以正常运行，但一个都不能驱逐：`kubectl drain` 和节点升级会在它们所在的节点上一直等待。"
        ))
        .fix(phrase!(
            "Use `maxUnavailable: 1`, or run more replicas than a numeric `minAvailable` requires.",
            "改用 `maxUnavailable: 1`，或让副本数大于 `minAvailable` 指定的数字。"
        ))
        .run(describe(&budget.id, phrase!("the number of allowed disruptions", "允许的干扰数")))
        .proof(Proof::new(field.span, phrase!("the budget", "预算")).and(count, phrase!("the replicas", "副本数"))),
    )
}

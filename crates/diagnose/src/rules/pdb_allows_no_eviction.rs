//! The manifest of a `PodDisruptionBudget` requires all the replicas that its workloads declare.

use porthole_base::strings::truncate;
use porthole_model::graph::Relation;
use porthole_model::spec::Node;

use crate::families::wiring::{describe, described, is_unchosen};
use crate::prelude::*;
use crate::texts::rules_pdb_allows_no_eviction as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pdb,deploy,sts -o yaml",
    depth: Depth::Cause,
    check: |input| input.graph.of_kind("PodDisruptionBudget").iter().filter_map(|budget| finding(input, budget)).collect(),
    ..Rule::DEFAULT
};

/// `None` if the text does not show the number, or an autoscaler changes it.
fn replicas(cluster: &Cluster, workload: &Spec) -> Option<i64> {
    let has_replicas = matches!(workload.id.kind, Kind::Deployment | Kind::StatefulSet | Kind::ReplicaSet | Kind::ReplicationController);
    if !has_replicas || !workload.is_complete() || cluster.graph.references_to(&workload.id).any(|it| it.relation == Relation::Scales) {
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

fn finding(cluster: &Cluster, budget: &Spec) -> Option<Candidate> {
    let has_status = cluster.others.get(&budget.id).is_some_and(|it| it.at("status.disruptionsAllowed").is_some());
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
        Candidate::info(say!(
            title,
            name = budget.name(),
            key = field.key,
            value = truncate(field.text()?, 80),
            workloads = truncate(&workloads.iter().map(|it| described(&it.id)).collect::<Vec<_>>().join(" + "), 80),
            total
        ))
        .likely()
        .about(&budget.id)
        .also(workloads.iter().map(|it| it.id.clone()).collect())
        .why(say!(why))
        .fix(say!(fix))
        .run(describe(&budget.id, say!(shows)))
        .proof(Proof::new(field.span, say!(note_budget)).and(count, say!(note_replicas))),
    )
}

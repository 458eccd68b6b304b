//! Required anti-affinity: each replica needs a node of its own, and there are more replicas than nodes.

use porthole_model::identity::WorkloadId;

use crate::families::pending::{Stuck, Verdict, Words, check, counts};
use crate::prelude::*;
use crate::texts::rules_sched_anti_affinity_replicas_gt_nodes as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pod …, kubectl get events",
    depth: Depth::Cause,
    site: &[Site::Scheduler, Site::Node],
    check: |input| check(input, Verdict::Apart, words),
    ..Rule::DEFAULT
};

fn words(cluster: &Cluster, stuck: &Stuck<'_>) -> Words {
    let first = stuck.pod;
    let placed = WorkloadId::of_replica(first).replicas(cluster).filter(|pod| pod.node.is_some()).count();
    let sum = counts(&stuck.refusal);
    let why = if placed > 0 { say!(why_required_anti_keeps, placed) } else { say!(why_required_anti_set) };
    Words { tail: say!(title, sum), why, fix: say!(fix), next: Vec::new() }
}

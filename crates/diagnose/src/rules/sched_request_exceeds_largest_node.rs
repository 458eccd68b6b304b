//! A pod requests more of a resource than the largest node can allocate, so it can never be scheduled.

use porthole_model::quantity::format_quantity;
use porthole_model::query::node_fit::request;

use crate::families::pending::{Stuck, Verdict, Words, check};
use crate::prelude::*;
use crate::read::scheduler::{Reason, RefusalReason};
use crate::texts::rules_sched_request_exceeds_largest_node as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pod …, kubectl describe nodes",
    depth: Depth::Cause,
    site: &[Site::Scheduler, Site::Node],
    check: |input| check(input, Verdict::ExceedsLargest, words),
    ..Rule::DEFAULT
};

fn words(cluster: &Cluster, stuck: &Stuck<'_>) -> Words {
    let pod = stuck.pod;
    let over = |resource: &&str| request(pod, resource).zip(cluster.largest_node(resource)).is_some_and(|(want, (have, _))| want > have);
    let resource = stuck.refusal.of_kind(RefusalReason::Insufficient).filter_map(Reason::resource).find(over).unwrap_or_default();
    let (have, name) = cluster.largest_node(resource).unwrap_or_default();
    let want = format_quantity(resource, request(pod, resource).unwrap_or(0));
    let have = format_quantity(resource, have);
    Words {
        tail: say!(title, want, resource, have),
        why: say!(why, name, resource, have, want),
        fix: say!(fix, want, resource),
        next: vec![
            command!(
                "kubectl get nodes -o \
            custom-columns=NAME:.metadata.name,CPU:.status.allocatable.cpu,MEMORY:.status.allocatable.memory"
            )
            .suggest(say!(shows)),
        ],
    }
}

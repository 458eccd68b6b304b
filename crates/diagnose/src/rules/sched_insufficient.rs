//! The nodes that a pod may use have too little of a resource left, or too many pods.

use porthole_model::quantity::format_quantity;
use porthole_model::query::capacity::Room;
use porthole_model::query::node_fit::request;

use crate::families::pending::{Stuck, Verdict, Words, check, counts};
use crate::prelude::*;
use crate::read::scheduler::{Reason, RefusalReason};
use crate::texts::rules_sched_insufficient as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pod …, kubectl get events",
    depth: Depth::Cause,
    site: &[Site::Scheduler, Site::Node],
    check: |input| check(input, Verdict::Insufficient, words),
    ..Rule::DEFAULT
};

fn words(cluster: &Cluster, stuck: &Stuck<'_>) -> Words {
    let resources: Vec<&str> = stuck.refusal.of_kind(RefusalReason::Insufficient).filter_map(Reason::resource).collect();
    let resource = resources.first().copied().unwrap_or_default();
    let sum = counts(&stuck.refusal);
    let tail = if resource == "pods" {
        say!(title_nodes_reached, sum)
    } else {
        let names = resources.iter().map(|it| match *it {
            "memory" => say!(title_memory),
            "cpu" => say!(cpu),
            other => say!(resource, resource = other),
        });
        let all = names.reduce(|first, next| say!(first_next, first, next)).unwrap_or_default();
        let sum = match stuck.refusal.reasons.as_slice() {
            [only] if only.nodes > 0 => say!(nodes, n = only.nodes),
            _ => sum,
        };
        say!(insufficient, resources = all, sum)
    };
    if resource == "pods" {
        return full(tail, stuck);
    }
    // A device plugin reports the devices of a node: without it there are none.
    if resource.contains('/') {
        return Words {
            tail,
            why: say!(why_node_offers, resource),
            fix: say!(fix_no_node),
            next: vec![command!("kubectl describe nodes").suggest(say!(shows_allocatable_each))],
        };
    }
    Words {
        tail,
        why: room(cluster, stuck, resource).unwrap_or_else(|| say!(why_scheduler_counts)),
        fix: say!(fix_lower_requests),
        next: vec![command!("kubectl describe nodes").suggest(say!(shows_allocated_resources))],
    }
}

/// Nodes that take no more pods, whatever these request. Source: kubelet, `maxPods`.
fn full(tail: Wording, stuck: &Stuck<'_>) -> Words {
    let why = say!(why_default_node);
    let ports = say!(why_other_nodes);
    Words {
        tail,
        why: if stuck.refusal.of_kind(RefusalReason::Ports).next().is_some() { why.then(&ports) } else { why },
        fix: say!(fix_delete_unneeded),
        next: vec![
            command!("kubectl get nodes -o custom-columns=NAME:.metadata.name,PODS:.status.allocatable.pods").suggest(say!(shows_how_many)),
        ],
    }
}

/// The free capacity on the emptiest node, if the text shows the requests of all pods.
fn room(cluster: &Cluster, stuck: &Stuck<'_>, resource: &str) -> Option<Wording> {
    let pod = stuck.pod;
    let want = request(pod, resource)?;
    let Room { free, node: name, total } = cluster.room_for(pod, resource).filter(|room| room.free < want)?;
    let (want_shown, free_shown, total_shown) =
        (format_quantity(resource, want), format_quantity(resource, free.max(0)), format_quantity(resource, total));
    Some(if total >= want {
        say!(why_pod_requests_must, want = want_shown, resource, total = total_shown, free = free_shown, name)
    } else {
        say!(why_pod_requests_eligible, want = want_shown, resource, total = total_shown, free = free_shown, name)
    })
}

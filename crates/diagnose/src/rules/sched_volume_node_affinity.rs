//! A pod's volume is bound to a node or zone, and no node there can take the pod.

use std::collections::BTreeSet;

use porthole_catalogue::scheduler::{Detail, RefusalReason};
use porthole_model::query::pods::list_names;
use porthole_model::query::storage::{places_of, places_of_volumes};

use crate::families::pending::{Stuck, Verdict, Words, check, closed_home, counts, lacks_closed_node};
use crate::prelude::*;
use crate::read::scheduler::refusal;
use crate::texts::rules_sched_volume_node_affinity as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pod …, kubectl get events",
    depth: Depth::Cause,
    site: &[Site::Scheduler, Site::Storage],
    check: findings,
    ..Rule::DEFAULT
};

fn findings(input: &Input<'_>) -> Vec<Candidate> {
    let mut all = check(input, Verdict::Volume, words);
    for finding in &mut all {
        // The state of a node is the cause, so the nodes are the next step.
        if input.pods.get(&finding.subject).and_then(refusal).is_some_and(|refusal| lacks_closed_node(input, &refusal)) {
            finding.confidence = Confidence::Likely;
        }
    }
    all
}

/// The node or zone of a pod's volumes. Without its claims, that of the only volume that the text shows with one.
fn place(cluster: &Cluster, pod: &Pod) -> String {
    let own = places_of_volumes(cluster, pod);
    if !own.is_empty() {
        return list_names(BTreeSet::from_iter(&own).into_iter().map(String::as_str));
    }
    let places = cluster.others_of(&Kind::PersistentVolume).map(|volume| list_names(places_of(volume)));
    let mut places = places.filter(|it| !it.is_empty());
    places.next().filter(|_| places.next().is_none()).unwrap_or_default()
}

fn words(cluster: &Cluster, stuck: &Stuck<'_>) -> Words {
    let sum = counts(&stuck.refusal);
    let count = stuck.refusal.reasons.iter().any(|it| it.detail == Some(Detail::VolumeLimit));
    let mut next = vec![
        command!("kubectl get pvc{of}", of = namespace_flag(&stuck.pod.id)).suggest(say!(shows_volume_pod)),
        command!("kubectl describe pv").suggest(say!(shows_node_zone)),
    ];
    if count {
        return Words { tail: say!(title_nodes_reached, sum), why: say!(why_storage_drivers), fix: say!(fix_spread_pods), next };
    }
    let place = place(cluster, stuck.pod);
    // The scheduler checks volumes late, so a node that can use the volume is among those with another reason.
    let has_reason = |what| stuck.refusal.of_kind(what).next().is_some();
    let (is_cordon, lacks_node) = (has_reason(RefusalReason::Unschedulable), lacks_closed_node(cluster, &stuck.refusal));
    if lacks_node {
        let nodes = if is_cordon { command!("kubectl get nodes") } else { command!("kubectl describe nodes") };
        next.insert(0, nodes.suggest(say!(shows_closed_node)));
    }
    let is_closed = lacks_node || closed_home(cluster, stuck.pod).is_some();
    let fix = if is_cordon {
        say!(fix_uncordon)
    } else if is_closed {
        say!(fix_taint)
    } else if has_reason(RefusalReason::Insufficient) {
        say!(fix_free_up)
    } else {
        say!(fix_check_node)
    };
    Words {
        tail: if place.is_empty() { say!(title_volume_tied_other, sum) } else { say!(title_volume_tied_place, place, sum) },
        why: say!(why_local_volume),
        // Source: kubernetes.io, "Well-Known Labels", topology.kubernetes.io/zone.
        fix: if is_closed { fix } else { fix.then(&say!(fix_other_node)) },
        next,
    }
}

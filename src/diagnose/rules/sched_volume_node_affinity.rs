//! A pod's volume is bound to a node or zone, and no node there can take the pod.

use crate::catalogue::scheduler::{Detail, RefusalReason};
use crate::diagnose::families::pending::{Stuck, Verdict, Words, check, counts};
use crate::diagnose::prelude::*;
use crate::diagnose::texts::rules_sched_volume_node_affinity as texts;
use crate::model::query::pods::list_names;
use crate::model::query::storage::places_of;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pod …, kubectl get events",
    depth: Depth::Cause,
    site: &[Site::Scheduler, Site::Storage],
    check: |input| check(input, Verdict::Volume, words),
    ..Rule::DEFAULT
};

/// The node or zone of the only volume that the text shows with one.
fn place(cluster: &Cluster) -> String {
    let places = cluster.others_of(&Kind::PersistentVolume).map(|volume| list_names(places_of(volume)));
    let mut places = places.filter(|it| !it.is_empty());
    places.next().filter(|_| places.next().is_none()).unwrap_or_default()
}

fn words(cluster: &Cluster, stuck: &Stuck<'_>) -> Words {
    let sum = counts(&stuck.refusal);
    let count = stuck.refusal.reasons.iter().any(|it| it.detail == Some(Detail::VolumeLimit));
    let next = vec![
        command!("kubectl get pvc{of}", of = namespace_flag(&stuck.pod.id)).suggest(say!(shows_volume_pod)),
        command!("kubectl describe pv").suggest(say!(shows_node_zone)),
    ];
    if count {
        return Words { tail: say!(title_nodes_reached, sum), why: say!(why_storage_drivers), fix: say!(fix_spread_pods), next };
    }
    let place = place(cluster);
    // The scheduler checks volumes late, so a node that can use the volume is among those with another reason.
    let has_reason = |what| stuck.refusal.of_kind(what).next().is_some();
    let first_fix = if has_reason(RefusalReason::Unschedulable) {
        say!(fix_uncordon)
    } else if has_reason(RefusalReason::Insufficient) {
        say!(fix_free_up)
    } else {
        say!(fix_check_node)
    };
    Words {
        tail: if place.is_empty() { say!(title_volume_tied_other, sum) } else { say!(title_volume_tied_place, place, sum) },
        why: say!(why_local_volume),
        // Source: kubernetes.io, "Well-Known Labels", topology.kubernetes.io/zone.
        fix: first_fix.then(&say!(fix_other_node)),
        next,
    }
}

//! A pod's volume is bound to a node or zone, and no node there can take the pod.

use crate::catalogue::scheduler::Detail;
use crate::diagnose::families::pending::{Stuck, Verdict, Words, check, counts};
use crate::diagnose::families::refused_pods::between;
use crate::diagnose::prelude::*;
use crate::diagnose::texts::rules_sched_volume_node_affinity as texts;
use crate::model::query::pods::list_names;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pod …, kubectl get events",
    depth: Depth::Cause,
    site: &[Site::Scheduler, Site::Storage],
    check: |input| check(input, Verdict::Volume, words),
    explains: crate::diagnose::families::causal_links::of_pods![
        Link::new("deploy-rollout-stuck", crate::diagnose::families::causal_links::rollout).tied(Tie::Namespace),
        Link::new("coredns-not-ready", crate::diagnose::families::causal_links::dns_pods)
    ],
    ..Rule::DEFAULT
};

/// The node or zone of the only volume that the text shows with one. Source: the API, `spec.nodeAffinity.required` of a volume.
fn place(cluster: &Cluster) -> String {
    let own = |path: &str| path.contains(".values.");
    let places = cluster.others_of(&Kind::PersistentVolume).map(|it| {
        // `Term 0:  kubernetes.io/hostname in [node-4]`
        let described = it.label("spec.nodeAffinity.required").and_then(|term| between(&term.value, "[", "]"));
        list_names(
            described.into_iter().chain(it.below("spec.nodeAffinity").filter(|(path, _)| own(path)).map(|(_, seen)| seen.value.as_str())),
        )
    });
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
    Words {
        tail: if place.is_empty() { say!(title_volume_tied_other, sum) } else { say!(title_volume_tied_place, place, sum) },
        why: say!(why_local_volume),
        // Source: kubernetes.io, "Well-Known Labels", topology.kubernetes.io/zone.
        fix: say!(fix_free_up),
        next,
    }
}

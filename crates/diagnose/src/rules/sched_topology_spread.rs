//! Topology spread constraints or affinity to other pods cannot be met.

use porthole_catalogue::scheduler::Detail;

use crate::families::pending::{Stuck, Verdict, Words, check, counts};
use crate::prelude::*;
use crate::read::scheduler::RefusalReason;
use crate::texts::rules_sched_topology_spread as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pod …, kubectl get events",
    depth: Depth::Cause,
    site: &[Site::Scheduler, Site::Node],
    check: |input| check(input, Verdict::Together, words),
    ..Rule::DEFAULT
};

fn words(_: &Cluster, stuck: &Stuck<'_>) -> Words {
    let sum = counts(&stuck.refusal);
    let next = vec![command!("kubectl get nodes -L topology.kubernetes.io/zone").suggest(say!(shows_zone_each))];
    if stuck.refusal.closest() == RefusalReason::Affinity {
        return Words { tail: say!(title_no_node, sum), why: say!(why_pod_must), fix: say!(fix_start_pods), next };
    }
    if stuck.refusal.of_kind(RefusalReason::Spread).all(|it| it.detail == Some(Detail::TopologyLabelMissing)) {
        return Words {
            tail: say!(title_nodes_lack),
            why: say!(why_whenunsatisfiable_donotschedule_only),
            fix: say!(fix_add_label),
            next: vec![command!("kubectl get nodes --show-labels").suggest(say!(shows_labels_nodes))],
        };
    }
    // Source: kubernetes.io, "Pod Topology Spread Constraints", implicit conventions: nodes without the label do not count.
    Words { tail: say!(title_blocked_topology, sum), why: say!(why_whenunsatisfiable_donotschedule_counts), fix: say!(fix_free_up), next }
}

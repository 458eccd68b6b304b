//! No node has the labels that a pod's node selector or required node affinity asks for.

use porthole_catalogue::scheduler::Detail;
use porthole_model::query::node_choice::NodeChoice;
use porthole_model::query::node_fit::{affinity, selector};

use crate::families::pending::{Stuck, Verdict, Words, check, counts};
use crate::prelude::*;
use crate::read::scheduler::RefusalReason;
use crate::texts::rules_sched_node_selector_none as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pod …, kubectl get events",
    depth: Depth::Cause,
    site: &[Site::Scheduler, Site::Node],
    check: |input| check(input, Verdict::Selector, words),
    ..Rule::DEFAULT
};

/// Reasons that are not about the labels that the pod requires. Source: kube-scheduler, the `NodeAffinity` plugin.
fn not_its_labels(stuck: &Stuck<'_>) -> Option<Words> {
    let all = |detail: Detail| stuck.refusal.of_kind(RefusalReason::Selector).all(|it| it.detail == Some(detail));
    let (tail, why, fix) = if all(Detail::ProfileAffinity) {
        (say!(no_node_matches_scheduler), say!(why_scheduler_adds), say!(why_label_node))
    } else if all(Detail::TermsConflict) {
        (say!(node_affinity_terms), say!(why_pod_matchfields), say!(fix_put_each))
    } else {
        return None;
    };
    Some(Words { tail, why, fix, next: Vec::new() })
}

fn words(cluster: &Cluster, stuck: &Stuck<'_>) -> Words {
    if let Some(words) = not_its_labels(stuck) {
        return words;
    }
    let pod = stuck.pod;
    let sum = counts(&stuck.refusal);
    let plain = selector(pod);
    let mut required: Vec<String> = plain.iter().map(|(key, value)| format!("{key}={value}")).collect();
    required.extend(affinity(pod));
    let all = stuck.refusal.of.is_some_and(|of| cluster.nodes.len() >= of as usize);
    let none = all && cluster.shows_all_node_labels() && NodeChoice::of(pod).nodes(cluster).next().is_none();
    // A node has the label with another value: often a typo.
    let near = plain.iter().find_map(|(key, _)| {
        let node = cluster.first_node_with_label(key)?;
        Some((node.id.name.as_str(), *key, node.labels.get(*key)?.as_str()))
    });
    let asks = required.join(", ");
    let tail = match (asks.is_empty(), none) {
        (false, true) => say!(title, asks),
        (false, false) => {
            say!(needs_node, asks, sum)
        }
        (true, _) => {
            say!(no_node_matches_selector, sum)
        }
    };
    let why = match near.filter(|_| none) {
        Some((node, key, value)) => say!(why_pod_only_closest, node, key, value),
        None if none || stuck.refusal.reasons.iter().all(|it| it.what == RefusalReason::Selector) => {
            say!(why_no_node)
        }
        None => say!(why_pod_only_cordoned),
    };
    Words { tail, why, fix: say!(fix_correct_workload), next: vec![command!("kubectl get nodes --show-labels").suggest(say!(shows))] }
}

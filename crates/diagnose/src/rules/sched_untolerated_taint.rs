//! The nodes that a pod may use have a taint that it does not tolerate, or are cordoned.

use porthole_model::node::Node;
use porthole_model::object_ref::NODE;
use porthole_model::query::node_choice::NodeChoice;
use porthole_model::query::node_fit::{selector, untolerated};

use crate::families::name_list::name_list;
use crate::families::pending::{Stuck, Verdict, Words, check, cordoned_matches, counts};
use crate::prelude::*;
use crate::read::scheduler::{Reason, RefusalReason};
use crate::texts::rules_sched_untolerated_taint as texts;
use crate::wording::AnyText;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pod …, kubectl get events",
    depth: Depth::Cause,
    site: &[Site::Scheduler, Site::Node],
    check: |input| [check(input, Verdict::Taint, words), check(input, Verdict::Unschedulable, unschedulable)].concat(),
    ..Rule::DEFAULT
};

/// Taints that Kubernetes sets by itself. Source: kubernetes.io/docs/reference/labels-annotations-taints.
static OWN: &[(&str, AnyText, AnyText)] = &[
    ("node.kubernetes.io/not-ready", &texts::why_kubernetes_taints(), &texts::fix_fix_problem_node()),
    ("node.kubernetes.io/unreachable", &texts::why_kubernetes_sets(), &texts::fix_bring_node()),
    ("node.kubernetes.io/disk-pressure", &texts::why_node_disk(), &texts::fix_free_disk()),
    ("node.kubernetes.io/memory-pressure", &texts::why_node_low(), &texts::fix_find_out()),
    ("node.cloudprovider.kubernetes.io/uninitialized", &texts::why_kubelet_configured(), &texts::fix_install_cloud()),
    ("node.kubernetes.io/unschedulable", &texts::why_node_cordoned(), &texts::fix_uncordon_node()),
];

/// The nodes that would take the pod are cordoned, or in old releases not ready.
fn unschedulable(cluster: &Cluster, stuck: &Stuck<'_>) -> Words {
    let sum = counts(&stuck.refusal);
    let next = vec![command!("kubectl get nodes").suggest(say!(shows_nodes_schedulingdisabled))];
    if !stuck.refusal.reasons.iter().any(Reason::is_cordon) {
        return Words { tail: say!(title_nodes_not, sum), why: say!(why_only_ready), fix: say!(fix_fix_problem_nodes), next };
    }
    let matching = cordoned_matches(cluster, stuck.pod, &stuck.refusal);
    let which = name_list(matching.iter().map(|node| node.id.name.as_str()));
    Words {
        tail: if matching.is_empty() { say!(title_nodes_could, sum) } else { say!(title_every_matching, which) },
        why: say!(why_cordoned_node),
        fix: say!(fix_run_kubectl, node = matching.first().map_or(NODE, |node| node.id.name.as_str())),
        next,
    }
}

/// The key of the one taint that keeps the pod off every node, if the text shows them all and they are not only the control plane.
fn shared_taint<'a>(cluster: &'a Cluster, stuck: &Stuck<'_>) -> Option<&'a str> {
    if usize::try_from(stuck.refusal.of?) != Ok(cluster.nodes.len()) || cluster.nodes.values().all(Node::is_control_plane) {
        return None;
    }
    let mut taints = cluster.nodes.values().map(|node| untolerated(stuck.pod, node));
    let first = taints.next().filter(|first| first.len() == 1)?;
    taints.all(|other| other == first).then(|| first.first()?.split([':', '=']).next())?
}

fn words(cluster: &Cluster, stuck: &Stuck<'_>) -> Words {
    let pod = stuck.pod;
    let sum = counts(&stuck.refusal);
    // A node that matches the selector of the pod and is excluded by its taint alone.
    let wanted = |node: &&Node| !untolerated(pod, node).is_empty();
    let reported_taint =
        || stuck.refusal.of_kind(RefusalReason::Taint).filter_map(Reason::taint).find(|it| !it.starts_with("node-role.kubernetes.io/"));
    let next =
        vec![command!("kubectl get nodes -o custom-columns=NAME:.metadata.name,TAINTS:.spec.taints").suggest(say!(shows_taints_each))];
    if !selector(pod).is_empty()
        && let Some(node) = NodeChoice::of(pod).nodes(cluster).find(wanted)
    {
        let taint = untolerated(pod, node).into_iter().next().unwrap_or_default();
        let name = node.id.name.as_str();
        // A toleration would put the pod on a broken node.
        if let Some((_, why, fix)) = OWN.iter().find(|(own, _, _)| taint.split([':', '=']).next() == Some(own)) {
            let next = vec![command!("kubectl describe node {name}", name).suggest(say!(shows_conditions_taints))];
            return Words { tail: say!(title_right_label, name, taint), why: why.wording(), fix: fix.wording(), next };
        }
        let selector_keys = name_list(selector(pod).iter().map(|(key, _)| *key));
        return Words {
            tail: say!(title_right_label, name, taint),
            why: say!(why_pod_node, asked = selector_keys, name, taint),
            fix: say!(fix_add_toleration_belongs, taint),
            next,
        };
    }
    let fix = say!(fix_add_toleration_taint);
    let shared = if reported_taint().is_none() { shared_taint(cluster, stuck) } else { None };
    if let Some(taint) = reported_taint().or(shared) {
        if let Some((_, why, fix)) = OWN.iter().find(|(own, _, _)| *own == taint) {
            return Words {
                tail: say!(title_untolerated_taint, taint, sum),
                why: why.wording(),
                fix: fix.wording(),
                next: vec![command!("kubectl describe nodes").suggest(say!(shows_conditions_taints))],
            };
        }
        let (fix, next) = if shared.is_some() { (say!(fix_shared_taint, taint), Vec::new()) } else { (fix, next) };
        return Words { tail: say!(title_untolerated_taint, taint, sum), why: say!(why_pod_no, taint), fix, next };
    }
    let (known, control_plane) = (cluster.nodes.len(), cluster.nodes.values().filter(|node| node.is_control_plane()).count());
    let why = if known > 0 && known == control_plane { say!(why_text_shows, n = known) } else { say!(why_every_node) };
    Words { tail: say!(title_untolerated_taints, sum), why, fix, next }
}

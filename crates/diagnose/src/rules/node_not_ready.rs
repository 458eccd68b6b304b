//! A node's STATUS is not Ready, and the text does not show why.

use porthole_base::span::Seen;
use porthole_model::node::Node;
use porthole_model::node_trouble::{Trouble, node_trouble};
use porthole_model::query::pods::list_names;

use crate::prelude::*;
use crate::texts::rules_node_not_ready as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get nodes",
    depth: Depth::State,
    phases: &[Phase::Ready],
    site: &[Site::Node],
    check,
    ..Rule::DEFAULT
};

/// A new node is not Ready until its network plugin has started.
const JOINING_SECS: i64 = 120;

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let is_unexplained = |node: &&Node| node_trouble(input, node).is_some_and(|(it, _)| it == Trouble::Unknown);
    input.nodes.values().filter(is_unexplained).filter_map(|node| finding(input, node)).collect()
}

fn finding(cluster: &Cluster, node: &Node) -> Option<Candidate> {
    let status = node.status.as_ref()?;
    let name = node.id.name.as_str();
    // An age that was computed from timestamps is only a lower bound.
    if let Some(age) = node.age_secs.as_ref().filter(|it| it.value < JOINING_SECS && node.created.is_none()) {
        return Some(joining(cluster, node, age));
    }
    let on_it: Vec<_> = cluster.pods_on(name).collect();
    let running: Vec<_> = on_it.iter().filter(|pod| pod.status.as_ref().is_some_and(|it| it.value == "Running")).collect();
    let mut evidence = Proof::new(status.span, say!(note_status, status = status.value));
    for pod in running.iter().take(2) {
        evidence = evidence.and(porthole_model::query::pods::pod_line(pod), say!(note_still_shown));
    }
    // Source: kubernetes/kubernetes plugin/pkg/admission/defaulttolerationseconds: 300 s.
    let why = if running.is_empty() {
        say!(why_node_kubelet_after)
    } else {
        say!(why_node_kubelet_still, n = running.len(), which = list_names(running.iter().map(|pod| pod.id.name.as_str())))
    };
    Some(
        Candidate::critical(say!(title_node, name, status = status.value))
            .about(&node.id)
            .also(on_it.iter().map(|pod| pod.id.clone()).collect())
            .why(why)
            .fix(say!(fix_check_node))
            .run(command!("kubectl describe node {name}", name).suggest(say!(shows_reason_ready)))
            .run(
                command!("systemctl status kubelet --no-pager; journalctl -u kubelet -n 50 --no-pager")
                    .suggest_on(name, say!(shows_kubelet_running)),
            )
            .proof(evidence),
    )
}

/// A note if other nodes show that the cluster has a working pod network.
fn joining(cluster: &Cluster, node: &Node, age: &Seen<i64>) -> Candidate {
    let name = node.id.name.as_str();
    let others_ready = cluster.nodes.values().any(|it| it.is_ready() == Some(true));
    Candidate::with_severity(if others_ready { Severity::Info } else { Severity::Warning }, say!(title_node_joined, name, secs = age.value))
        .about(&node.id)
        .why(say!(why_new_node))
        .fix(say!(fix_wait_two))
        .run(command!("kubectl describe node {name}", name).suggest(say!(shows_reason_ready)))
        .proof(Proof::new(age.span, say!(note_node_status)))
}

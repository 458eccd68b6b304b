//! Nodes that were marked as unschedulable.

use std::collections::BTreeMap;

use porthole_model::identity::Basis;
use porthole_model::node::Node;
use porthole_model::query::demands::Demands;
use porthole_model::query::pods::list_names;
use porthole_model::query::storage::places_of_volumes;

use crate::families::pending::{blocking_cordons, closed_home};
use crate::prelude::*;
use crate::read::scheduler::{Situation, refusal};
use crate::texts::rules_node_cordoned as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get nodes",
    depth: Depth::Cause,
    phases: &[Phase::Schedule],
    site: &[Site::Node],
    check,
    ..Rule::DEFAULT
};

/// One finding for the nodes that keep pods waiting, and a note for the others.
fn check(input: &Input<'_>) -> Vec<Candidate> {
    let nodes: Vec<&Node> = input.nodes.values().filter(|node| node.is_cordoned()).collect();
    if nodes.is_empty() {
        return Vec::new();
    }
    let (mut waiting, mut blocking, mut others) = (Vec::new(), Vec::new(), nodes);
    let mut is_blocked: BTreeMap<(Situation<'_>, Vec<String>), bool> = BTreeMap::new();
    for pod in input.noteworthy_pods() {
        let Some(refusal) = refusal(pod) else { continue };
        let compare_with_nodes = || {
            let Some(is_blocking) = blocking_cordons(input, pod) else { return false };
            blocking.extend(others.extract_if(.., |node| is_blocking(node)));
            blocking.iter().copied().any(is_blocking)
        };
        if *is_blocked.entry(((refusal.words, Demands::of(pod)), places_of_volumes(input, pod))).or_insert_with(compare_with_nodes) {
            waiting.push(pod);
        }
    }
    blocking.order_by_key(|node| &node.id);
    let mut found = finding(&blocking, &waiting);
    let is_guessed = |pod: &&Pod| closed_home(input, pod).is_some_and(|(_, basis)| basis == Basis::Guessed);
    if let Some(alarm) = found.as_mut().filter(|_| waiting.iter().all(is_guessed)) {
        alarm.confidence = Confidence::Likely;
    }
    let mut note = finding(&others, &[]);
    if let Some(note) = note.as_mut().filter(|_| is_whole_cluster(input, &others)) {
        (note.severity, note.why) = (Severity::Warning, say!(why_every_node));
    }
    found.into_iter().chain(note).collect()
}

/// Whether these are all nodes, and only the cordon closes them. A single row without its command may be an excerpt.
fn is_whole_cluster(cluster: &Cluster, nodes: &[&Node]) -> bool {
    let is_listed = cluster.scope.covering(&Kind::Node, None).is_some_and(|list| list.command_seen || nodes.len() > 1);
    is_listed && nodes.len() == cluster.nodes.len() && nodes.iter().all(|node| node.is_ready() == Some(true))
}

fn finding(nodes: &[&Node], waiting: &[&Pod]) -> Option<Candidate> {
    let (first, rest) = nodes.split_first()?;
    let name = first.id.name.as_str();
    let span = |node: &Node| node.status.as_ref().map_or_default(|it| it.span);
    let mut evidence = Proof::new(span(first), say!(note_schedulingdisabled));
    for node in rest {
        evidence = evidence.and(span(node), say!(note_also_cordoned));
    }
    for refusal in waiting.iter().take(2).filter_map(|pod| refusal(pod)) {
        evidence = evidence.and(refusal.span, say!(note_pod_pending));
    }
    // A cordon is intended: it is a fault if pods wait because of it.
    let (severity, why) = if waiting.is_empty() {
        (Severity::Info, say!(why_user_upgrade))
    } else {
        (Severity::Warning, say!(why_new_pods, which = list_names(waiting.iter().map(|pod| pod.id.name.as_str()))))
    };
    Some(
        Candidate::with_severity(
            severity,
            if rest.is_empty() {
                say!(title_node_cordoned, name)
            } else {
                say!(title_nodes_cordoned, n = nodes.len(), which = list_names(nodes.iter().map(|node| node.id.name.as_str())))
            },
        )
        .about(&first.id)
        .also(rest.iter().map(|node| node.id.clone()).collect())
        .why(why)
        .fix(say!(fix, all = nodes.iter().map(|node| node.id.name.as_str()).collect::<Vec<_>>().join(" ")))
        .run(command!("kubectl get node {name} -o yaml --show-managed-fields", name).suggest(say!(shows)))
        .proof(evidence),
    )
}

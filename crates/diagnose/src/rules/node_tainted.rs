//! Someone has tainted a node that holds the volumes of waiting pods.

use std::collections::BTreeMap;

use porthole_model::identity::Basis;
use porthole_model::node::Node;
use porthole_model::query::node_fit::untolerated;
use porthole_model::query::pods::list_names;

use crate::families::pending::closed_home;
use crate::prelude::*;
use crate::read::scheduler::refusal;
use crate::texts::rules_node_tainted as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pod …, kubectl describe nodes",
    depth: Depth::Cause,
    phases: &[Phase::Schedule],
    site: &[Site::Node],
    check,
    ..Rule::DEFAULT
};

/// Kubernetes sets these taints for a cordon or a condition, which has its own finding.
const OWN_TAINTS: &str = "node.kubernetes.io/";

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut waiting: BTreeMap<(&str, &str), Vec<(&Pod, Basis)>> = BTreeMap::new();
    for pod in input.noteworthy_pods() {
        let Some((node, basis)) = closed_home(input, pod) else { continue };
        if let Some(taint) = untolerated(pod, node).into_iter().find(|taint| !taint.starts_with(OWN_TAINTS)) {
            waiting.entry((&node.id.name, taint)).or_default().push((pod, basis));
        }
    }
    waiting.iter().filter_map(|((node, taint), pods)| finding(input.nodes.get(*node)?, taint, pods)).collect()
}

fn finding(node: &Node, taint: &str, waiting: &[(&Pod, Basis)]) -> Option<Candidate> {
    let name = node.id.name.as_str();
    let mut proof = Proof::new(node.taints.iter().flatten().find(|seen| seen.value == taint)?.span, say!(note_taint));
    for refusal in waiting.iter().take(2).filter_map(|(pod, _)| refusal(pod)) {
        proof.add(refusal.span, say!(note_waiting));
    }
    let which = list_names(waiting.iter().map(|(pod, _)| pod.id.name.as_str()));
    let is_proved = waiting.iter().any(|(_, basis)| *basis == Basis::Proved);
    Some(
        Candidate::warning(say!(title, name, taint))
            .confidence(if is_proved { Confidence::Certain } else { Confidence::Likely })
            .about(&node.id)
            .why(if is_proved { say!(why, which) } else { say!(why_likely, which) })
            .fix(say!(fix, name, taint))
            .run(command!("kubectl get node {name} -o yaml --show-managed-fields", name).suggest(say!(shows)))
            .proof(proof),
    )
}

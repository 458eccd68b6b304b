//! Every node is a control-plane node, and pods without a toleration run there: the nodes have no taint.

use porthole_model::query::pods::pod_line;

use crate::prelude::*;
use crate::texts::rules_controlplane_taint_missing as texts;

pub(super) const RULE: Rule =
    Rule { summary: texts::summary(), needs: "kubectl get nodes; kubectl get pods -A", depth: Depth::Cause, check, ..Rule::DEFAULT };

/// Add-ons whose own manifests tolerate no control-plane taint. Most others do (CoreDNS of kubeadm, CNI operators, `DaemonSets`),
/// so they say nothing about the taint. Source: the projects' release manifests.
const INTOLERANT: &[&str] = &["metrics-server", "kubernetes-dashboard", "cert-manager", "argocd", "kube-state-metrics"];

/// A ready pod that the default taint would have kept away.
fn kept_away(pod: &&Pod) -> bool {
    let known = pod.component.as_ref().is_some_and(|it| INTOLERANT.contains(&it.product.as_str()));
    // An unknown pod in a user's namespace: few of these have a toleration.
    let users = pod.component.is_none() && pod.id.namespace.as_deref().is_some_and(|it| !it.starts_with("kube-"));
    (known || users) && pod.is_ready() == Some(true)
}

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let nodes = input.topology.control_plane.len();
    // A single node is a lab, where this is intended.
    if input.topology.converged != Some(true) || nodes < 2 {
        return Vec::new();
    }
    let Some(pod) = input.pods.values().find(kept_away) else { return Vec::new() };
    let mut evidence: Option<Proof<Wording>> = None;
    for span in input.nodes.values().filter_map(|node| node.roles_seen) {
        let note = say!(note_control_plane);
        evidence = Some(match evidence.take() {
            Some(proof) => proof.and(span, note),
            None => Proof::new(span, note),
        });
    }
    let Some(evidence) = evidence else { return Vec::new() };
    vec![
        Candidate::info(say!(title, nodes))
            .likely()
            .also(input.nodes.values().map(|node| node.id.clone()).collect())
            .why(say!(why))
            .fix(say!(fix))
            .run(command!("kubectl get nodes -o custom-columns='NAME:.metadata.name,TAINTS:.spec.taints[*].key'").suggest(say!(shows)))
            .proof(evidence.and(pod_line(pod), say!(note_running_although))),
    ]
}

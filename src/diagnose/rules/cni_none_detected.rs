//! Nodes lack a pod network, and the list of all pods shows no network plugin: one cause for all of them.

use crate::diagnose::families::pod_network::is_absent;
use crate::diagnose::prelude::*;
use crate::diagnose::read::node_trouble::{Trouble, node_trouble};
use crate::diagnose::texts::rules_cni_none_detected as texts;
use crate::model::query::pods::list_names;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe nodes; kubectl get pods -A",
    depth: Depth::Cause,
    site: &[Site::Network],
    check,
    explains: &[
        Link::new("node-cni-not-initialised", NETWORK),
        Link::new("coredns-pending-no-cni", NETWORK),
        Link::new("coredns-not-ready", NETWORK),
        Link::new("pod-sandbox-failed", NETWORK),
    ],
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    // A kubelet is Ready only with a pod network. Some plugins run without pods.
    if is_absent(input) && input.nodes.values().all(|node| node.is_ready() != Some(true)) {
        finding(input).into_iter().collect()
    } else {
        Vec::new()
    }
}

const NETWORK: Because = |_, _, _| Some(say!(pods_get_no));

fn finding(cluster: &Cluster) -> Option<Candidate> {
    let mut nodes = cluster.nodes.values().filter_map(|node| match node_trouble(cluster, node) {
        Some((Trouble::Network, span)) => Some((node, span)),
        _ => None,
    });
    let first = nodes.next()?;
    let all: Vec<_> = std::iter::once(first).chain(nodes).collect();
    let mut evidence = Proof::new(first.1, say!(note_kubelet_reports));
    for (_, span) in all.iter().skip(1).take(3) {
        evidence = evidence.and(*span, say!(note_same_here));
    }
    Some(
        Candidate::critical(say!(title, which = list_names(all.iter().map(|(node, _)| node.id.name.as_str()))))
            .likely()
            .about(&if all.len() == 1 { first.0.id.clone() } else { ObjectRef::cluster() })
            .also(all.iter().map(|(node, _)| node.id.clone()).collect())
            .why(say!(why))
            .fix(say!(fix))
            .run(
                command!(
                    "kubectl get nodes -o jsonpath='{{range .items[*]}}{{.metadata.name}}{{\"\\t\"}}{{.spec.podCIDR}}{{\"\\n\"}}{{end}}'"
                )
                .suggest(say!(shows)),
            )
            .proof(evidence),
    )
}

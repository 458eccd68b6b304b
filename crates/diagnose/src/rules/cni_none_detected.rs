//! Nodes lack a pod network, and the pod list shows no network plugin: one cause for all of them.

use std::collections::BTreeSet;

use porthole_base::span::Span;
use porthole_model::node_trouble::{Trouble, node_trouble};
use porthole_model::query::pods::list_names;
use porthole_model::query::workload::workload_name;

use crate::families::dns::servers;
use crate::families::pod_network::{dns_never_started, is_absent, is_absent_from_kube_system};
use crate::prelude::*;
use crate::texts::rules_cni_none_detected as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe nodes; kubectl get pods -A",
    depth: Depth::Cause,
    phases: &[Phase::Sandbox, Phase::Run],
    site: &[Site::Network],
    tags: &[Tag::Outage],
    absent_part: Some("cni"),
    check,
    explains: &[
        Consequence::new("node-cni-not-initialised", NETWORK),
        Consequence::new("node-not-ready", |_, cause, effect| cause.objects().any(|id| *id == effect.subject).then(|| say!(node_needs))),
        Consequence::new("coredns-pending-no-cni", NETWORK),
        Consequence::new("coredns-not-ready", NETWORK),
        Consequence::new("pod-sandbox-failed", NETWORK),
    ],
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    // A kubelet is Ready only with a pod network. Some plugins run without pods.
    let is_new = is_absent_from_kube_system(input) && input.nodes.values().all(|node| node.is_ready() != Some(true));
    is_new.then(|| finding(input)).flatten().or_else(|| removed(input)).into_iter().collect()
}

/// A plugin that was uninstalled leaves its configuration behind, so the nodes stay Ready. Only the pods on the host network have a sandbox.
fn removed(cluster: &Cluster) -> Option<Candidate> {
    let sandbox = |pod: &Pod| pod.conditions.get("PodReadyToStartContainers").filter(|it| it.value.status == "False").map(|it| it.span);
    let needs_network =
        |pod: &&Pod| pod.node.is_some() && !pod.has_finished() && pod.fields.get("hostNetwork").is_none_or(|it| it.value != "true");
    if !is_absent(cluster) {
        return None;
    }
    let pods: Vec<(&Pod, Span)> =
        cluster.pods.values().filter(needs_network).map(|pod| Some((pod, sandbox(pod)?))).collect::<Option<_>>()?;
    let workloads: BTreeSet<&str> = pods.iter().map(|(pod, _)| workload_name(pod)).collect();
    let ((_, first), rest) = pods.split_first().filter(|_| workloads.len() >= MIN_WORKLOADS)?;
    let proof = rest.iter().take(3).fold(Proof::new(*first, say!(note_no_sandbox)), |proof, (_, span)| proof.and(*span, Wording::Empty));
    Some(
        Candidate::critical(say!(title_removed, n = pods.len()))
            .likely()
            .also(pods.iter().map(|(pod, _)| pod.id.clone()).collect())
            .why(say!(why_removed))
            .fix(say!(fix))
            .run(cluster_range())
            .proof(proof),
    )
}

/// The `podCIDR` of a node is only its slice of this range.
fn cluster_range() -> Suggestion {
    command!("kubectl get pods -n kube-system -l component=kube-controller-manager -o yaml | grep cluster-cidr").suggest(say!(shows))
}

/// Fewer workloads may lack a sandbox for reasons of their own.
const MIN_WORKLOADS: usize = 3;

const NETWORK: Because = |_, _, _| Some(say!(pods_get_no));

fn finding(cluster: &Input<'_>) -> Option<Candidate> {
    // A table does not say why a node is NotReady. If DNS has never started either, the cluster has had no network yet.
    let has_never_worked = dns_never_started(cluster, &servers(cluster)) && has_no_old_pod(cluster);
    let mut nodes = cluster.nodes.values().filter_map(|node| match node_trouble(cluster, node) {
        Some((Trouble::Network, span)) => Some((node, span, say!(note_kubelet_reports))),
        Some((Trouble::Unknown, span)) if has_never_worked => Some((node, span, say!(note_not_ready))),
        _ => None,
    });
    let (node, span, note) = nodes.next()?;
    let first = (node, span);
    let all: Vec<_> = std::iter::once(first).chain(nodes.map(|(node, span, _)| (node, span))).collect();
    let mut evidence = Proof::new(span, note);
    for (_, span) in all.iter().skip(1).take(3) {
        evidence = evidence.and(*span, Wording::Empty);
    }
    let which = list_names(all.iter().map(|(node, _)| node.id.name.as_str()));
    let draft = if is_absent(cluster) {
        Candidate::critical(say!(title, which)).why(say!(why)).fix(say!(fix)).run(cluster_range())
    } else if has_never_worked {
        let all_pods = command!("kubectl get pods -A -o wide").suggest(say!(shows_plugin));
        Candidate::critical(say!(title_unseen, which)).why(say!(why_unseen)).fix(say!(fix_unseen)).run(all_pods)
    } else {
        return None;
    };
    Some(
        draft
            .likely()
            .about(&if all.len() == 1 { first.0.id.clone() } else { ObjectRef::cluster() })
            .also(all.iter().map(|(node, _)| node.id.clone()).collect())
            .proof(evidence),
    )
}

/// A pod that is being deleted from a node shows that the cluster has worked, and that the nodes were lost later.
fn has_no_old_pod(cluster: &Cluster) -> bool {
    cluster.noteworthy_pods().all(|pod| !matches!(pod.state(), PodState::Terminating | PodState::Lost))
}

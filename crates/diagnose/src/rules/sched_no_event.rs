//! Pods have been Pending for minutes, and no event or condition in the text says why.

use std::collections::{BTreeMap, BTreeSet};

use porthole_model::component::Role;
use porthole_model::identity::WorkloadId;
use porthole_model::query::node_fit::untolerated;
use porthole_model::query::pods::pod_line;
use porthole_model::query::storage;
use porthole_model::query::workload::Group;
use porthole_model::scope::Listing;

use crate::families::name_list::name_list;
use crate::prelude::*;
use crate::texts::rules_sched_no_event as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods",
    depth: Depth::State,
    phases: &[Phase::Schedule],
    site: &[Site::Scheduler],
    check,
    explains: &[Consequence::new("coredns-not-ready", |input, cause, effect| {
        let pods: Vec<&Pod> = cause.objects().filter_map(|id| input.pods.get(id)).collect();
        let is_shared = no_nodes(input).is_some() || stops_the_cluster(&pods);
        (is_shared && cause.is_about(&effect.subject)).then(|| say!(dns_has_no_node))
    })],
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let waiting = input.waiting.unexplained.iter().flat_map(Group::pods);
    let pods: Vec<&Pod> = waiting.filter(|pod| old(input, pod) || input.has_victim(pod) || has_stuck_claim(input, pod)).collect();
    let is_of_cluster = workload_names(&pods).len() >= MANY_WORKLOADS || stops_the_cluster(&pods);
    let mut by_namespace: BTreeMap<Option<&str>, Vec<&Pod>> = BTreeMap::new();
    for pod in pods {
        by_namespace.entry(pod.id.namespace.as_deref().filter(|_| !is_of_cluster)).or_default().push(pod);
    }
    for pods in by_namespace.values_mut() {
        // The others may be waiting for it.
        pods.order_by_key(|pod| (!input.is_data_store(pod), is_dns(pod)));
    }
    by_namespace.into_values().filter_map(|pods| Some(with_taint(input, finding(input, &pods)?))).collect()
}

fn workload_names<'a>(pods: &[&'a Pod]) -> BTreeSet<&'a str> {
    pods.iter().map(|pod| WorkloadId::around(pod).name()).collect()
}

fn is_dns(pod: &Pod) -> bool {
    pod.component.as_ref().is_some_and(|component| component.role == Role::Dns)
}

/// DNS pods need few resources and have a high priority. If they wait beside others, probably no node accepts any pod.
fn stops_the_cluster(pods: &[&Pod]) -> bool {
    pods.iter().any(|pod| is_dns(pod)) && workload_names(pods).len() >= MIN_WORKLOADS_WITH_DNS
}

/// Names the likely reason if a complete list of nodes shows a taint on each. A row does not show the pod's tolerations.
fn with_taint(cluster: &Cluster, mut found: Candidate) -> Candidate {
    let Some(pod) = cluster.pods.get(&found.subject) else { return found };
    let is_listed = cluster.scope.covering(&Kind::Node, None).is_some();
    if !is_listed || cluster.nodes.values().any(|node| untolerated(pod, node).is_empty() || node.is_ready() == Some(false)) {
        return found;
    }
    let Some(node) = cluster.nodes.values().next() else { return found };
    let blocking = untolerated(pod, node);
    let Some(seen) = node.taints.iter().flatten().find(|seen| blocking.contains(&seen.value.as_str())) else { return found };
    found.title = say!(title_all_tainted, name = pod.id.name);
    found.why = say!(why_all_tainted, node = node.id.name, taint = seen.value);
    found.fix = say!(fix_all_tainted);
    found.confidence = Confidence::Likely;
    found.evidence.add_second(seen.span, say!(note_taint));
    found
}

/// A working scheduler handles a pod within seconds; images and volumes come later.
const GRACE_SECS: i64 = 300;

/// Whether the pod has waited long enough for a scheduler, or there is no node at all. A pod of unknown age counts as old.
fn old(cluster: &Cluster, pod: &Pod) -> bool {
    pod.age_secs.as_ref().is_none_or(|it| it.value >= GRACE_SECS) || no_nodes(cluster).is_some()
}

/// A pod that is recreated is young, but its claim stays.
fn has_stuck_claim(cluster: &Cluster, pod: &Pod) -> bool {
    let id = |name| ObjectRef { kind: Kind::PersistentVolumeClaim, namespace: pod.id.namespace.clone(), name };
    let mut claims = storage::claims_of(cluster, pod).into_iter().filter_map(|name| cluster.others.get(&id(name)));
    claims.any(|claim| storage::volume_status(claim) == "Pending" && cluster.age_of(claim) >= Some(storage::binding_secs(claim)))
}

/// The list of nodes that came back empty.
fn no_nodes(cluster: &Cluster) -> Option<&Listing> {
    cluster.scope.covering(&Kind::Node, None).filter(|list| list.objects == 0 && cluster.nodes.is_empty())
}

/// If this many workloads have waiting pods, the finding is about the cluster.
const MANY_WORKLOADS: usize = 10;
const MIN_WORKLOADS_WITH_DNS: usize = 3;

fn finding(cluster: &Cluster, pods: &[&Pod]) -> Option<Candidate> {
    let (first, rest) = pods.split_first()?;
    let name = first.id.name.as_str();
    let namespace = first.id.namespace.as_deref();
    let mut evidence = Proof::new(pod_line(first), say!(note_pending_since));
    for pod in rest.iter().take(4) {
        evidence = evidence.and(pod_line(pod), Wording::Empty);
    }
    let claims: Vec<_> = storage::pending_claims(cluster).into_iter().filter(|it| it.id.namespace.as_deref() == namespace).collect();
    let workloads = workload_names(pods);
    let of_cluster = workloads.len() >= MANY_WORKLOADS || no_nodes(cluster).is_some();
    let why = if let Some(list) = no_nodes(cluster) {
        evidence = evidence.and(list.span, say!(note_node_list)).led_by(list.span);
        say!(why_cluster_no)
    } else if let Some(claim) = claims.first() {
        evidence = evidence.and(storage::state_line(claim), say!(note_pvc_same));
        say!(why_pod_not_same, claim = claim.id.name)
    } else if !cluster.nodes.is_empty() && cluster.nodes.values().all(|node| node.is_ready() == Some(false)) {
        say!(why_no_node)
    } else if stops_the_cluster(pods) && cluster.nodes.is_empty() {
        say!(why_even_dns)
    } else {
        say!(why_pod_not_scheduler)
    };
    Some(
        Candidate::with_severity(
            if no_nodes(cluster).is_some() { Severity::Critical } else { Severity::Warning },
            if no_nodes(cluster).is_some() {
                say!(title_pods_pending, n = pods.len())
            } else if rest.is_empty() {
                say!(title_still_pending, name)
            } else {
                say!(title_pods_still, n = pods.len(), which = name_list(workloads.iter().copied()))
            },
        )
        .about(&if of_cluster { ObjectRef::cluster() } else { first.id.clone() })
        .also(pods.iter().map(|pod| pod.id.clone()).filter(|id| of_cluster || *id != first.id).collect())
        .why(why)
        .fix(if no_nodes(cluster).is_some() { say!(fix_join_node) } else { say!(fix_fix_problem) })
        .steps(if no_nodes(cluster).is_some() {
            vec![command!("kubectl get nodes,csr").suggest(say!(shows_node_joined))]
        } else {
            vec![
                command!("kubectl describe pod{of} {name}", of = namespace_flag(&first.id), name).suggest(say!(shows_scheduler_reason)),
                if cluster.nodes.is_empty() {
                    command!("kubectl get nodes").suggest(say!(shows_any_node))
                } else {
                    command!("kubectl get pods -n kube-system -l component=kube-scheduler").suggest(say!(shows_scheduler_running))
                },
            ]
        })
        .proof(evidence),
    )
}

//! Consequences that several rules share. Each function says why an effect follows from a cause; `None` if it does not.

use porthole_catalogue::eviction::{Pressure, pressures};
use porthole_catalogue::said::Said;
use porthole_model::component::Role;
use porthole_model::query::node_fit::{selected, selector, untolerated};
use porthole_model::query::pods::pods_of;

use crate::families::{image_pull, log_findings};
use crate::prelude::*;
use crate::read::scheduler::{Reason, Refusal, RefusalReason, refusal};
use crate::texts::families_consequences as texts;

/// The pods that a finding is about, as far as the text shows them.
fn pods<'a>(cluster: &'a Cluster, finding: &'a Candidate) -> impl Iterator<Item = &'a Pod> {
    finding.objects().filter_map(|id| cluster.pods.get(id))
}

/// Whether a finding is about the node of that name.
fn about_node(finding: &Candidate, name: &str) -> bool {
    finding.objects().any(|it| it.kind == Kind::Node && it.name == name)
}

/// The scheduler's last reason for the pods of a finding.
fn refused_by_nodes<'a>(cluster: &'a Cluster, effect: &'a Candidate) -> Option<Refusal<'a>> {
    pods(cluster, effect).find_map(refusal)
}

/// The taint of a node under pressure keeps the pod away.
pub(crate) fn pressure_taint(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let refusal = refused_by_nodes(input, effect)?;
    // `node-disk-pressure` brings `node.kubernetes.io/disk-pressure`.
    let kind = cause.id.strip_prefix("node-")?;
    let named = |it: &str| it.strip_prefix("node.kubernetes.io/") == Some(kind);
    let keeps_off = |pod: &Pod| {
        let node = input.nodes.get(&cause.subject.name).filter(|node| !selector(pod).is_empty() && selected(pod, node) == Some(true));
        node.is_some_and(|node| untolerated(pod, node).iter().any(|it| it.split(':').next().is_some_and(named)))
    };
    let shown = refusal.of_kind(RefusalReason::Taint).filter_map(Reason::taint).any(named) || pods(input, effect).any(keeps_off);
    shown.then(|| say!(node_under_pressure))
}

/// The kubelet of that node evicted the pods because of the pressure.
pub(crate) fn evicts(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    // A table without NODE does not show where a pod was, but then only one node may be under pressure.
    let is_only_one = input.nodes.values().filter(|node| node.has_pressure()).all(|node| about_node(cause, &node.id.name));
    let here = |pod: &Pod| pod.node.as_ref().map_or(is_only_one, |node| about_node(cause, &node.value));
    let pressure = match cause.id {
        "node-disk-pressure" => Pressure::Disk,
        "node-memory-pressure" => Pressure::Memory,
        _ => Pressure::Pids,
    };
    let fits_pressure = |pod: &Pod| {
        let message = pod.fields.get("message").map(|it| it.value.as_str());
        let messages = message.into_iter().chain(input.events_of(pod).filter(|it| it.reason == "Evicted").map(|it| it.message.as_str()));
        let silent = message.is_none() && input.events_of(pod).all(|it| it.reason != "Evicted");
        silent || messages.flat_map(pressures).any(|it| it == pressure)
    };
    pods(input, effect).any(|pod| here(pod) && fits_pressure(pod)).then(|| say!(kubelet_evicts_pods))
}

/// etcd on that node cannot write to a full disk.
pub(crate) fn disk_of_etcd(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let same = effect.subject.name.strip_prefix("etcd-") == Some(cause.subject.name.as_str());
    // A different reason in the log takes precedence.
    let last = log_findings::worst_line(input, &effect.subject);
    let fits = last.is_none_or(|it| Said::DiskFull.is_in(&it.message));
    (same && fits).then(|| say!(etcd_exits_when))
}

/// The node under memory pressure also kills containers.
pub(crate) fn same_node(_: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    (cause.subject == effect.subject).then(|| say!(same_node_low))
}

/// The image does not fit on the disk of that node.
pub(crate) fn full_disk(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let here = |pod: &Pod| pod.node.as_ref().is_some_and(|node| about_node(cause, &node.value));
    let full = |pod: &Pod| {
        image_pull::pull_error(input, pod).and_then(|it| image_pull::classify_pull_error(&it.value)) == Some(image_pull::Refusal::Disk)
    };
    pods(input, effect).any(|pod| here(pod) && full(pod)).then(|| say!(node_no_disk))
}

/// No listed API server is ready.
pub(crate) fn no_server(input: &Input<'_>, _: &Candidate, _: &Candidate) -> Option<Wording> {
    let none = pods_of(input, Role::ApiServer).all(|pod| pod.is_ready() == Some(false));
    none.then(|| say!(no_api_server))
}

/// The kubelets cannot report, because the API server does not answer.
pub(crate) fn nobody_listens(_: &Input<'_>, _: &Candidate, _: &Candidate) -> Option<Wording> {
    Some(say!(kubelets_cannot_report))
}

/// A log shows that etcd has no leader, so heartbeats are not stored.
pub(crate) fn nothing_stored(input: &Input<'_>, _: &Candidate, _: &Candidate) -> Option<Wording> {
    let has_no_leader = input.logs_meaning("etcd-no-leader").next().is_some();
    has_no_leader.then(|| say!(etcd_no_leader))
}

/// The failed health check is the etcd check.
pub(crate) fn check_of_etcd(input: &Input<'_>, _: &Candidate, _: &Candidate) -> Option<Wording> {
    let etcd = input.checks.iter().any(|it| !it.passed && it.name.starts_with("etcd"));
    etcd.then(|| say!(etcd_check_failing))
}

/// kubeadm timed out waiting for the control plane, without any other error.
pub(crate) fn kubeadm_waits(input: &Input<'_>, _: &Candidate, _: &Candidate) -> Option<Wording> {
    let other = input.logs().any(log_findings::kubeadm_complains);
    (!other).then(|| say!(kubeadm_waiting_control))
}

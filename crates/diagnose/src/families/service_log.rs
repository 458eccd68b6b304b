//! The services of a node: what each is for, whether it has recovered, and what follows if not.

use porthole_base::span::Span;
use porthole_catalogue::complaint::tells_of_failure;
use porthole_catalogue::entry::Harm;
use porthole_catalogue::level::Level;
use porthole_model::component::Role;
use porthole_model::health::Health;
use porthole_model::log_fact::LogFact;
use porthole_model::node::Node;
use porthole_model::object_ref::NODE;
use porthole_model::query::pods::pod_status;
use porthole_model::unit::{Activity, Unit, UnitState};

use crate::families::consequences::kubeadm_waits;
use crate::prelude::*;
use crate::read::standing::starts_after;
use crate::texts::families_service_log as texts;

/// What a service does for the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Duty {
    Kubelet,
    /// One service that runs the kubelet and other components, such as k3s.
    Distribution,
    Runtime,
    ApiServer,
    Etcd,
    Scheduler,
    ControllerManager,
    Proxy,
    /// A load balancer or network agent that some clusters need.
    Support,
}

/// The duty of a unit or of its program; `None` if clusters do not depend on it.
pub(crate) fn duty(name: &str) -> Option<Duty> {
    Some(match name.trim_start_matches("snap.").trim_start_matches("microk8s.daemon-") {
        "kubelet" => Duty::Kubelet,
        "k3s" | "k3s-agent" | "k3s-node" | "rke2" | "rke2-server" | "rke2-agent" | "k0s" | "k0scontroller" | "k0sworker" | "kubelite" => {
            Duty::Distribution
        }
        "containerd" | "crio" | "cri-o" | "docker" | "dockerd" | "cri-docker" | "cri-dockerd" => Duty::Runtime,
        "kube-apiserver" | "apiserver" => Duty::ApiServer,
        "etcd" | "k8s-dqlite" => Duty::Etcd,
        "kube-scheduler" => Duty::Scheduler,
        "kube-controller-manager" => Duty::ControllerManager,
        "kube-proxy" => Duty::Proxy,
        "haproxy" | "keepalived" | "kube-lb" | "flanneld" | "calico-node" => Duty::Support,
        _ => return None,
    })
}

/// Whether the service has recovered: its node is Ready, or a later log line says that it has started.
pub(crate) fn is_up(cluster: &Cluster, fact: &LogFact) -> bool {
    cluster.nodes.get(&fact.node(cluster).name).and_then(Node::is_ready) == Some(true)
        || starts_after(cluster, fact.name.as_deref(), fact.last_span)
}

/// The node of a unit: by its host's name or address, else the only node; the cluster if neither is known.
pub(crate) fn node_of(cluster: &Cluster, unit: &Unit) -> ObjectRef {
    let has_address = |node: &Node| node.internal_ip.as_ref().is_some_and(|it| Some(&it.value) == unit.host.as_ref());
    let listed = cluster.nodes.values().find(|node| unit.is_on(Some(&node.id.name)) || has_address(node));
    let listed = listed.filter(|_| unit.host.is_some() || cluster.nodes.len() == 1).map(|node| node.id.clone());
    listed.or_else(|| unit.host.as_deref().map(ObjectRef::node)).unwrap_or_else(ObjectRef::cluster)
}

/// The units that do not run although they should, each with the line that shows it.
pub(crate) fn units_down(cluster: &Cluster) -> impl Iterator<Item = (&Unit, Activity, Span)> {
    let all = cluster.observations.units.iter().filter_map(|unit| unit.activity().map(|(activity, line)| (unit, activity, line)));
    all.filter(|(unit, activity, line)| *activity != Activity::Running && matters(cluster, unit, *line) && !is_replaced(cluster, unit))
}

fn matters(cluster: &Cluster, unit: &Unit, line: Span) -> bool {
    let node = node_of(cluster, unit);
    let is_collected = cluster.provenance.is_collected(line);
    let has_status = unit.status().is_some();
    let Some(duty) = duty(&unit.name) else { return has_status && !is_collected };
    if is_collected && (!has_status || duty == Duty::Support) && cluster.shows_state() && cluster.health(&node) != Health::Harmed {
        return false;
    }
    // A node stays Ready for a while, so only a later list contradicts `systemctl`.
    let ready = cluster.nodes.get(&node.name).filter(|it| it.is_ready() == Some(true)).and_then(|it| it.status.as_ref());
    let is_ready = ready.is_some_and(|it| !has_status || is_collected || cluster.provenance.timing.follows(it.span, line));
    let carries_node = matches!(duty, Duty::Kubelet | Duty::Distribution | Duty::Runtime);
    !(carries_node && is_ready) && (has_status || !starts_after(cluster, unit.host.as_deref(), line))
}

/// Whether something else does the unit's work on that host, so that it is a leftover.
fn is_replaced(cluster: &Cluster, unit: &Unit) -> bool {
    let runs = |wanted: Duty| {
        let mut others = cluster.observations.units.iter().filter(|it| it.name != unit.name && it.is_on(unit.host.as_deref()));
        others.any(|it| duty(&it.name) == Some(wanted) && matches!(it.activity(), Some((Activity::Running, _))))
    };
    let has_pods = |role: Role| cluster.pods_of(role).next().is_some();
    let is_stopped = matches!(unit.activity(), Some((Activity::Stopped, _)));
    is_stopped
        && match duty(&unit.name) {
            Some(Duty::Kubelet | Duty::Distribution) => runs(Duty::Distribution),
            Some(Duty::Runtime) => match &cluster.runtime {
                // Docker needs containerd.
                Some(used) => {
                    !unit.name.replace('-', "").contains(&used.value.replace('-', "")) && used.value != "docker" || runs(Duty::Distribution)
                }
                None => {
                    runs(Duty::Distribution) || unit.name != "containerd" && !unit.name.starts_with("cri-docker") && runs(Duty::Runtime)
                }
            },
            Some(Duty::ApiServer) => has_pods(Role::ApiServer),
            Some(Duty::Etcd) => has_pods(Role::Etcd),
            Some(Duty::Scheduler) => has_pods(Role::Scheduler),
            Some(Duty::ControllerManager) => has_pods(Role::ControllerManager),
            Some(Duty::Proxy) => has_pods(Role::KubeProxy),
            Some(Duty::Support) | None => false,
        }
}

/// The last log line in which a unit's program gave the reason for its exit.
pub(crate) fn last_word<'a>(input: &'a Input<'_>, unit: &Unit) -> Option<&'a LogFact> {
    let is_last = |fact: &LogFact| fact.is_last_word() || is_just_before_exit(unit, fact);
    input.log_history().filter(|it| unit.wrote(it) && is_last(it)).max_by_key(|it| it.last_span)
}

/// Whether a failure without a level is the line above systemd's report of the exit. A running service logs its errors with a level.
fn is_just_before_exit(unit: &Unit, fact: &LogFact) -> bool {
    let Some(exit) = unit.line(UnitState::Exited) else { return false };
    let is_above = exit.source == fact.last_span.source && exit.line.checked_sub(fact.last_span.last) == Some(1);
    let is_known_fault = || fact.meaning().is_some_and(|known| matches!(known.entry.harm, Harm::Critical | Harm::Warning));
    is_above && fact.level == Level::Unknown && (tells_of_failure(&fact.message) || is_known_fault())
}

/// The pods that cannot run because a unit is down.
pub(crate) fn pods_hit(input: &Input<'_>, unit: &Unit) -> Vec<ObjectRef> {
    let is_unscheduled = |pod: &&Pod| pod_status(pod) == "Pending" && pod.node.is_none() && !input.has_events(pod);
    match duty(&unit.name) {
        Some(Duty::Scheduler) => input.noteworthy_pods().filter(is_unscheduled).map(|pod| pod.id.clone()).collect(),
        _ => Vec::new(),
    }
}

/// What follows from a failing node service.
pub(crate) const OF_SERVICE: &[Consequence] = &[
    Consequence::new("node-not-ready", same_node),
    Consequence::new("node-unknown-lost-heartbeat", same_node),
    Consequence::new("kubeadm-failed", kubeadm_waits),
];

/// kubeadm names no service when it times out.
pub(crate) const OF_UNIT: &[Consequence] = &[Consequence::new("kubeadm-failed", kubeadm_waits)];

/// The effect is about the node whose kubelet wrote the log.
fn same_node(_: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    (effect.subject == cause.subject).then(|| say!(node_kubelet))
}

/// The effect is about the pod with this log, or about its workload.
pub(crate) fn same_pod(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let workload = |id: &ObjectRef| input.pods.get(id).map(porthole_model::query::workload::workload_of);
    let own = workload(&cause.subject)?;
    (workload(&effect.subject)? == own).then(|| say!(log_shows_reason))
}

/// `kubelet on node-a`, or only the service if its node is unknown.
pub(crate) fn service_on(service: &str, node: &ObjectRef) -> Wording {
    match node.kind {
        Kind::Node => say!(service_node, service, node = node.name),
        _ => Wording::value(service),
    }
}

/// The host for a command.
pub(crate) fn host_name(node: &ObjectRef) -> &str {
    if node.kind == Kind::Node { &node.name } else { NODE }
}

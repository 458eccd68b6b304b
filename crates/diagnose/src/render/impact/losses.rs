//! What is lost with a workload: the work of a known component, a way in from outside, or the workload itself.

use std::collections::BTreeSet;

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_base::pod_status::PodState;
use porthole_model::cluster::{Cluster, Other};
use porthole_model::component::{Placement, Role};
use porthole_model::identity::{WorkloadId, whole_of};
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::query::ports::node_ports;
use porthole_model::query::replicas::{Replicas, Serving};
use porthole_model::recognise::images_of;
use porthole_model::records::{Record, record_named};

/// A shorter table may be the result of `grep`.
const MIN_WHOLE_TABLE: usize = 4;
/// A namespace with more pods is not searched for another instance of an application, and is assumed to have one.
const MAX_NEIGHBOURS: usize = 200;

pub(super) fn without_dns(cluster: &Cluster, down: &BTreeSet<&ObjectRef>) -> Option<Phrase> {
    let mut pods = cluster.pods_of(Role::Dns).filter(|pod| !pod.is_over()).peekable();
    let is_down = is_in_whole_list(cluster, pods.peek()?) && pods.all(|pod| down.contains(&&pod.id));
    is_down.then(|| phrase!("Cluster DNS is down: no DNS pod is ready.", "集群 DNS 不可用：没有就绪的 DNS Pod。"))
}

/// What is lost with a known component that has no ready pod. The rules for the control plane, DNS and the pod network usually say that
/// themselves, and an application is too small a loss beside others. Both count only if the impact `is_unsaid`.
pub(super) fn without_component(cluster: &Cluster, workload: &Serving<'_>, down: &BTreeSet<&ObjectRef>, is_unsaid: bool) -> Option<Phrase> {
    let pod = workload.pods.first().filter(|pod| is_in_whole_list(cluster, pod))?;
    // The list itself shows that the API server and etcd have answered.
    let has_answered = pod.component.as_ref().is_some_and(|component| matches!(component.role, Role::ApiServer | Role::Etcd));
    let record = cluster.record_of(&pod.id).filter(|_| !has_answered)?;
    let has_own_rules = pod.component.as_ref().is_some_and(|component| component.role.uses_host_network() || component.role == Role::Dns);
    if !is_unsaid && (has_own_rules || pod.component.is_none()) {
        return None;
    }
    // An agent serves only its own node, so the others do not replace it.
    let is_lost = is_unsaid && is_agent(pod) || workload.ready(down).is_empty() && !has_substitute(cluster, pod, record, down);
    if !is_lost || !has_own_rules && !does_its_work(pod, record) {
        return None;
    }
    let loss = record.loss();
    // The headline of an incident about one workload has named it.
    if is_unsaid {
        return Some(loss);
    }
    Some(phrase!("{name} is down. {loss}", "{name} 不可用。{loss}", name = record.name, loss = loss))
}

fn is_agent(pod: &Pod) -> bool {
    let may_be_daemon = matches!(WorkloadId::of_replica(pod).kind(), None | Some(Kind::DaemonSet));
    may_be_daemon && pod.component.as_ref().is_some_and(|component| component.placement == Placement::PerNode)
}

/// Any workload may run in the namespace of a product, so only its name or its image shows that it does the product's work.
fn does_its_work(pod: &Pod, record: &Record) -> bool {
    let is_task = WorkloadId::of_replica(pod).is_task();
    record.id != record.product() || !is_task && record_named(None, &pod.id.name, &images_of(pod)).is_some_and(|own| own.id == record.id)
}

/// Whether another pod may do the work of one that is down. A pod that is no known part of a product has the product's record. It stands
/// for the whole only if it has the product's name, or if none of the parts runs.
fn has_substitute(cluster: &Cluster, pod: &Pod, record: &Record, down: &BTreeSet<&ObjectRef>) -> bool {
    let is_main_program = WorkloadId::around(pod).name().ends_with(record.id);
    let is_same = |own: &Record| own.id == record.id || !is_main_program && own.product() == record.id;
    let substitutes = |other: &Pod| {
        cluster.is_serving(other) != Some(false) && !down.contains(&&other.id) && cluster.record_of(&other.id).is_some_and(is_same)
    };
    match &pod.component {
        Some(component) => cluster.pods_of(component.role).any(substitutes),
        None => {
            let mut neighbours = cluster.pods_in(pod.id.namespace.as_deref());
            neighbours.by_ref().take(MAX_NEIGHBOURS).any(substitutes) || neighbours.next().is_some()
        }
    }
}

/// An evicted agent leaves its node without one, unless there are still as many as nodes.
pub(super) fn without_ended_agents(cluster: &Cluster, replicas: &Replicas<'_>, ended: &BTreeSet<&ObjectRef>) -> Option<Phrase> {
    let first = cluster.pods.get(ended.first()?).filter(|pod| is_in_whole_list(cluster, pod))?;
    let agent = replicas.workload(WorkloadId::of_replica(first))?;
    // Without a list of nodes, the ended pods count: their controller deletes them when it replaces them.
    let lacking =
        if cluster.nodes.is_empty() { ended.len() } else { cluster.nodes.len().saturating_sub(agent.pods.len()).min(ended.len()) };
    without_agents(&agent, lacking).filter(|_| lacking > 0)
}

/// Each pod of a network agent serves one node. `n` of them are down.
pub(super) fn without_agents(workload: &Serving<'_>, n: usize) -> Option<Phrase> {
    match workload.pods.first()?.component.as_ref()?.role {
        Role::Cni => Some(phrase!("New pods on {n} ‹node|nodes› may get no network.", "{n} 个节点上的新 Pod 可能没有网络。", n = n)),
        Role::KubeProxy => {
            Some(phrase!("Services may be unreachable from {n} ‹node|nodes›.", "从 {n} 个节点可能无法访问 Service。", n = n))
        }
        _ => None,
    }
}

/// The way in from outside that a workload without a ready pod closes. Only names join them, so the sentence hedges.
pub(super) fn closed_entry(
    cluster: &Cluster,
    replicas: &Replicas<'_>,
    workload: &Serving<'_>,
    down: &BTreeSet<&ObjectRef>,
) -> Option<Phrase> {
    let pod = workload.pods.first().filter(|pod| is_in_whole_list(cluster, pod))?;
    let service = replicas.exposing(pod)?;
    if members(cluster, pod).any(|member| member.is_ready() != Some(false) && !down.contains(&&member.id)) {
        return None;
    }
    let (name, ports) = (&service.id.name, node_ports(service));
    if service.at("spec.type")?.value == "LoadBalancer" {
        return Some(phrase!(
            "The load balancer of Service {name} is probably down.",
            "Service {name} 的负载均衡器很可能不可用。",
            name = name
        ));
    }
    let port = ports.split(", ").next().filter(|port| !port.is_empty())?;
    Some(phrase!(
        "Port {port} of Service {name} is probably down.",
        "Service {name} 的端口 {port} 很可能不可用。",
        name = name,
        port = port
    ))
}

/// A pod and the others of its workload that should run. Unlike replicas, they include `db-1` for `db-0`.
fn members<'a>(cluster: &'a Cluster, pod: &'a Pod) -> impl Iterator<Item = &'a Pod> {
    let whole = WorkloadId::around(pod);
    cluster.pods_related(whole.namespace(), whole.name()).filter(move |member| whole.has_pod(member) && !member.is_over())
}

/// Whether the text would show the other ready replicas of a pod. A table without its command and its namespace counts if it is not
/// short, and so does a controller that counts none.
fn is_in_whole_list(cluster: &Cluster, pod: &Pod) -> bool {
    let is_long_table = pod.id.namespace.is_none() && pod.printed_age_secs().is_some() && cluster.pods.len() >= MIN_WHOLE_TABLE;
    let is_counted = || {
        let replicas = cluster.others.get(&whole_of(cluster, &pod.id)).and_then(Other::replicas);
        replicas.is_some_and(|replicas| replicas.ready == 0)
    };
    is_long_table && cluster.lists_replicas() || is_counted() || cluster.scope.covering(&Kind::Pod, pod.id.namespace.as_deref()).is_some()
}

/// A workload is down with its only pod, if a whole list shows that it has no other. A short table shows only that it lists none.
pub(super) fn only_pod(cluster: &Cluster, workload: &Serving<'_>) -> Option<Phrase> {
    let [pod] = workload.pods.as_slice() else { return None };
    let owner = WorkloadId::around(pod);
    let name = if workload.name.contains('/') { ObjectRef::path(owner.namespace(), owner.name()) } else { owner.name().to_owned() };
    if pod.is_ready() != Some(false) || members(cluster, pod).any(|member| member.id != pod.id) {
        return None;
    }
    let (is_whole, is_row) = (is_in_whole_list(cluster, pod), pod.printed_age_secs().is_some());
    match owner.kind() {
        Some(Kind::Deployment | Kind::ReplicaSet | Kind::StatefulSet) if is_whole => {
            Some(phrase!("{name} is down: its only listed pod is not ready.", "{name} 不可用：列表中它唯一的 Pod 未就绪。", name = name))
        }
        Some(Kind::Job | Kind::CronJob) => None,
        // A pod that is not restarted runs a task, such as a build, and serves nothing.
        _ if pod.state() == PodState::Exited && !pod.has_restarted() => None,
        Some(Kind::Pod) => (is_whole && is_row && pod.component.is_none() && !has_relative(cluster, pod))
            .then(|| phrase!("{name} is down, and has no replica in the list.", "{name} 不可用，列表中也没有它的副本。", name = name)),
        _ => (is_row && (is_whole || cluster.pods.len() > 1) && cluster.lists_replicas())
            .then(|| phrase!("{name} has no ready pod in the list.", "列表中 {name} 没有就绪的 Pod。", name = name)),
    }
}

/// An operator or a kubelet may give replicas any ending, so a name that differs only in its last word may be that of one.
fn has_relative(cluster: &Cluster, pod: &Pod) -> bool {
    let stem = pod.id.name.trim_end_matches(|letter: char| letter != '-');
    let is_relative = |other: &Pod| other.id != pod.id && other.id.name.matches('-').count() == pod.id.name.matches('-').count();
    !stem.is_empty() && cluster.pods_starting(pod.id.namespace.as_deref(), stem).any(is_relative)
}

/// The `StatefulSet` that all `down` pods belong to, where only their names show it: `db-0` and `db-1` otherwise stand for themselves.
pub(super) fn stateful_set<'a>(replicas: &Replicas<'a>, cluster: &'a Cluster, down: &BTreeSet<&ObjectRef>) -> Option<Serving<'a>> {
    let first = cluster.pods.get(down.first()?).filter(|pod| pod.owner.is_none() && cluster.lists_replicas())?;
    let whole = WorkloadId::around(first);
    let pods: Vec<&Pod> = members(cluster, first).collect();
    let is_set = whole.kind() == Some(&Kind::StatefulSet) && pods.len() > 1 && pods.iter().any(|pod| pod.id.name.ends_with("-0"));
    let has_all = pods.iter().filter(|pod| down.contains(&&pod.id)).count() == down.len();
    (is_set && has_all).then(|| replicas.serving(whole, pods))
}

pub(super) fn lost_majority(cluster: &Cluster, workload: &Serving<'_>, down: &BTreeSet<&ObjectRef>) -> Option<Phrase> {
    cluster.record_of(&workload.pods.first()?.id).filter(|record| record.needs_quorum)?;
    let (ready, n) = (workload.ready(down).len(), workload.pods.len());
    (ready > 0 && 2 * ready <= n).then(|| {
        phrase!(
            "{name} has probably lost its quorum: it has {ready} of {n} pods ready.",
            "{name} 很可能已失去多数派：{n} 个 Pod 中只有 {ready} 个就绪。",
            name = workload.name,
            ready = ready,
            n = n
        )
    })
}

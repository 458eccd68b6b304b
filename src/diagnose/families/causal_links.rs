//! Causal links that several rules share. Each function says why an effect follows from a cause; `None` if it does not.

use crate::catalogue::eviction::{Pressure, pressures};
use crate::catalogue::said::Said;
use crate::diagnose::families::pending::blocking_cordons;
use crate::diagnose::families::termination::share_object;
use crate::diagnose::families::webhook::{any_pod_behind, is_pod_behind, selector_of};
use crate::diagnose::families::{image_pull, log_findings};
use crate::diagnose::prelude::*;
use crate::diagnose::read::scheduler::{Reason, Refusal, RefusalReason, refusal};
use crate::diagnose::texts::families_causal_links as texts;
use crate::model::component::Role;
use crate::model::node::Node;
use crate::model::query::node_fit::{selected, selector, untolerated};
use crate::model::query::pods::{on_lost_node, pods_of};
use crate::model::query::replicas::selects;
use crate::model::query::workload::workload_of;
use crate::model::query::{pdb, storage};

/// The links of a rule about pods that do not run: its own, then those to what depends on such pods.
macro_rules! of_pods {
    ($($own:expr),* $(,)?) => {{
        use crate::diagnose::families;
        &[
            $($own,)*
            Link::new("webhook-backend-down", families::causal_links::backend),
            Link::new("webhook-timeout-slow", families::causal_links::backend),
            Link::new("apiservice-unavailable", families::causal_links::backend),
            Link::new("log-refused-joined", families::service_links::link_called_service),
            Link::new("openshift-operator-degraded", families::causal_links::operand),
            Link::new("pvc-provisioner-absent", families::storage_links::link_provisioner),
            Link::new("pvc-provisioning-failed", families::storage_links::link_provisioner),
            Link::new("pdb-blocks-drain", families::causal_links::guarded).tied(Tie::Namespace),
            Link::new("job-failed", families::causal_links::tries),
            Link::new("cron-runs-pile-up", families::causal_links::tries),
            Link::new("extended-resource-missing", families::causal_links::announces),
            Link::new("csi-node-plugin-missing-on-node", families::storage_links::link_node_plugin),
            Link::new("svc-lb-pending", families::causal_links::gives_addresses),
            Link::new("pod-terminating-stuck", families::causal_links::takes_down),
            Link::new("pods-hang-together", families::causal_links::takes_down),
            Link::new("init-blocking", families::init_wait::link_awaited_pods).tied(Tie::Namespace),
        ]
    }};
}

/// The links of a rule about nodes that are not ready: its own, then those to what depends on the pods there.
macro_rules! of_nodes {
    ($($own:expr),* $(,)?) => {{
        use crate::diagnose::families;
        &[
            $($own,)*
            Link::new("webhook-backend-down", families::causal_links::backend_there),
            Link::new("webhook-timeout-slow", families::causal_links::backend_there),
            Link::new("apiservice-unavailable", families::causal_links::backend_there),
            Link::new("sched-no-event", families::causal_links::no_ready_node),
            Link::new("pods-hang-together", families::hanging_links::lost_with),
        ]
    }};
}

pub(crate) use {of_nodes, of_pods};

/// The pods that a finding is about, as far as the text shows them.
fn pods<'a>(cluster: &'a Cluster, finding: &'a Candidate) -> impl Iterator<Item = &'a Pod> {
    finding.objects().filter_map(|id| cluster.pods.get(id))
}

/// The workload of a pod, even if only events name it.
fn workload(cluster: &Cluster, id: &ObjectRef) -> String {
    cluster.pods.get(id).map_or_else(|| workload_of(&Pod::new(id.clone())), workload_of)
}

/// The rollout waits for the pods of the finding, or for pods that cannot be created.
pub fn rollout(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let deployment = &effect.subject;
    let beside = |id: &ObjectRef| deployment.namespace.is_none() || id.namespace == deployment.namespace;
    let its = |id: &ObjectRef| match id.kind {
        Kind::Deployment => id.name == deployment.name,
        Kind::Pod => workload(input, id) == deployment.name,
        _ => false,
    };
    cause.objects().any(|id| beside(id) && its(id)).then(|| say!(rollout_waiting_pods))
}

/// The pods belong to the Service that does not answer.
pub fn backend(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let service = effect.objects().filter(|it| it.kind == Kind::Service).find(|it| any_pod_behind(input, cause, it))?;
    Some(match selector_of(input, service) {
        Some(_) => say!(pods_behind_service, service = service.name),
        None => say!(judging_name_namespace, service = service.name),
    })
}

/// All pods behind the Service are on failing nodes or fail themselves.
pub fn backend_there(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let service = effect.objects().find(|it| it.kind == Kind::Service)?;
    let there = |pod: &Pod| pod.node.as_ref().is_some_and(|node| about_node(cause, &node.value));
    let behind = || input.pods.values().filter(|pod| is_pod_behind(input, pod, service));
    let one_there = behind().any(there);
    let none_elsewhere = behind().all(|pod| there(pod) || pod.is_ready() != Some(true) || on_lost_node(input, pod));
    (one_there && none_elsewhere).then(|| say!(pods_behind_service_node, service = service.name))
}

/// Whether a finding is about the node of that name.
fn about_node(finding: &Candidate, name: &str) -> bool {
    finding.objects().any(|it| it.kind == Kind::Node && it.name == name)
}

/// The pods belong to the degraded operator, judging by their namespace or by the operator's message.
pub fn operand(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let operator = effect.subject.name.as_str();
    let message = input.others.get(&effect.subject)?.column("status.message").map_or("", |it| it.value.as_str());
    let own = |pod: &Pod| {
        let Some(namespace) = pod.id.namespace.as_deref() else { return false };
        let of = namespace.strip_prefix("openshift-").map(|it| it.strip_suffix("-operator").unwrap_or(it));
        of == Some(operator) || of.is_some() && message.contains(namespace)
    };
    pods(input, cause).any(own).then(|| say!(operator_runs_pods, operator))
}

/// The budget covers these pods, and they are not ready.
pub fn guarded(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let budget = input.others.get(&effect.subject)?;
    // A budget that requires all pods forbids every eviction, even if all are ready.
    if pdb::demands_all(budget) {
        return None;
    }
    let name = budget.id.name.trim_start_matches("pdb-").trim_end_matches("-pdb");
    let counted = |pod: &Pod| {
        let fits = selects(input, &budget.id, pod).unwrap_or_else(|| workload_of(pod) == name);
        fits && pod.id.namespace == budget.id.namespace && pod.is_ready() == Some(false)
    };
    pods(input, cause).any(counted).then(|| say!(budget_covers_pods))
}

/// The pods belong to the Job.
pub fn tries(_: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    share_object(cause, effect).then(|| say!(job_pods))
}

/// The pods wait for a node, and no scheduler runs.
pub fn nobody_schedules(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let own = pods(input, effect).all(|pod| pod.fields.get("schedulerName").is_none_or(|it| it.value == "default-scheduler"));
    let lease = cause.subject.kind == Kind::Lease;
    let of_scheduler = if lease { cause.subject.name == "kube-scheduler" } else { true };
    // One ready replica that holds the lease is enough.
    let none_ready = pods_of(input, Role::Scheduler).all(|pod| pod.is_ready() != Some(true));
    (own && of_scheduler && (lease || none_ready)).then(|| say!(no_scheduler_running))
}

/// Pods were not created, or endpoints not updated, and no controller manager runs.
pub fn nobody_controls(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    // One ready replica that holds the lease is enough.
    let lease = cause.subject.kind == Kind::Lease;
    let none = if lease {
        cause.subject.name == "kube-controller-manager"
    } else {
        pods_of(input, Role::ControllerManager).all(|pod| pod.is_ready() != Some(true))
    };
    // A Service without any pod has no endpoints anyway.
    let left_undone = effect.subject.kind != Kind::Service || !effect.also.is_empty();
    (none && left_undone).then(|| say!(no_controller_manager))
}

/// The lease belongs to the component whose static pod fails or is missing.
pub fn own_lease(_: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    cause.subject.name.starts_with(&effect.subject.name).then(|| say!(renews_lease))
}

/// The pods wait for a node, and no node is ready.
pub fn no_ready_node(input: &Input<'_>, cause: &Candidate, _: &Candidate) -> Option<Wording> {
    let is_node = |id: &ObjectRef| id.kind == Kind::Node && input.nodes.contains_key(&id.name);
    (input.has_no_ready_node() && cause.objects().any(is_node)).then(|| say!(no_node_ready))
}

/// The scheduler's last reason for the pods of a finding.
fn refused_by_nodes<'a>(cluster: &'a Cluster, effect: &'a Candidate) -> Option<Refusal<'a>> {
    pods(cluster, effect).find_map(refusal)
}

/// The cordoned nodes could take the waiting pods.
pub fn cordoned(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    // One finding has all nodes that keep a pod waiting, so the first of them decides.
    let first_node = |pod| blocking_cordons(input, pod).and_then(|is_blocking| input.nodes.values().find(|node| is_blocking(node)));
    let blocks = pods(input, effect).filter_map(first_node).any(|node| cause.is_about(&node.id));
    blocks.then(|| say!(cordoned_node_accepts))
}

/// The taint of a node under pressure keeps the pod away.
pub fn pressure_taint(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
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
pub fn evicts(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    // A table without NODE does not show where a pod was, but then only one node may be under pressure.
    let under_pressure = |node: &&Node| node.conditions.iter().any(|(name, it)| name.ends_with("Pressure") && it.value.status == "True");
    let is_only_one = input.nodes.values().filter(under_pressure).all(|node| about_node(cause, &node.id.name));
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
pub fn disk_of_etcd(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let same = effect.subject.name.strip_prefix("etcd-") == Some(cause.subject.name.as_str());
    // A different reason in the log takes precedence.
    let last = log_findings::worst_line(input, &effect.subject);
    let fits = last.is_none_or(|it| Said::DiskFull.is_in(&it.message));
    (same && fits).then(|| say!(etcd_exits_when))
}

/// The cause covers all DNS pods.
pub fn dns_pods(_: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let own = |id: &ObjectRef| cause.objects().any(|it| it == id);
    effect.objects().all(own).then(|| say!(dns_pods))
}

/// Both are about the same pods.
pub fn same_pods(_: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    share_object(cause, effect).then(|| say!(same_pods))
}

/// The node under memory pressure also kills containers.
pub fn same_node(_: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    (cause.subject == effect.subject).then(|| say!(same_node_low))
}

/// The image does not fit on the disk of that node.
pub fn full_disk(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let here = |pod: &Pod| pod.node.as_ref().is_some_and(|node| about_node(cause, &node.value));
    let full = |pod: &Pod| {
        image_pull::pull_error(input, pod).and_then(|it| image_pull::classify_pull_error(&it.value)) == Some(image_pull::Refusal::Disk)
    };
    pods(input, effect).any(|pod| here(pod) && full(pod)).then(|| say!(node_no_disk))
}

/// No listed API server is ready.
pub fn no_server(input: &Input<'_>, _: &Candidate, _: &Candidate) -> Option<Wording> {
    let none = pods_of(input, Role::ApiServer).all(|pod| pod.is_ready() == Some(false));
    none.then(|| say!(no_api_server))
}

/// The kubelets cannot report, because the API server does not answer.
pub fn nobody_listens(_: &Input<'_>, _: &Candidate, _: &Candidate) -> Option<Wording> {
    Some(say!(kubelets_cannot_report))
}

/// A log shows that etcd has no leader, so heartbeats are not stored.
pub fn nothing_stored(input: &Input<'_>, _: &Candidate, _: &Candidate) -> Option<Wording> {
    let has_no_leader = input.logs_meaning("etcd-no-leader").next().is_some();
    has_no_leader.then(|| say!(etcd_no_leader))
}

/// The failed health check is the etcd check.
pub fn check_of_etcd(input: &Input<'_>, _: &Candidate, _: &Candidate) -> Option<Wording> {
    let etcd = input.checks.iter().any(|it| !it.passed && it.name.starts_with("etcd"));
    etcd.then(|| say!(etcd_check_failing))
}

/// The pods are the device plugin that provides the resource.
pub fn announces(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let refusal = refused_by_nodes(input, effect)?;
    let resource = refusal.of_kind(RefusalReason::Insufficient).filter_map(Reason::resource).find(|it| it.contains('/'))?;
    // `nvidia.com/gpu`: the plugin is named after the vendor or the device.
    let words = storage::driver_name_parts(resource);
    let plugin = |pod: &Pod| pod.id.name.contains("device-plugin") && words.iter().any(|word| pod.id.name.contains(word));
    pods(input, cause).any(plugin).then(|| say!(device_plugin_provides, resource))
}

/// The pods are the network agents of the nodes with the stuck pods.
pub fn takes_down(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let agent = |pod: &Pod| pod.component.as_ref().is_some_and(|it| it.role == Role::Cni);
    let agents = || pods(input, cause).filter(|pod| agent(pod));
    let node = |pod: &Pod| pod.node.as_ref().map(|it| it.value.clone());
    // If the nodes are unknown, every agent must fail.
    let all = input.pods.values().filter(|pod| agent(pod)).all(|pod| pod.is_ready() != Some(true));
    let there = |pod: &Pod| agents().any(|agent| node(agent).zip(node(pod)).map_or(all, |(one, other)| one == other));
    pods(input, effect).all(there).then(|| say!(pod_cannot_deleted))
}

/// The pods assign the addresses of load balancers, and no other such pod is ready.
pub fn gives_addresses(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let gives = |pod: &&Pod| {
        let role = pod.component.as_ref().map(|it| it.role);
        matches!(role, Some(Role::LoadBalancer | Role::CloudControllerManager)) && !pod.id.name.contains("speaker")
    };
    // A controller that has written an event is running.
    let silent = input.events_about(&effect.subject).all(|it| it.kind != "Warning");
    let here = pods(input, cause).any(|pod| gives(&pod));
    let none = input.pods.values().filter(gives).all(|pod| pod.is_ready() != Some(true));
    (silent && here && none).then(|| say!(pods_assign_load))
}

/// kubeadm timed out waiting for the control plane, without any other error.
pub fn kubeadm_waits(input: &Input<'_>, _: &Candidate, _: &Candidate) -> Option<Wording> {
    let other = input.logs().any(log_findings::kubeadm_complains);
    (!other).then(|| say!(kubeadm_waiting_control))
}

/// An etcd member is on the node that fails.
pub fn etcd_member(input: &Input<'_>, cause: &Candidate, _: &Candidate) -> Option<Wording> {
    let member = input.topology.control_plane.iter().any(|it| it.node == cause.subject.name && it.etcd.pod().is_some());
    member.then(|| say!(etcd_member_runs))
}

/// The pods that are not confirmed to have stopped are on one of the nodes.
pub fn ends_there(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let node = &input.pods.get(&effect.subject)?.node.as_ref()?.value;
    let there = cause.objects().any(|it| it.kind == Kind::Node && it.name == *node);
    there.then(|| say!(only_node_kubelet))
}

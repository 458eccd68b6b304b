//! Causal links that several rules share. Each function says why an effect follows from a cause; `None` if it does not.

use crate::base::i18n::Phrase;
use crate::base::kind::Kind;
use crate::catalogue::eviction::{Pressure, pressures};
use crate::catalogue::said::Said;
use crate::diagnose::families::pending::blocking_cordons;
use crate::diagnose::families::termination::share_object;
use crate::diagnose::families::webhook::{any_pod_behind, is_pod_behind, selector_of};
use crate::diagnose::families::{image_pull, log_findings};
use crate::diagnose::finding::Finding;
use crate::diagnose::read::scheduler::{Reason, Refusal, RefusalReason, refusal};
use crate::model::cluster::Cluster;
use crate::model::component::Role;
use crate::model::node::Node;
use crate::model::object_ref::ObjectRef;
use crate::model::pod::Pod;
use crate::model::query::pods::{on_lost_node, pods_of};
use crate::model::query::replicas::selects;
use crate::model::query::workload::workload_of;
use crate::model::query::{pdb, storage};
use crate::phrase;

/// The links of a rule about pods that do not run: its own, then those to what depends on such pods.
macro_rules! of_pods {
    ($($effect:literal because $because:expr),* $(,)?) => {
        &[
            $(crate::diagnose::rule::Link { effect: $effect, because: $because },)*
            crate::diagnose::rule::Link { effect: "webhook-backend-down", because: crate::diagnose::families::causal_links::backend },
            crate::diagnose::rule::Link { effect: "webhook-timeout-slow", because: crate::diagnose::families::causal_links::backend },
            crate::diagnose::rule::Link { effect: "apiservice-unavailable", because: crate::diagnose::families::causal_links::backend },
            crate::diagnose::rule::Link { effect: "log-refused-joined", because: crate::diagnose::families::service_links::link_called_service },
            crate::diagnose::rule::Link { effect: "openshift-operator-degraded", because: crate::diagnose::families::causal_links::operand },
            crate::diagnose::rule::Link { effect: "pvc-provisioner-absent", because: crate::diagnose::families::storage_links::link_provisioner },
            crate::diagnose::rule::Link { effect: "pvc-provisioning-failed", because: crate::diagnose::families::storage_links::link_provisioner },
            crate::diagnose::rule::Link { effect: "pdb-blocks-drain", because: crate::diagnose::families::causal_links::guarded },
            crate::diagnose::rule::Link { effect: "job-failed", because: crate::diagnose::families::causal_links::tries },
            crate::diagnose::rule::Link { effect: "cron-runs-pile-up", because: crate::diagnose::families::causal_links::tries },
            crate::diagnose::rule::Link { effect: "extended-resource-missing", because: crate::diagnose::families::causal_links::announces },
            crate::diagnose::rule::Link { effect: "csi-node-plugin-missing-on-node", because: crate::diagnose::families::storage_links::link_node_plugin },
            crate::diagnose::rule::Link { effect: "svc-lb-pending", because: crate::diagnose::families::causal_links::gives_addresses },
            crate::diagnose::rule::Link { effect: "pod-terminating-stuck", because: crate::diagnose::families::causal_links::takes_down },
            crate::diagnose::rule::Link { effect: "pods-hang-together", because: crate::diagnose::families::causal_links::takes_down },
            crate::diagnose::rule::Link { effect: "init-blocking", because: crate::diagnose::families::init_wait::link_awaited_pods },
        ]
    };
}

/// The links of a rule about nodes that are not ready: its own, then those to what depends on the pods there.
macro_rules! of_nodes {
    ($($effect:literal because $because:expr),* $(,)?) => {
        &[
            $(crate::diagnose::rule::Link { effect: $effect, because: $because },)*
            crate::diagnose::rule::Link { effect: "webhook-backend-down", because: crate::diagnose::families::causal_links::backend_there },
            crate::diagnose::rule::Link { effect: "webhook-timeout-slow", because: crate::diagnose::families::causal_links::backend_there },
            crate::diagnose::rule::Link { effect: "apiservice-unavailable", because: crate::diagnose::families::causal_links::backend_there },
            crate::diagnose::rule::Link { effect: "sched-no-event", because: crate::diagnose::families::causal_links::no_ready_node },
            crate::diagnose::rule::Link { effect: "pods-hang-together", because: crate::diagnose::hanging::lost_with },
        ]
    };
}

pub(crate) use {of_nodes, of_pods};

/// The pods that a finding is about, as far as the text shows them.
fn pods<'a>(cluster: &'a Cluster, finding: &'a Finding) -> impl Iterator<Item = &'a Pod> {
    finding.objects().filter_map(|id| cluster.pods.get(id))
}

/// The workload of a pod, even if only events name it.
fn workload(cluster: &Cluster, id: &ObjectRef) -> String {
    cluster.pods.get(id).map_or_else(|| workload_of(&Pod::new(id.clone())), workload_of)
}

/// The rollout waits for the pods of the finding, or for pods that cannot be created.
pub fn rollout(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let deployment = &effect.subject;
    let beside = |id: &ObjectRef| deployment.namespace.is_none() || id.namespace == deployment.namespace;
    let its = |id: &ObjectRef| match id.kind {
        Kind::Deployment => id.name == deployment.name,
        Kind::Pod => workload(cluster, id) == deployment.name,
        _ => false,
    };
    cause.objects().any(|id| beside(id) && its(id)).then(|| phrase!("the rollout is waiting for these pods", "发布在等待这些 Pod 就绪"))
}

/// The pods belong to the Service that does not answer.
pub fn backend(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let service = effect.objects().filter(|it| it.kind == Kind::Service).find(|it| any_pod_behind(cluster, cause, it))?;
    Some(match selector_of(cluster, service) {
        Some(_) => phrase!("these are the pods behind Service {service}", "这些 Pod 就是 Service {service} 的后端", service = service.name),
        None => phrase!(
            "judging by name and namespace, these are the pods behind Service {service}",
            "从名称和命名空间看，这些 Pod 就是 Service {service} 的后端",
            service = service.name
        ),
    })
}

/// All pods behind the Service are on failing nodes or fail themselves.
pub fn backend_there(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let service = effect.objects().find(|it| it.kind == Kind::Service)?;
    let there = |pod: &Pod| pod.node.as_ref().is_some_and(|node| about_node(cause, &node.value));
    let behind = || cluster.pods.values().filter(|pod| is_pod_behind(cluster, pod, service));
    let one_there = behind().any(there);
    let none_elsewhere = behind().all(|pod| there(pod) || pod.is_ready() != Some(true) || on_lost_node(cluster, pod));
    (one_there && none_elsewhere).then(|| {
        phrase!("the pods behind Service {service} are on that node", "Service {service} 的后端 Pod 在该节点上", service = service.name)
    })
}

/// Whether a finding is about the node of that name.
fn about_node(finding: &Finding, name: &str) -> bool {
    finding.objects().any(|it| it.kind == Kind::Node && it.name == name)
}

/// The pods belong to the degraded operator, judging by their namespace or by the operator's message.
pub fn operand(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let operator = effect.subject.name.as_str();
    let message = cluster.others.get(&effect.subject)?.fields.get("MESSAGE").map_or("", |it| it.value.as_str());
    let own = |pod: &Pod| {
        let Some(namespace) = pod.id.namespace.as_deref() else { return false };
        let of = namespace.strip_prefix("openshift-").map(|it| it.strip_suffix("-operator").unwrap_or(it));
        of == Some(operator) || of.is_some() && message.contains(namespace)
    };
    pods(cluster, cause)
        .any(own)
        .then(|| phrase!("the operator {operator} runs these pods", "这些 Pod 由 operator {operator} 管理", operator = operator))
}

/// The budget covers these pods, and they are not ready.
pub fn guarded(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let budget = cluster.others.get(&effect.subject)?;
    // A budget that requires all pods forbids every eviction, even if all are ready.
    if pdb::demands_all(budget) {
        return None;
    }
    let name = budget.id.name.trim_start_matches("pdb-").trim_end_matches("-pdb");
    let counted = |pod: &Pod| {
        let fits = selects(cluster, &budget.id, pod).unwrap_or_else(|| workload_of(pod) == name);
        fits && pod.id.namespace == budget.id.namespace && pod.is_ready() == Some(false)
    };
    pods(cluster, cause)
        .any(counted)
        .then(|| phrase!("the budget covers these pods, and they are not ready", "它保护的正是这些 Pod，而它们未就绪"))
}

/// The pods belong to the Job.
pub fn tries(_: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    share_object(cause, effect).then(|| phrase!("these are the Job's pods", "这些是该 Job 的 Pod"))
}

/// The pods wait for a node, and no scheduler runs.
pub fn nobody_schedules(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let own = pods(cluster, effect).all(|pod| pod.fields.get("schedulerName").is_none_or(|it| it.value == "default-scheduler"));
    let lease = cause.subject.kind == Kind::Lease;
    let of_scheduler = if lease { cause.subject.name == "kube-scheduler" } else { true };
    // One ready replica that holds the lease is enough.
    let none_ready = pods_of(cluster, Role::Scheduler).all(|pod| pod.is_ready() != Some(true));
    (own && of_scheduler && (lease || none_ready))
        .then(|| phrase!("no scheduler is running, so new pods are not scheduled", "没有调度器在运行，新 Pod 无法分配节点"))
}

/// Pods were not created, or endpoints not updated, and no controller manager runs.
pub fn nobody_controls(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    // One ready replica that holds the lease is enough.
    let lease = cause.subject.kind == Kind::Lease;
    let none = if lease {
        cause.subject.name == "kube-controller-manager"
    } else {
        pods_of(cluster, Role::ControllerManager).all(|pod| pod.is_ready() != Some(true))
    };
    // A Service without any pod has no endpoints anyway.
    let left_undone = effect.subject.kind != Kind::Service || !effect.also.is_empty();
    (none && left_undone).then(|| {
        phrase!(
            "no controller manager is running, so pods are not created and endpoints are not updated",
            "没有控制器管理器在运行，无法创建 Pod，也无法更新端点"
        )
    })
}

/// The pods wait for a node, and no node is ready.
pub fn no_ready_node(cluster: &Cluster, cause: &Finding, _: &Finding) -> Option<Phrase> {
    let none = !cluster.nodes.is_empty() && cluster.nodes.values().all(|node| node.is_ready() == Some(false));
    let here = cluster.nodes.keys().any(|name| about_node(cause, name));
    (none && here).then(|| phrase!("no node is Ready to accept new pods", "没有 Ready 的节点可以接受新 Pod"))
}

/// The scheduler's last reason for the pods of a finding.
fn refused_by_nodes<'a>(cluster: &'a Cluster, effect: &'a Finding) -> Option<Refusal<'a>> {
    pods(cluster, effect).find_map(refusal)
}

/// The cordoned nodes could take the waiting pods.
pub fn cordoned(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let blocks = pods(cluster, effect).flat_map(|pod| blocking_cordons(cluster, pod)).any(|node| about_node(cause, &node.id.name));
    blocks.then(|| phrase!("a cordoned node accepts no new pods", "已标记为不可调度（cordon）的节点不接受新 Pod"))
}

/// The taint of a node under pressure keeps the pod away.
pub fn pressure_taint(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let refusal = refused_by_nodes(cluster, effect)?;
    // `node-disk-pressure` brings `node.kubernetes.io/disk-pressure`.
    let kind = cause.rule.strip_prefix("node-")?;
    let named = |it: &str| it.strip_prefix("node.kubernetes.io/") == Some(kind);
    let shown = refusal.of_kind(RefusalReason::Taint).filter_map(Reason::taint).any(named);
    shown.then(|| phrase!("a node under pressure is tainted and accepts no new pods", "处于压力状态的节点带有污点，不接受新 Pod"))
}

/// The kubelet of that node evicted the pods because of the pressure.
pub fn evicts(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    // A table without NODE does not show where a pod was, but then only one node may be under pressure.
    let under_pressure = |node: &&Node| node.conditions.iter().any(|(name, it)| name.ends_with("Pressure") && it.value.status == "True");
    let is_only_one = cluster.nodes.values().filter(under_pressure).all(|node| about_node(cause, &node.id.name));
    let here = |pod: &Pod| pod.node.as_ref().map_or(is_only_one, |node| about_node(cause, &node.value));
    let pressure = match cause.rule.as_str() {
        "node-disk-pressure" => Pressure::Disk,
        "node-memory-pressure" => Pressure::Memory,
        _ => Pressure::Pids,
    };
    let fits_pressure = |pod: &Pod| {
        let message = pod.fields.get("message").map(|it| it.value.as_str());
        let messages = message.into_iter().chain(pod.events.iter().filter(|it| it.reason == "Evicted").map(|it| it.message.as_str()));
        let silent = message.is_none() && pod.events.iter().all(|it| it.reason != "Evicted");
        silent || messages.flat_map(pressures).any(|it| it == pressure)
    };
    pods(cluster, effect)
        .any(|pod| here(pod) && fits_pressure(pod))
        .then(|| phrase!("the kubelet evicts pods to relieve the pressure", "该节点的 kubelet 为缓解压力而驱逐 Pod"))
}

/// etcd on that node cannot write to a full disk.
pub fn disk_of_etcd(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let same = effect.subject.name.strip_prefix("etcd-") == Some(cause.subject.name.as_str());
    // A different reason in the log takes precedence.
    let last = log_findings::worst_line(cluster, &effect.subject);
    let fits = last.is_none_or(|it| Said::DiskFull.is_in(&it.message));
    (same && fits)
        .then(|| phrase!("etcd exits when it cannot write, and its node's disk is full", "etcd 无法写入时会退出，而其所在节点的磁盘已满"))
}

/// The cause covers all DNS pods.
pub fn dns_pods(_: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let own = |id: &ObjectRef| cause.objects().any(|it| it == id);
    effect.objects().all(own).then(|| phrase!("these are the DNS pods", "这些是集群 DNS 的 Pod"))
}

/// Both are about the same pods.
pub fn same_pods(_: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    share_object(cause, effect).then(|| phrase!("these are the same pods", "它们是同一批 Pod"))
}

/// The node under memory pressure also kills containers.
pub fn same_node(_: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    (cause.subject == effect.subject).then(|| phrase!("the same node is low on memory", "是同一个内存不足的节点"))
}

/// The image does not fit on the disk of that node.
pub fn full_disk(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let here = |pod: &Pod| pod.node.as_ref().is_some_and(|node| about_node(cause, &node.value));
    let full = |pod: &Pod| {
        image_pull::pull_error(pod).and_then(|it| image_pull::classify_pull_error(&it.value)) == Some(image_pull::Refusal::Disk)
    };
    pods(cluster, effect)
        .any(|pod| here(pod) && full(pod))
        .then(|| phrase!("that node has no disk space for the image", "该节点的磁盘放不下这个镜像"))
}

/// No listed API server is ready.
pub fn no_server(cluster: &Cluster, _: &Finding, _: &Finding) -> Option<Phrase> {
    let none = pods_of(cluster, Role::ApiServer).all(|pod| pod.is_ready() == Some(false));
    none.then(|| phrase!("no API server is ready", "没有就绪的 API 服务器"))
}

/// The kubelets cannot report, because the API server does not answer.
pub fn nobody_listens(_: &Cluster, _: &Finding, _: &Finding) -> Option<Phrase> {
    Some(phrase!("kubelets cannot report status while the API server is unreachable", "API 服务器无法访问时，kubelet 无法上报状态"))
}

/// A log shows that etcd has no leader, so heartbeats are not stored.
pub fn nothing_stored(cluster: &Cluster, _: &Finding, _: &Finding) -> Option<Phrase> {
    let has_no_leader = !log_findings::current_facts(cluster, "etcd-no-leader").is_empty();
    has_no_leader.then(|| phrase!("etcd has no leader, so node status updates cannot be stored", "etcd 没有领导者，无法保存节点状态的更新"))
}

/// The failed health check is the etcd check.
pub fn check_of_etcd(cluster: &Cluster, _: &Finding, _: &Finding) -> Option<Phrase> {
    let etcd = cluster.checks.iter().any(|it| !it.passed && it.name.starts_with("etcd"));
    etcd.then(|| phrase!("the etcd check is failing", "失败的正是 etcd 这一项检查"))
}

/// The pods are the device plugin that provides the resource.
pub fn announces(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let refusal = refused_by_nodes(cluster, effect)?;
    let resource = refusal.of_kind(RefusalReason::Insufficient).filter_map(Reason::resource).find(|it| it.contains('/'))?;
    // `nvidia.com/gpu`: the plugin is named after the vendor or the device.
    let words = storage::driver_name_parts(resource);
    let plugin = |pod: &Pod| pod.id.name.contains("device-plugin") && words.iter().any(|word| pod.id.name.contains(word));
    pods(cluster, cause)
        .any(plugin)
        .then(|| phrase!("this device plugin provides {resource}", "{resource} 由这个设备插件提供", resource = resource))
}

/// The pods are the network agents of the nodes with the stuck pods.
pub fn takes_down(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let agent = |pod: &Pod| pod.component.as_ref().is_some_and(|it| it.role == Role::Cni);
    let agents = || pods(cluster, cause).filter(|pod| agent(pod));
    let node = |pod: &Pod| pod.node.as_ref().map(|it| it.value.clone());
    // If the nodes are unknown, every agent must fail.
    let all = cluster.pods.values().filter(|pod| agent(pod)).all(|pod| pod.is_ready() != Some(true));
    let there = |pod: &Pod| agents().any(|agent| node(agent).zip(node(pod)).map_or(all, |(one, other)| one == other));
    pods(cluster, effect).all(there).then(|| {
        phrase!(
            "a pod cannot be deleted until its network is torn down, and the network agent is failing",
            "移除 Pod 的网络之后才能删除 Pod，而负责移除的网络代理出现故障"
        )
    })
}

/// The pods assign the addresses of load balancers, and no other such pod is ready.
pub fn gives_addresses(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let gives = |pod: &&Pod| {
        let role = pod.component.as_ref().map(|it| it.role);
        matches!(role, Some(Role::LoadBalancer | Role::CloudControllerManager)) && !pod.id.name.contains("speaker")
    };
    // A controller that has written an event is running.
    let silent = cluster.events_about(&effect.subject).all(|it| it.kind != "Warning");
    let here = pods(cluster, cause).any(|pod| gives(&pod));
    let none = cluster.pods.values().filter(gives).all(|pod| pod.is_ready() != Some(true));
    (silent && here && none).then(|| phrase!("these pods assign load balancer addresses", "负载均衡器地址由这些 Pod 分配"))
}

/// kubeadm timed out waiting for the control plane, without any other error.
pub fn kubeadm_waits(cluster: &Cluster, _: &Finding, _: &Finding) -> Option<Phrase> {
    let other = cluster.logs.iter().any(log_findings::kubeadm_complains);
    (!other).then(|| {
        phrase!(
            "kubeadm is waiting for the control plane, which cannot start because of this",
            "kubeadm 在等待控制平面，而控制平面因此无法启动"
        )
    })
}

/// An etcd member is on the node that fails.
pub fn etcd_member(cluster: &Cluster, cause: &Finding, _: &Finding) -> Option<Phrase> {
    let member = cluster.topology.control_plane.iter().any(|it| it.node == cause.subject.name && it.etcd.pod().is_some());
    member.then(|| phrase!("an etcd member runs on that node", "该节点上有一个 etcd 成员"))
}

/// The pods that are not confirmed to have stopped are on one of the nodes.
pub fn ends_there(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let node = &cluster.pods.get(&effect.subject)?.node.as_ref()?.value;
    let there = cause.objects().any(|it| it.kind == Kind::Node && it.name == *node);
    there.then(|| phrase!("only that node's kubelet can confirm that the pods have stopped", "只有该节点的 kubelet 能确认它们已停止"))
}

//! The endpoint through which kubectl and the kubelets reach the API servers: a node's own address, or a load balancer.

use std::collections::BTreeSet;

use porthole_base::i18n::{Phrase, thousands};
use porthole_base::phrase;
use porthole_diagnose::command::command;
use porthole_model::object_ref::ObjectRef;
use porthole_model::query::pods::list_names;

use crate::whatif::evictions::EvictionLimit;
use crate::whatif::situation::Situation;
use crate::whatif::timing::EVICTION_INTERVAL;
use crate::whatif::{Course, Fate, Moment, sources};
use crate::words::span_of;

/// Whether the node controller evicts the pods of the nodes that can no longer report.
fn evicts(s: &Situation<'_>) -> bool {
    let silent: BTreeSet<&str> = s.control.stranded.iter().chain(&s.off).chain(&s.cut).copied().collect();
    !s.control.stranded.is_empty()
        && !matches!(s.known.zones.eviction_limit(s.known.cluster, &silent), EvictionLimit::All | EvictionLimit::Zone { .. })
}

/// The outcome of losing the endpoint.
pub(crate) fn outcome(s: &Situation<'_>) -> Phrase {
    if evicts(s) {
        phrase!(
            "After about {long}, the pods on every node that uses the API endpoint are evicted; they all stop when the endpoint returns. kubectl cannot reach the cluster.",
            "约 {long}后，所有使用该 API 地址的节点上的 Pod 都会被驱逐；地址恢复时它们会同时停止。kubectl 无法访问集群。",
            long = span_of(i64::from(s.known.times.deleted(s.known.times.toleration, false).1))
        )
    } else if s.control.stranded.is_empty() {
        phrase!("kubectl cannot reach the cluster. Running pods keep running.", "kubectl 无法访问集群。已在运行的 Pod 继续运行。")
    } else {
        phrase!(
            "kubectl and the kubelets cannot reach the API. Running pods keep running, but nodes become NotReady and no new pods start on them.",
            "kubectl 和 kubelet 无法访问 API。已在运行的 Pod 继续运行，但节点会变为 NotReady，也不会启动新的 Pod。"
        )
    }
}

/// Adds the effects of losing the endpoint, or notes that it still works.
pub(crate) fn describe(s: &Situation<'_>, course: &mut Course) {
    let cluster = s.known.cluster;
    if !s.control.no_address {
        let hit = !s.control.servers.1.is_empty() && s.control.servers.1.len() < s.control.servers.0.len();
        if hit && cluster.endpoints.is_empty() {
            let ask = command!("kubectl cluster-info").step(phrase!("the API endpoint that kubectl uses", "kubectl 使用的地址"));
            course.assume(
                phrase!(
                    "kubectl and the kubelets can reach the remaining API servers. The paste does not show their endpoint.",
                    "kubectl 和 kubelet 能访问其余的 API Server：文本中没有它们使用的地址。"
                ),
                Some(ask),
            );
        } else if hit {
            course.works.push(phrase!(
                "kubectl can reach the remaining API servers: its endpoint is not on a failed node.",
                "kubectl 能访问其余的 API Server：它使用的地址不属于失效的那个。"
            ));
        }
        return;
    }
    let host = cluster.endpoints.first().map_or("…", |it| it.value.host.as_str());
    let other = s.control.servers.1.iter().filter_map(|it| cluster.nodes.get(*it)?.internal_ip.as_ref()).find(|ip| ip.value != host);
    let step = other.map(|ip| {
        let command = command!("kubectl --server=https://{ip}:6443 get nodes", ip = ip.value);
        command.step(phrase!("connects to an API server directly", "直接访问某个 API Server"))
    });
    course.moments.push(
        Moment::new(
            (0, 0),
            if s.control.servers.1.is_empty() {
                phrase!("kubectl cannot reach {host}.", "kubectl 从 {host} 得不到响应。", host = host)
            } else {
                phrase!(
                    "kubectl cannot reach {host}. API servers are still running on {nodes}.",
                    "kubectl 从 {host} 得不到响应。这些 API Server 仍在工作：{nodes}。",
                    host = host,
                    nodes = list_names(s.control.servers.1.iter().copied())
                )
            },
            phrase!("A client with a single endpoint cannot fail over.", "客户端只配置了一个地址，就没有别的途径。"),
            sources::ADDRESS,
        )
        .act(phrase!("Restore the endpoint, or connect to an API server directly.", "恢复该地址，或直接访问某个 API Server。"))
        .run(step),
    );
    let stranded = &s.control.stranded;
    let Some(first) = stranded.iter().next() else { return };
    course.assume(
        phrase!("The kubelets use the same endpoint, which is the kubeadm default.", "kubelet 也向同一地址上报，这是 kubeadm 的默认设置。"),
        Some(
            command!("grep server: /etc/kubernetes/kubelet.conf")
                .step_on(first, phrase!("the API endpoint that the kubelet uses", "该 kubelet 使用的地址")),
        ),
    );
    let nodes: Vec<ObjectRef> = stranded.iter().map(|it| ObjectRef::node(*it)).collect();
    let times = &s.known.times;
    let count = |n: usize| thousands(n as u64);
    course.moments.push(
        Moment::new(
            times.unknown(false),
            phrase!(
                "NotReady: {n} of {all} nodes, although their pods keep running.",
                "{all} 个节点中有 {n} 个被标记为 NotReady，尽管节点和 Pod 都在正常运行。",
                n = count(stranded.len()),
                all = count(s.known.nodes.len())
            ),
            phrase!(
                "The kubelets cannot report their status. After {grace} s without a heartbeat, a node's status becomes Unknown.",
                "它们的 kubelet 无法上报。静默 {grace} 秒后，节点状态即为 Unknown。",
                grace = times.grace
            ),
            sources::NODES,
        )
        .touch(&nodes, Fate::CutOff),
    );
    if !evicts(s) {
        course.works.push(phrase!(
            "No pods are evicted: with this many unreachable nodes, the node controller assumes a network problem.",
            "不会迁移任何 Pod：静默的节点过多时，控制器认为问题在网络，而不在节点。"
        ));
        return;
    }
    let (from, to) = times.deleted(times.toleration, false);
    let later = u32::try_from(stranded.len().saturating_sub(1)).unwrap_or_default().saturating_mul(EVICTION_INTERVAL);
    course.moments.push(
        Moment::new(
            (from, to.saturating_add(later)),
            phrase!(
                "The pods on these nodes are evicted, but keep running because their kubelets are disconnected. They all stop when the endpoint returns.",
                "这些节点上的 Pod 被删除，但 kubelet 得不到消息，容器继续运行。地址一旦恢复，它们会同时停止。"
            ),
            phrase!(
                "By default, a pod on an unreachable node is evicted after {n} s.",
                "默认情况下，Pod 在不可达的节点上保留 {n} 秒。",
                n = times.toleration
            ),
            sources::TAINTS,
        )
        .act(phrase!("Restore the endpoint before the evictions start.", "在此之前恢复该地址。")),
    );
}

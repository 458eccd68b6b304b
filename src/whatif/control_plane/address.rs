//! The address by which kubectl and the kubelets reach the API servers: that of one node, or something before all of them.

use crate::diagnose::command::command;
use crate::diagnose::queries::list_names;
use crate::i18n::thousands;
use crate::model::cluster::Cluster;
use crate::model::object_ref::ObjectRef;
use crate::order::Set;
use crate::phrase;
use crate::whatif::evictions::Brake;
use crate::whatif::situation::{Known, Situation};
use crate::whatif::timing::PACE;
use crate::whatif::{Course, Fate, Moment, sources};

/// The node that has kubectl's address, if it is that of a node.
pub fn node(cluster: &Cluster) -> Option<&str> {
    let host = cluster.endpoints.first()?.value.host.as_str();
    let has = |node: &&crate::model::node::Node| node.id.name == host || node.internal_ip.as_ref().is_some_and(|ip| ip.value == host);
    cluster.nodes.values().find(has).map(|node| node.id.name.as_str())
}

/// The nodes whose kubelets use the same address. k3s and RKE2 give every node a load balancer of its own; from 1.33 on, kubeadm has the
/// kubelet of a control-plane node use the API server beside it. Source: docs.k3s.io/architecture, kubernetes/enhancements#4471.
pub fn deaf<'a>(known: &'a Known<'a>, gone: &dyn Fn(&str) -> bool) -> Set<&'a str> {
    if known.cluster.distribution.as_ref().is_some_and(|it| matches!(it.value.as_str(), "k3s" | "rke2")) {
        return Set::default();
    }
    let beside =
        |name: &str| known.times.minor.is_some_and(|it| it >= 33) && known.cluster.topology.control_plane.iter().any(|it| it.node == name);
    known.nodes.iter().copied().filter(|name| !gone(name) && !beside(name)).collect()
}

/// The API servers work, but their address leads nowhere.
pub fn tell(s: &Situation<'_>, course: &mut Course) {
    let cluster = s.known.cluster;
    if !s.control.no_address {
        let hit = !s.control.servers.1.is_empty() && s.control.servers.1.len() < s.control.servers.0.len();
        if hit && cluster.endpoints.is_empty() {
            let ask = command!("kubectl cluster-info").step(phrase!("the address that kubectl uses", "kubectl 使用的地址"));
            course.assume(
                phrase!(
                    "kubectl and the kubelets reach the other API servers: their address is not in the text.",
                    "kubectl 和 kubelet 能访问其余的 API 服务器：文本中没有它们使用的地址。"
                ),
                Some(ask),
            );
        } else if hit {
            course.works.push(phrase!(
                "kubectl reaches the other API servers: its address is not that of a lost one.",
                "kubectl 能访问其余的 API 服务器：它使用的地址不属于失效的那个。"
            ));
        }
        return;
    }
    let host = cluster.endpoints.first().map_or("…", |it| it.value.host.as_str());
    let other = s.control.servers.1.iter().filter_map(|it| cluster.nodes.get(*it)?.internal_ip.as_ref()).find(|ip| ip.value != host);
    let step = other.map(|ip| {
        let command = command!("kubectl --server=https://{ip}:6443 get nodes", ip = ip.value);
        command.step(phrase!("reaches an API server directly", "直接访问某个 API 服务器"))
    });
    course.moments.push(
        Moment::new(
            (0, 0),
            if s.control.servers.1.is_empty() {
                phrase!("kubectl gets no answer from {host}.", "kubectl 从 {host} 得不到响应。", host = host)
            } else {
                phrase!(
                    "kubectl gets no answer from {host}. These API servers work on: {nodes}.",
                    "kubectl 从 {host} 得不到响应。这些 API 服务器仍在工作：{nodes}。",
                    host = host,
                    nodes = list_names(s.control.servers.1.iter().copied())
                )
            },
            phrase!("Whoever is set up with one address knows no other way.", "客户端只配置了一个地址，就没有别的途径。"),
            sources::ADDRESS,
        )
        .act(phrase!("Restore the address, or ask an API server directly.", "恢复该地址，或直接访问某个 API 服务器。"))
        .run(step),
    );
    let deaf = &s.control.deaf;
    let Some(first) = deaf.iter().next() else { return };
    course.assume(
        phrase!("The kubelets report to the same address, as kubeadm sets them up.", "kubelet 也向同一地址上报，这是 kubeadm 的默认设置。"),
        Some(
            command!("grep server: /etc/kubernetes/kubelet.conf")
                .step_on(first, phrase!("the address that its kubelet uses", "该 kubelet 使用的地址")),
        ),
    );
    let nodes: Vec<ObjectRef> = deaf.iter().map(|it| ObjectRef::node(*it)).collect();
    let times = &s.known.times;
    let count = |n: usize| thousands(n as u64);
    course.moments.push(
        Moment::new(
            times.unknown(false),
            phrase!(
                "{n} of {all} nodes are called NotReady, although they and their pods run on.",
                "{all} 个节点中有 {n} 个被标记为 NotReady，尽管节点和 Pod 都在正常运行。",
                n = count(deaf.len()),
                all = count(s.known.nodes.len())
            ),
            phrase!(
                "Their kubelets cannot report. After {grace} s of silence a node is Unknown.",
                "它们的 kubelet 无法上报。静默 {grace} 秒后，节点状态即为 Unknown。",
                grace = times.grace
            ),
            sources::NODES,
        )
        .touch(&nodes, Fate::CutOff),
    );
    let silent: Set<&str> = deaf.iter().chain(&s.off).chain(&s.cut).copied().collect();
    if matches!(s.known.zones.brake(cluster, &silent), Brake::All | Brake::Zone { .. }) {
        course.works.push(phrase!(
            "No pod is moved: with so many silent nodes the controller suspects the network, not the nodes.",
            "不会迁移任何 Pod：静默的节点过多时，控制器认为问题在网络，而不在节点。"
        ));
        return;
    }
    let (from, to) = times.deleted(times.toleration, false);
    let later = u32::try_from(deaf.len().saturating_sub(1)).unwrap_or_default().saturating_mul(PACE);
    course.moments.push(
        Moment::new(
            (from, to.saturating_add(later)),
            phrase!(
                "The pods of these nodes are deleted, but their kubelets do not hear of it, and the containers run on. Once the address is back, \
                all of them stop together.",
                "这些节点上的 Pod 被删除，但 kubelet 得不到消息，容器继续运行。地址一旦恢复，它们会同时停止。"
            ),
            phrase!(
                "A pod stays on an unreachable node for {n} s by default.",
                "默认情况下，Pod 在不可达的节点上保留 {n} 秒。",
                n = times.toleration
            ),
            sources::TAINTS,
        )
        .act(phrase!("Restore the address before that.", "在此之前恢复该地址。")),
    );
}

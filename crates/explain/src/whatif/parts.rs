//! Describes the failure of cluster DNS, or of the network agent on a node.

use porthole_base::phrase;
use porthole_diagnose::command::command;
use porthole_model::component::Role;
use porthole_model::object_ref::ObjectRef;

use crate::whatif::failure::What;
use crate::whatif::situation::Situation;
use crate::whatif::{Course, Fate, Moment, sources};

/// Adds the moments for any DNS and network agent failures.
pub(super) fn describe(s: &Situation<'_>, course: &mut Course) {
    if s.failures.iter().any(|it| it.what == What::Dns) {
        dns(s, course);
    }
    for failure in s.failures.iter().filter(|it| it.what == What::Network) {
        network(s, &failure.of, course);
    }
    if course.outcome.en.is_empty() {
        course.outcome = phrase!("Running pods keep running.", "已在运行的 Pod 继续运行。");
    }
}

fn dns(s: &Situation<'_>, course: &mut Course) {
    let cluster = s.known.cluster;
    let pods: Vec<&ObjectRef> = cluster.pods_of(Role::Dns).map(|it| &it.id).collect();
    course.moments.push(
        Moment::new(
            (0, 0),
            phrase!("Pods cannot resolve Service names or external hostnames.", "Pod 无法再解析名称，无论是 Service 还是外部主机。"),
            phrase!("By default, cluster DNS is a pod's only nameserver.", "默认情况下，集群 DNS 是 Pod 唯一的域名服务器。"),
            sources::DNS,
        )
        .touch(pods, Fate::Stopped),
    );
    course.moments.push(Moment::new(
        (0, 10),
        phrase!("New connections by hostname fail.", "按名称建立的新连接失败。"),
        phrase!(
            "Once the DNS Service has no endpoints, kube-proxy rejects queries and lookups fail immediately. If packets are dropped instead, lookups time out after two attempts of 5 s.",
            "DNS Service 没有端点后，kube-proxy 会拒绝查询，解析立即失败。如果数据包被丢弃，则尝试两次、每次 5 秒后超时。"
        ),
        "https://man7.org/linux/man-pages/man5/resolv.conf.5.html",
    ));
    course.works.push(phrase!("Existing connections, and new connections by IP address.", "按地址建立的连接，以及已有的连接。"));
    course.works.push(phrase!(
        "The control plane and the kubelets, which use their node's nameservers.",
        "控制平面和 kubelet：它们使用所在节点的域名服务器。"
    ));
}

fn network(s: &Situation<'_>, node: &str, course: &mut Course) {
    let agents = s.known.cluster.pods_of(Role::Cni).filter(|pod| pod.node.as_ref().is_some_and(|it| it.value == node));
    let agents: Vec<&ObjectRef> = agents.map(|it| &it.id).collect();
    course.moments.push(
        Moment::new(
            (0, 0),
            phrase!(
                "New pods on {node} have no working network and usually stay in ContainerCreating.",
                "{node} 上的新 Pod 没有可用的网络，多数会停在 ContainerCreating。",
                node = node
            ),
            phrase!(
                "The agent configures the node's addresses, routes and policies. Existing configuration stays in the kernel.",
                "代理负责设置所在节点的地址、路由和策略。已设置的内容保留在内核中。"
            ),
            sources::NETWORK,
        )
        .touch(agents.iter().copied(), Fate::Stopped),
    );
    course.works.push(phrase!("Running pods on {node} keep their IP addresses.", "{node} 上已运行的 Pod 保留各自的地址。", node = node));
    if agents.is_empty() {
        let ask = command!("kubectl get pods -A -o wide").step(phrase!("the agent on each node", "每个节点上的代理"));
        course.assume(
            phrase!("The node runs a network agent, although the paste shows none.", "那里有 Pod 网络的代理：文本中没有显示。"),
            Some(ask),
        );
    }
}

//! What happens without the cluster's DNS, or without the agent of the pod network on a node.

use crate::diagnose::command::command;
use crate::model::component::Role;
use crate::model::object_ref::ObjectRef;
use crate::phrase;
use crate::whatif::failure::What;
use crate::whatif::situation::Situation;
use crate::whatif::{Course, Fate, Moment, sources};

/// Both, where they fail.
pub(super) fn tell(s: &Situation<'_>, course: &mut Course) {
    if s.failures.iter().any(|it| it.what == What::Dns) {
        dns(s, course);
    }
    for failure in s.failures.iter().filter(|it| it.what == What::Network) {
        network(s, &failure.of, course);
    }
    if course.outcome.en.is_empty() {
        course.outcome = phrase!("Whatever runs goes on.", "已在运行的一切照常。");
    }
}

fn dns(s: &Situation<'_>, course: &mut Course) {
    let cluster = s.known.cluster;
    let pods: Vec<&ObjectRef> = cluster.pods_of(Role::Dns).map(|it| &it.id).collect();
    course.moments.push(
        Moment::new(
            (0, 0),
            phrase!(
                "Pods can no longer look up names, neither of Services nor of hosts outside.",
                "Pod 无法再解析名称，无论是 Service 还是外部主机。"
            ),
            phrase!(
                "The kubelet writes the address of the cluster's DNS into every pod as its only name server.",
                "kubelet 把集群 DNS 的地址写入每个 Pod，作为唯一的域名服务器。"
            ),
            sources::DNS,
        )
        .touch(pods, Fate::Stopped),
    );
    course.moments.push(Moment::new(
        (5, 10),
        phrase!("Programs that open new connections by name begin to fail.", "按名称建立新连接的程序开始报错。"),
        phrase!(
            "A look-up is given up after 5 s, and tried twice, unless the image sets something else.",
            "一次查询 5 秒后超时，共尝试两次，除非镜像另有设置。"
        ),
        "https://man7.org/linux/man-pages/man5/resolv.conf.5.html",
    ));
    course.works.push(phrase!("Connections by address, and those that are open.", "按地址建立的连接，以及已有的连接。"));
    course.works.push(phrase!(
        "The control plane and the kubelets: they use the name servers of their nodes.",
        "控制平面和 kubelet：它们使用所在节点的域名服务器。"
    ));
}

fn network(s: &Situation<'_>, node: &str, course: &mut Course) {
    let agents = s.known.cluster.pods_of(Role::Cni).filter(|it| it.node.as_ref().is_some_and(|it| it.value == node));
    let agents: Vec<&ObjectRef> = agents.map(|it| &it.id).collect();
    course.moments.push(
        Moment::new(
            (0, 0),
            phrase!(
                "New pods on {node} get no working network. Most often they stay in ContainerCreating.",
                "{node} 上的新 Pod 没有可用的网络，多数会停在 ContainerCreating。",
                node = node
            ),
            phrase!(
                "The agent sets up the addresses, routes and policies of its node. What it has set up stays in the kernel.",
                "代理负责设置所在节点的地址、路由和策略。已设置的内容保留在内核中。"
            ),
            sources::NETWORK,
        )
        .touch(agents.iter().copied(), Fate::Stopped),
    );
    course.works.push(phrase!("Pods that run on {node} keep their addresses.", "{node} 上已运行的 Pod 保留各自的地址。", node = node));
    if agents.is_empty() {
        let ask = command!("kubectl get pods -A -o wide").step(phrase!("the agent on each node", "每个节点上的代理"));
        course.assume(
            phrase!("The pod network has an agent there: the text does not show it.", "那里有 Pod 网络的代理：文本中没有显示。"),
            Some(ask),
        );
    }
}

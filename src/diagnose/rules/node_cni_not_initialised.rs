//! A node is not Ready because it has no pod network, with the network agent that fails there.

use crate::base::span::Span;
use crate::diagnose::families::node_trouble::{Trouble, agents_on, failing_agent, kubelet_facts, node_trouble, nodes_from_logs};
use crate::diagnose::rule::prelude::*;
use crate::model::component::Role;
use crate::model::node::Node;
use crate::model::query::pods::{pod_line, pod_reason};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A node is not Ready because it has no pod network.", "节点没有 Pod 网络，因此未就绪。"),
    needs: "kubectl describe nodes; kubectl get pods -A -o wide; journalctl -u kubelet",
    check,
    explains: crate::diagnose::families::causal_links::of_nodes![
        "crashloop" because agent,
        "image-pull" because agent,
        "config-error" because agent,
        "pod-sandbox-failed" because on_the_node,
        "coredns-not-ready" because no_place,
        "etcd-quorum-at-risk" because counted,
        "etcd-quorum-lost" because counted,
        "sched-untolerated-taint" because crate::diagnose::families::pending::node_taint,
    ],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let network = cluster.nodes.values().filter_map(|node| match node_trouble(cluster, node) {
        Some((Trouble::Network, span)) => Some(finding(cluster, node, span, true)),
        Some((Trouble::NetworkAgent, span)) => Some(finding(cluster, node, span, false)),
        _ => None,
    });
    let logs = nodes_from_logs(cluster, "node-cni-not-initialised");
    network.chain(logs.iter().map(|(node, span)| finding(cluster, node, *span, true))).collect()
}

/// The failing agent is part of this finding; on its own it would be the same fault twice.
fn agent(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let node = cluster.nodes.get(&cause.subject.name)?;
    let agent = failing_agent(cluster, node)?;
    let same = effect.subject == agent.id || effect.also.contains(&agent.id);
    same.then(|| phrase!("it is that node's network agent, which the node needs to become Ready", "它是该节点的网络代理，节点在等待它"))
}

fn on_the_node(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let mut pods = effect.objects().filter_map(|id| cluster.pods.get(id));
    let all = pods.all(|pod| pod.node.as_ref().is_some_and(|it| it.value == cause.subject.name));
    all.then(|| phrase!("the pod is on that node, which has no pod network", "该 Pod 就在这个没有 Pod 网络的节点上"))
}

fn counted(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    crate::diagnose::families::causal_links::etcd_member(cluster, cause, effect)?;
    Some(phrase!(
        "its member appears lost because the node is not Ready, but etcd uses the host network and may still be running",
        "节点未就绪，其成员因此被视为失效；但 etcd 使用主机网络，可能仍在运行"
    ))
}

/// DNS has no node to run on if every node fails.
fn no_place(cluster: &Cluster, _: &Finding, effect: &Finding) -> Option<Phrase> {
    let nowhere = cluster.nodes.values().all(|node| node_trouble(cluster, node).is_some());
    let pending = cluster.pods.get(&effect.subject).is_some_and(|pod| pod.node.is_none() && pod_reason(pod) == "Pending");
    (nowhere && pending).then(|| phrase!("no node is Ready to run it", "没有 Ready 的节点可以运行它"))
}

fn finding(cluster: &Cluster, node: &Node, span: Span, is_reported: bool) -> Finding {
    let name = node.id.name.as_str();
    let agent = failing_agent(cluster, node);
    let mut evidence = Proof::new(
        span,
        if is_reported {
            phrase!("the kubelet reports that the network is not ready", "kubelet 报告网络未就绪")
        } else {
            phrase!("the node's network agent", "该节点的网络代理")
        },
    );
    if let Some(status) = &node.status {
        evidence = evidence.and(status.span, phrase!("STATUS is {status}", "STATUS 为 {status}", status = status.value));
    }
    if let Some(pod) = agent {
        evidence = evidence.and(pod_line(pod), phrase!("the node's network agent is failing", "它的网络代理失败"));
    }
    let plugin = kubelet_facts(cluster, node, "cni-plugin-missing").next();
    if let Some(fact) = plugin {
        evidence = evidence.and(fact.span, phrase!("a plugin binary is missing", "缺少插件二进制文件"));
    }
    let (why, fix) = words(cluster, node, agent, plugin.is_some());
    let mut next = Vec::new();
    if let Some(pod) = agent {
        // Without --ignore-errors it stops at the first container that has not restarted.
        next.push(
            command!(
                "kubectl logs{of} {name} --all-containers --ignore-errors --previous --tail=50",
                of = namespace_flag(&pod.id),
                name = pod.id.name
            )
            .step(phrase!("why the agent exits", "代理退出的原因")),
        );
    } else {
        next.push(
            command!("kubectl get pods -A -o wide --field-selector spec.nodeName={name}", name)
                .step(phrase!("is there a network agent, and is it running?", "该节点上有网络代理吗？它在运行吗？")),
        );
    }
    next.push(command!("ls -l /etc/cni/net.d /opt/cni/bin").step_on(name, phrase!("the CNI configuration and plugins", "CNI 配置与插件")));
    Finding::critical(match agent {
        Some(pod) => phrase!(
            "Node {name} has no pod network: its agent {agent} is failing",
            "节点 {name} 没有 Pod 网络：网络代理 {agent} 失败",
            name = name,
            agent = pod.id.name
        ),
        None => phrase!("Node {name} has no pod network", "节点 {name} 没有 Pod 网络", name = name),
    })
    .confidence(if is_reported { Confidence::Certain } else { Confidence::Likely })
    .about(&node.id)
    .also(
        agent
            .into_iter()
            .chain(cluster.pods_on(name).filter(|pod| pod_reason(pod) == "ContainerCreating"))
            .map(|pod| pod.id.clone())
            .collect(),
    )
    .why(why)
    .fix(fix)
    .steps(next)
    .proof(evidence)
}

/// Whether the network agent itself reports that it is up. Source: Calico, Cilium and flannel set `NetworkUnavailable` so; clouds set
/// `RouteCreated`, which says nothing about an agent.
fn agent_reports(node: &Node) -> bool {
    let condition = node.conditions.get("NetworkUnavailable").map(|it| &it.value);
    condition.is_some_and(|it| it.status == "False" && it.reason.as_deref().is_some_and(|reason| reason.ends_with("IsUp")))
}

fn words(cluster: &Cluster, node: &Node, agent: Option<&Pod>, plugin: bool) -> (Phrase, Phrase) {
    if plugin {
        return (
            phrase!(
                "The CNI configuration names a plugin that is not in /opt/cni/bin, so the runtime cannot use it.",
                "CNI 配置引用的插件不在 /opt/cni/bin 中，运行时无法使用该配置。"
            ),
            // Source: containerd/containerd#6600. The package of the distribution installs to /usr/lib/cni or /usr/libexec/cni.
            phrase!(
                "Restart the network agent's pod on that node if the agent installs this plugin. For a standard plugin such as \
                `loopback`, install `kubernetes-cni` from pkgs.k8s.io (not `containernetworking-plugins`, which uses a \
                different directory).",
                "如果缺少的是由网络代理安装的插件，重启该节点上网络代理的 Pod。如果是 `loopback` 等标准插件，从 pkgs.k8s.io 安装 \
                 `kubernetes-cni`（不要用 `containernetworking-plugins`，它安装到别的目录）。"
            ),
        );
    }
    if let Some(pod) = agent {
        return (
            phrase!(
                "The agent {agent} writes the node's CNI configuration, but it is in {state}. New pods on that node cannot get \
                an IP address until the agent is running.",
                "网络代理 {agent} 负责写入该节点的 CNI 配置，但它处于 {state}。在它恢复运行之前，该节点上的新 Pod 得不到地址。",
                state = pod_reason(pod),
                agent = pod.id.name
            ),
            phrase!(
                "Check the agent's log for the cause. Once the agent is running, the node becomes Ready automatically.",
                "从日志查明网络代理失败的原因。代理恢复后，节点会自行变为 Ready。"
            ),
        );
    }
    if agent_reports(node) {
        return (
            phrase!(
                "The network agent reports that it is running, but the runtime has no usable CNI configuration: it has not \
                reloaded /etc/cni/net.d, uses a different directory, or is missing a plugin named in the file.",
                "网络代理报告自己正在运行，但运行时找不到可用的 CNI 配置：它没有重新读取 /etc/cni/net.d，读取的是别的\
                目录，或缺少配置引用的插件。"
            ),
            phrase!(
                "Compare /etc/cni/net.d and /opt/cni/bin with those of a working node, then restart the container runtime.",
                "与正常节点对比 /etc/cni/net.d 和 /opt/cni/bin，然后重启容器运行时。"
            ),
        );
    }
    let any = cluster.has_role(|role| matches!(role, Role::Cni | Role::CniController));
    if !any && cluster.cni.is_none() && cluster.scope.covers_all(&Kind::Pod) {
        return (
            phrase!(
                "The full pod list shows no network plugin. Kubernetes does not include one, and nodes cannot become Ready \
                without it.",
                "所有 Pod 的列表中没有网络插件。Kubernetes 自身不带网络插件，没有它节点就不会变为 Ready。"
            ),
            phrase!(
                "Install a network plugin such as Calico, Cilium or Flannel, configured with the cluster's pod CIDR.",
                "安装一个网络插件，如 Calico、Cilium 或 Flannel，并使用集群的 Pod 网段。"
            ),
        );
    }
    if let Some(pod) = agents_on(cluster, node).find(|pod| pod.is_ready() == Some(true)) {
        return (
            phrase!(
                "The agent {agent} is running, but the runtime has no usable CNI configuration: the file in /etc/cni/net.d is \
                missing or names a missing plugin, or the runtime uses a different directory.",
                "网络代理 {agent} 正在运行，但运行时找不到可用的 CNI 配置：/etc/cni/net.d 中没有文件，文件引用的插件\
                缺失，或运行时读取的是别的目录。",
                agent = pod.id.name
            ),
            phrase!(
                "Compare /etc/cni/net.d and /opt/cni/bin with those of a working node, then restart the container runtime.",
                "与正常节点对比 /etc/cni/net.d 和 /opt/cni/bin，然后重启容器运行时。"
            ),
        );
    }
    (
        phrase!(
            "The runtime found no CNI configuration in /etc/cni/net.d. The network agent that writes it is missing from the \
            node or cannot start.",
            "运行时在 /etc/cni/net.d 中找不到 CNI 配置。写入该配置的网络代理不存在，或没有成功启动。"
        ),
        phrase!(
            "Check the network agent's pod on that node. If the cluster has no network plugin, install one.",
            "检查该节点上网络代理的 Pod；如果集群没有网络插件，就安装一个。"
        ),
    )
}

//! CoreDNS exits because it forwards queries to itself, as its log says.

use crate::diagnose::families::dns::{is_server, servers};
use crate::diagnose::rule::prelude::*;
use crate::model::log_fact::LogFact;
use crate::model::query::pods::pod_line;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("CoreDNS forwards queries to itself.", "CoreDNS 把查询转发给了自己。"),
    needs: "kubectl logs -n kube-system -l k8s-app=kube-dns",
    check,
    explains: &[
        Link { effect: "coredns-not-ready", because: DOWN },
        Link { effect: "crashloop", because: is_server },
        Link { effect: "readiness-failing", because: is_server },
    ],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let facts: Vec<&LogFact> = cluster.logs.iter().filter(|it| it.signature == "coredns-loop").collect();
    finding(cluster, &facts).into_iter().collect()
}

const DOWN: Because = |_, _, _| Some(phrase!("CoreDNS exits as soon as it detects the loop", "CoreDNS 一检测到环路就会退出"));

fn finding(cluster: &Cluster, facts: &[&LogFact]) -> Option<Finding> {
    let first = facts.first()?;
    let pods: Vec<&Pod> = servers(cluster);
    // The log is old: they all run again.
    if !pods.is_empty() && pods.iter().all(|pod| pod.is_ready() == Some(true)) {
        return None;
    }
    let subject = pods.first().map_or_else(
        || first.name.as_ref().map_or_else(ObjectRef::cluster, |name| ObjectRef::pod(first.namespace.as_deref(), name.as_str())),
        |pod| pod.id.clone(),
    );
    let mut evidence = Proof::new(first.span, phrase!("the loop that CoreDNS detected", "CoreDNS 检测到的环路"));
    for fact in facts.iter().skip(1).take(2) {
        evidence = evidence.and(fact.span, phrase!("same here", "同上"));
    }
    for pod in &pods {
        evidence = evidence.and(pod_line(pod), phrase!("crash-looping", "它反复退出"));
    }
    let node = pods.iter().find_map(|pod| pod.node.as_ref()).map_or("NODE", |it| it.value.as_str());
    let rke2 = cluster.distribution.as_ref().is_some_and(|it| it.value == "rke2");
    let map = if rke2 { "rke2-coredns-rke2-coredns" } else { "coredns" };
    Some(
        Finding::critical(phrase!(
            "CoreDNS forwards queries to itself and exits: the cluster has no DNS",
            "CoreDNS 把查询转发给自己并退出：集群 DNS 不可用"
        ))
        .about(&subject)
        .also(pods.iter().skip(1).map(|pod| pod.id.clone()).collect())
        // Source: coredns/coredns plugin/loop/README.md.
        .why(phrase!(
            "CoreDNS takes its upstream servers from the node's /etc/resolv.conf, which points to a loopback address, usually \
            127.0.0.53 (systemd-resolved). Inside the pod, that address is CoreDNS itself, so the loop plugin stops the \
            process.",
            "CoreDNS 的上游来自节点的 /etc/resolv.conf，其中是环回地址，通常为 127.0.0.53（systemd-resolved）。在 Pod 里这个地址就是 \
             CoreDNS 自己，于是 loop 插件终止进程。",
        ))
        .fix(phrase!(
            "Set `resolvConf: /run/systemd/resolve/resolv.conf` in the kubelet configuration on every node and restart the \
            kubelet, or list real upstream servers in the Corefile: `forward . 10.0.0.2`. Then restart CoreDNS. Do not just \
            remove the loop plugin.",
            "在每个节点的 kubelet 配置中设置 `resolvConf: /run/systemd/resolve/resolv.conf` 并重启 kubelet，或在 \
            Corefile 中写明真正的上游，如 `forward . 10.0.0.2`，然后重启 CoreDNS。不要只是删掉 loop 插件。",
        ))
        .run(
            command!("cat /etc/resolv.conf; grep resolvConf /var/lib/kubelet/config.yaml")
                .step_on(node, phrase!("a loopback address here causes the loop", "这里若是环回地址，就是环路所在")),
        )
        .run(
            command!("kubectl get configmap -n kube-system {map} -o yaml", map)
                .step(phrase!("the forward target in the Corefile", "Corefile 的转发目标")),
        )
        .proof(evidence),
    )
}

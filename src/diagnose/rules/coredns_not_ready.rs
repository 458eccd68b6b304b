//! No DNS pod is ready: no pod can resolve a name.

use crate::diagnose::families::dns::{all_down, is_server, may_miss_it, misses_it, no_nodes};
use crate::diagnose::families::pod_network::dns_waits;
use crate::diagnose::rule::prelude::*;
use crate::model::products;
use crate::model::query::pods::{pod_line, pod_reason};

pub(super) const DEPTH: Depth = Depth::State;

pub(super) const RULE: Rule = Rule {
    summary: text!("No cluster DNS pod is ready.", "集群 DNS 的 Pod 全部未就绪。"),
    needs: "kubectl get pods -n kube-system",
    check,
    explains: &[
        Link { effect: "crashloop", because: misses_it },
        Link { effect: "readiness-failing", because: misses_it },
        Link { effect: "running-not-ready", because: may_miss_it },
        Link { effect: "dns-no-answer", because: misses_it },
        Link { effect: "image-pull", because: is_server },
        Link { effect: "config-error", because: is_server },
        Link { effect: "pod-sandbox-failed", because: is_server },
        Link { effect: "sched-no-event", because: waits_alone },
    ],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let pods = all_down(cluster);
    // `coredns-pending-no-cni` reports that case with its cause.
    if dns_waits(cluster, &pods) {
        return Vec::new();
    }
    finding(cluster, &pods).into_iter().collect()
}

/// Only the DNS pods wait, and the text does not say why: then the missing DNS is the better headline.
fn waits_alone(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let dns = |id: &ObjectRef| *id == cause.subject || cause.also.contains(id);
    let alone = !no_nodes(cluster) && effect.objects().all(dns);
    alone.then(|| phrase!("these are the DNS pods", "这些就是集群 DNS 的 Pod"))
}

fn finding(cluster: &Cluster, pods: &[&Pod]) -> Option<Finding> {
    let (first, rest) = pods.split_first()?;
    let name = first.id.name.as_str();
    let mut evidence = Proof::new(pod_line(first), phrase!("not ready", "未就绪"));
    for pod in rest {
        evidence = evidence.and(pod_line(pod), phrase!("also not ready", "同样未就绪"));
    }
    let endpoints = cluster
        .others
        .values()
        .find(|it| it.id.kind == crate::base::kind::Kind::Endpoints && it.id.name == "kube-dns" && it.id.namespace == first.id.namespace);
    if let Some(cell) = endpoints.and_then(|it| it.fields.get("ENDPOINTS")).filter(|it| matches!(it.value.as_str(), "" | "<none>")) {
        evidence = evidence.and(cell.span, phrase!("so the DNS Service has no endpoints", "因此 DNS 的 Service 没有端点"));
    }
    let state = pod_reason(first);
    let workload = first.component.as_ref().map_or("DNS", |it| products::name(&it.product));
    let empty = no_nodes(cluster);
    let title = if empty {
        phrase!("Cluster DNS cannot start: the cluster has no nodes yet", "集群 DNS 在等待节点：集群中还没有节点")
    } else {
        match state {
            "Pending" => phrase!(
                "Cluster DNS is down: {workload} cannot be scheduled on any node",
                "集群 DNS 不可用：{workload} 无法调度到任何节点",
                workload = workload
            ),
            "CrashLoopBackOff" => phrase!(
                "Cluster DNS is down: all {workload} pods are crash-looping",
                "集群 DNS 不可用：{workload} 的 Pod 全部反复退出",
                workload = workload
            ),
            _ => phrase!(
                "Cluster DNS is down: no {workload} pod is ready ({state})",
                "集群 DNS 不可用：{workload} 没有一个 Pod 就绪（{state}）",
                workload = workload,
                state = state
            ),
        }
    };
    let fix = match state {
        // Source: k0sproject/k0s docs/networking.md; docs.k3s.io/cli.
        _ if empty => phrase!(
            "Join a node to the cluster. A k0s controller runs pods only with `--enable-worker`; a k3s server does \
            by default.",
            "将节点加入集群。k0s 控制节点只有以 `--enable-worker` 启动时才运行 Pod；k3s 服务器默认就会运行。"
        ),
        "Pending" => phrase!(
            "Check the pod's events for the scheduler's reason: nodes not Ready, insufficient resources, or no pod network yet.",
            "在 Pod 的事件中查看调度器给出的原因：节点未就绪、资源不足，或尚无 Pod 网络。"
        ),
        "CrashLoopBackOff" => phrase!(
            "Check the pod's log for a forwarding loop, an error in the Corefile, or failed connections to the API server.",
            "查看 Pod 的日志，确认是否有转发环路、Corefile 写错，或无法访问 API 服务器。"
        ),
        "ContainerCreating" => phrase!(
            "Check the pod's events. Usually the network plugin on its node is failing or not installed.",
            "查看 Pod 的事件。通常是所在节点的网络插件失败，或没有安装。"
        ),
        _ => phrase!(
            "Check the pod's events and log. Usually it cannot reach the API server because the pod network or kube-proxy on \
            its node is failing.",
            "查看其事件与日志：通常是无法访问 API 服务器，原因在于所在节点的 Pod 网络或 kube-proxy。"
        ),
    };
    let mut next = vec![
        command!("kubectl describe pod{of} {name}", of = namespace_flag(&first.id), name).step(phrase!("the pod's events", "它的事件")),
    ];
    if state == "Pending" && cluster.nodes.is_empty() && !empty {
        next.insert(
            0,
            command!("kubectl get nodes").step(phrase!(
                "whether any node is Ready; pods are scheduled only on Ready nodes",
                "是否有节点为 Ready：只有这样的节点才接受 Pod"
            )),
        );
    }
    // A container that was never started has no log.
    if !matches!(state, "Pending" | "ContainerCreating") {
        let previous = if state == "CrashLoopBackOff" { command!(" --previous") } else { Command::default() };
        next.push(
            command!("kubectl logs{of} {name}{previous} --tail=30", of = namespace_flag(&first.id), name, previous)
                .step(phrase!("errors at the end of the log", "它最后的日志")),
        );
    }
    Some(
        Finding::critical(title)
            .about(&first.id)
            .also(rest.iter().map(|pod| pod.id.clone()).collect())
            .why(phrase!(
                "No DNS pod is ready ({n} listed), so pods cannot resolve Service names or external names. Applications fail \
                with \"no such host\", \"EAI_AGAIN\" or timeouts.",
                "没有 DNS Pod 就绪（共 {n} 个），任何 Pod 都无法解析域名，无论是 Service 还是外部地址：程序会报 \"no \
                such host\"、\"EAI_AGAIN\" 或超时。",
                n = pods.len(),
            ))
            .fix(fix)
            .steps(next)
            .proof(evidence),
    )
}

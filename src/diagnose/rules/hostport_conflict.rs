//! A pod needs a host port that is in use on every node where it could run.

use std::collections::BTreeSet;

use crate::diagnose::families::pending::{Stuck, Verdict, Words, check};
use crate::diagnose::families::service_lb::service_of;
use crate::diagnose::rule::prelude::*;
use crate::model::query::pods::list_names;
use crate::model::query::workload::workload_of;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A pod cannot be scheduled: its host port is in use.", "Pod 需要的主机端口已被占用，无法调度。"),
    needs: "kubectl describe pod …, kubectl get events",
    check: |cluster| check(cluster, Verdict::Ports, words),
    ..Rule::DEFAULT
};

/// The host ports of a pod: `8080/TCP` in a description, `ports.0.hostPort` in an object.
fn ports(pod: &Pod) -> BTreeSet<&str> {
    let fields = pod.containers.iter().flat_map(|it| it.fields.iter());
    let own = fields.filter(|(path, _)| *path == "hostPorts" || path.ends_with(".hostPort")).flat_map(|(_, seen)| seen.value.split(", "));
    own.map(|it| it.split('/').next().unwrap_or(it)).filter(|it| !matches!(*it, "0" | "<none>" | "")).collect()
}

/// k3s sets the host ports of these pods itself, from the ports of a Service.
fn of_load_balancer(service: &str) -> Words {
    Words {
        tail: phrase!("a port of Service {service} is in use on the nodes", "Service {service} 的端口在节点上已被占用", service = service),
        why: phrase!(
            "k3s runs this pod as the load balancer for Service {service}. The port is already taken by a pod with a host port \
            or by another LoadBalancer Service (by default, Traefik takes 80 and 443).",
            "k3s 用该 Pod 作为 Service {service} 的负载均衡器。另一个 LoadBalancer Service（默认是使用 80 和 443 的 Traefik）或使用主机\
            端口的 Pod 已占用该端口。",
            service = service
        ),
        fix: phrase!(
            "Move {service} to a different port, or change it to type ClusterIP and add an Ingress for it.",
            "给 {service} 换一个端口，或把它改为 ClusterIP 类型并为它添加 Ingress。",
            service = service
        ),
        next: vec![
            command!("kubectl get svc -A")
                .step(phrase!("which LoadBalancer Service uses the port", "哪个 LoadBalancer Service 占用了该端口")),
        ],
    }
}

fn words(cluster: &Cluster, stuck: &Stuck<'_>) -> Words {
    if let Some(service) = service_of(&stuck.pod.id) {
        return of_load_balancer(service);
    }
    let wanted = ports(stuck.pod);
    let workload = workload_of(stuck.pod);
    let same = |pod: &Pod| pod.id.namespace == stuck.pod.id.namespace && workload_of(pod) == workload;
    let placed = || cluster.pods.values().filter(|pod| pod.node.is_some());
    let holds = |pod: &&Pod| ports(pod).iter().any(|it| wanted.contains(*it));
    let which = list_names(wanted.iter().copied());
    let why = if placed().any(same) {
        phrase!(
            "Only one pod per node can use a host port, and pods of {workload} already use this one. Either there are more \
            replicas than eligible nodes, or a rollout is starting the new pod before the old one has stopped.",
            "每个节点的同一主机端口只能由一个 Pod 使用，而 {workload} 的 Pod 已占用它：副本数多于可用节点数，或滚动更\
            新在旧 Pod 停止之前就启动了新 Pod。",
            workload = workload
        )
    } else if let Some(holder) = placed().find(holds) {
        phrase!(
            "Only one pod per node can use a host port, and {holder} already uses this one.",
            "每个节点的同一主机端口只能由一个 Pod 使用，而 {holder} 已占用它。",
            holder = holder.id.name
        )
    } else {
        // Source: kubernetes/kubernetes pkg/apis/core/v1/defaults.go, defaultHostNetworkPorts.
        phrase!(
            "Only one pod per node can use a host port (`hostPort`, or any port of a pod with `hostNetwork`), and this one is \
            taken on every remaining node.",
            "每个节点的同一主机端口（`hostPort`，或 `hostNetwork` Pod 的任何端口）只能由一个 Pod 使用，而其余节点上都\
            已被其他 Pod 占用。"
        )
    };
    Words {
        tail: if which.is_empty() {
            phrase!("its host port is in use", "所需的主机端口已被占用")
        } else {
            phrase!("host port {which} is in use", "主机端口 {which} 已被占用", which = which)
        },
        why,
        fix: phrase!(
            "Use a Service instead of `hostPort`. If you need a host port, use a DaemonSet, or run no more replicas than nodes \
            and have the Deployment stop the old pod first (`strategy: Recreate`, or `maxSurge: 0`).",
            "用 Service 代替 `hostPort`。如果必须使用主机端口，就用 DaemonSet，或让副本数不超过节点数，并让 \
            Deployment 先停止旧 Pod（`strategy: Recreate` 或 `maxSurge: 0`）。"
        ),
        next: vec![
            command!(
                "kubectl get pods -A -o \
            custom-columns='NODE:.spec.nodeName,NS:.metadata.namespace,POD:.metadata.name,PORTS:.spec.containers[*].ports[*].hostPort'"
            )
            .step(phrase!("the host ports in use, by pod and node", "各节点上的主机端口由哪些 Pod 占用")),
        ],
    }
}

//! A program in a pod cannot reach the API server through Service `kubernetes`.

use crate::catalogue::connection::Failure;
use crate::diagnose::families::log_findings;
use crate::diagnose::families::service_log::same_pod;
use crate::diagnose::rule::prelude::*;
use crate::model::log_fact::LogFact;
use crate::model::query::workload::workload_of;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("An application in a pod cannot reach the API server.", "Pod 中的程序无法访问 API 服务器。"),
    needs: "kubectl logs …",
    check,
    explains: &[
        Link { effect: "crashloop", because: its_log },
        Link { effect: "running-not-ready", because: its_log },
        Link { effect: "readiness-failing", because: its_log },
        Link { effect: "liveness-failing", because: its_log },
        Link { effect: "coredns-not-ready", because: its_log },
        Link { effect: "dns-no-answer", because: same_pod },
    ],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    // A pod that is ready by now has reached it: right after a node starts, Services do not work yet.
    let ready = |fact: &&LogFact| cluster.pods.get(&log_findings::log_object(cluster, fact)).and_then(Pod::is_ready) == Some(true);
    let facts: Vec<&LogFact> = log_findings::current_facts(cluster, "pod-api-unreachable").into_iter().filter(|it| !ready(it)).collect();
    let again = log_findings::line_count(&facts) > 1;
    let rejected = !facts.is_empty() && facts.iter().all(|it| Failure::read(&it.message) == Some(Failure::NoRoute));
    log_findings::finding(
        cluster,
        &facts,
        Finding::with_severity(
            if again { Severity::Critical } else { Severity::Warning },
            phrase!(
                "An application in a pod cannot reach the API server through its Service",
                "Pod 中的程序无法通过 Service 访问 API 服务器"
            ),
        )
        .likely()
        .why(if rejected {
            phrase!(
                "Pods reach the API server through Service `kubernetes`, which their node translates to a control-plane address. \
                `no route to host` usually means a firewall on one of the nodes, such as firewalld, is rejecting the \
                connection. Less often, a route is missing or the host is down.",
                "Pod 通过 Service `kubernetes` 访问 API 服务器，其地址由所在节点转换为控制平面节点的地址。`no route to host` 通常是某个\
                 节点上的防火墙（如 firewalld）拒绝了连接；少数情况下是没有路由，或主机已停机。",
            )
        } else {
            phrase!(
                "Pods reach the API server through Service `kubernetes`, which kube-proxy (or its replacement) translates to a \
                control-plane address; kubectl does not use this path. A timeout points to kube-proxy or the pod network on \
                that node, a firewall dropping packets to port 6443, or a pod CIDR that overlaps the node network.",
                "Pod 通过 Service `kubernetes` 访问 API 服务器，其地址由所在节点的 kube-proxy（或其替代者）转换为控制平\
                面节点的地址；kubectl 不走这条路。若为超时：该节点的 kube-proxy 或 Pod 网络有故障，防火墙丢弃了到 6443 \
                端口的包，或 Pod 网段与节点网段重叠。",
            )
        })
        .fix(phrase!(
            "Check kube-proxy and the network agent on the pod's node, then the firewall between the nodes.",
            "检查该 Pod 所在节点的 kube-proxy 与网络代理，再检查节点之间的防火墙。"
        ))
        .run(
            command!("kubectl get pods -n kube-system -o wide").step(phrase!(
                "are kube-proxy and the network agent running on that node?",
                "该节点上的 kube-proxy 与网络代理是否在运行？"
            )),
        )
        .run(
            command!("kubectl get endpoints -n default kubernetes")
                .step(phrase!("the address and port that the node must be able to reach", "节点必须能够访问的地址与端口")),
        ),
    )
}

/// The log belongs to the pod, or has no known pod while only one workload is failing.
fn its_log(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let alone = || {
        let mut ill = cluster.pods.values().filter(|pod| pod.is_well() == Some(false)).map(workload_of);
        let first = ill.next()?;
        (cause.subject.kind == Kind::Cluster && cause.also.is_empty() && ill.all(|it| it == first)).then(|| {
            phrase!(
                "a log in the same input shows this, and only these pods are failing",
                "同一文本中的日志如此显示，且只有这些 Pod 有问题"
            )
        })
    };
    same_pod(cluster, cause, effect).or_else(alone)
}

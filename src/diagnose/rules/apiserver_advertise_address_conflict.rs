//! Two API servers advertise the same address.

use std::collections::BTreeMap;

use crate::base::span::Seen;
use crate::diagnose::rule::prelude::*;
use crate::model::component::Role;
use crate::model::query::pods::pods_of;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("Two API servers advertise the same address.", "两个 API 服务器通告同一地址。"),
    needs: "kubectl describe pod kube-apiserver-…",
    check,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let mut by_address: BTreeMap<String, Vec<(&Pod, Seen<String>)>> = BTreeMap::new();
    for pod in pods_of(cluster, Role::ApiServer) {
        if let Some(flag) = pod.flag("advertise-address").filter(|it| !matches!(it.value.as_str(), "0.0.0.0" | "::")) {
            by_address.entry(flag.value.clone()).or_default().push((pod, flag));
        }
    }
    by_address.into_iter().filter_map(|(address, pods)| finding(&address, &pods)).collect()
}

fn finding(address: &str, pods: &[(&Pod, Seen<String>)]) -> Option<Finding> {
    let [(pod, flag), (other, second), ..] = pods else { return None };
    // Two pods on one node are the old and the new one of a restart.
    if pod.node.is_some() && pod.node.as_ref().map(|it| &it.value) == other.node.as_ref().map(|it| &it.value) {
        return None;
    }
    Some(
        Finding::warning(phrase!(
            "{one} and {two} both advertise {address}",
            "{one} 和 {two} 都通告 {address}",
            one = pod.id.name,
            two = other.id.name,
            address = address
        ))
        .about(&pod.id)
        .also(vec![other.id.clone()])
        // Source: `kube-apiserver --help`: the address on which to advertise the apiserver to members of the cluster.
        .why(phrase!(
            "Each API server registers its address as an endpoint of the Service default/kubernetes. When two share an \
            address, pods reach only one API server, and none while its node is down. The usual cause is a manifest copied \
            between nodes.",
            "每个 API 服务器都把该地址登记为 Service default/kubernetes 的端点。地址相同时，Pod 只能访问其中一个 API \
            服务器；它所在的节点宕机后，一个也访问不到。通常是把清单从一个节点复制到了另一个节点。",
        ))
        .fix(phrase!(
            "Set --advertise-address in each manifest to that node's own address.",
            "在每个清单中，把 --advertise-address 设为该节点自己的地址。"
        ))
        .run(
            command!("kubectl get endpointslices -n default -l kubernetes.io/service-name=kubernetes -o wide")
                .step(phrase!("the addresses that pods use", "Pod 实际使用的地址")),
        )
        .run(command!("kubectl get nodes -o wide").step(phrase!("the address of each node", "各节点的地址")))
        .proof(Proof::new(flag.span, phrase!("one API server", "其中一个")).and(second.span, phrase!("the other API server", "另一个"))),
    )
}

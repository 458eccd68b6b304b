//! A pod requests an extended resource, such as a GPU, that no node offers.

use crate::diagnose::families::pending::{Stuck, Verdict, Words, check};
use crate::diagnose::read::scheduler::{Reason, RefusalReason};
use crate::diagnose::rule::prelude::*;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A pod requests a device that no node offers.", "Pod 请求的设备没有任何节点提供。"),
    needs: "kubectl describe pod …, kubectl describe nodes",
    check: |cluster| check(cluster, Verdict::NotOffered, words),
    explains: crate::diagnose::families::causal_links::of_pods!["deploy-rollout-stuck" because crate::diagnose::families::causal_links::rollout, "coredns-not-ready" because crate::diagnose::families::causal_links::dns_pods],
    ..Rule::DEFAULT
};

fn words(cluster: &Cluster, stuck: &Stuck<'_>) -> Words {
    let resource =
        stuck.refusal.of_kind(RefusalReason::Insufficient).filter_map(Reason::resource).find(|it| it.contains('/')).unwrap_or_default();
    let plugin = |pod: &&Pod| pod.id.name.contains("device-plugin");
    let why = match cluster.pods.values().find(plugin) {
        Some(pod) => phrase!(
            "A device plugin must register {resource} with the kubelet. A plugin exists ({name}), but it is failing, finds no \
            devices, or runs on other nodes.",
            "{resource} 由设备插件向 kubelet 注册。集群里有一个插件（{name}），但它运行失败、找不到设备，或运行在别\
            的节点上。",
            resource = resource,
            name = pod.id.name
        ),
        None => phrase!(
            "A device plugin must register {resource} with the kubelet, but none appears in the pasted output.",
            "{resource} 由设备插件向 kubelet 注册；文本中没有这样的插件。",
            resource = resource
        ),
    };
    Words {
        tail: phrase!("no node offers {resource}", "没有节点提供 {resource}", resource = resource),
        why,
        fix: phrase!(
            "Install the driver and the device plugin on the nodes that have the device, or correct the resource \
            name.",
            "在带有该设备的节点上安装驱动和设备插件，或更正资源名称。"
        ),
        next: vec![
            command!("kubectl get daemonsets -A")
                .step(phrase!("whether a device plugin is installed and its pods are running", "是否有设备插件，其 Pod 是否在运行")),
        ],
    }
}

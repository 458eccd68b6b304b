//! Pods of several workloads on one node restarted together: the node or its runtime was restarted.

use std::collections::BTreeSet;

use crate::base::time::age;
use crate::diagnose::rule::prelude::*;
use crate::model::query::pods::{pod_line, pod_status};
use crate::model::query::workload::workload_of;

pub(super) const DEPTH: Depth = Depth::State;

pub(super) const RULE: Rule = Rule {
    summary: text!("Many pods on one node restarted together.", "同一节点上的许多 Pod 同时重启。"),
    needs: "kubectl get pods -A -o wide",
    check: |cluster| cluster.on_node.keys().filter_map(|node| finding(cluster, node)).collect(),
    ..Rule::DEFAULT
};

/// After a reboot the containers come up within some minutes; ages are rounded to minutes.
const WINDOW_SECS: i64 = 180;
/// This many workloads do not restart together by chance.
const MIN_WORKLOADS: usize = 4;

/// The kubelet starts, and reports the reboot, some time before or after its pods.
const REBOOT_SECS: i64 = 600;

/// Seconds since the last restart of a running pod.
fn ago(pod: &Pod) -> Option<i64> {
    pod.restarts.as_ref()?.value.last_ago_secs.filter(|_| pod_status(pod) == "Running")
}

fn finding(cluster: &Cluster, node: &str) -> Option<Finding> {
    let here: Vec<&Pod> = cluster.pods_on(node).collect();
    let latest = here.iter().filter_map(|pod| ago(pod)).min()?;
    let together: Vec<&Pod> = here.iter().copied().filter(|pod| ago(pod).is_some_and(|it| it - latest <= WINDOW_SECS)).collect();
    // Pods created later cannot have restarted with them.
    let older = here
        .iter()
        .filter(|pod| pod.age_secs.as_ref().is_some_and(|it| it.value > latest + WINDOW_SECS) && pod_status(pod) == "Running")
        .count();
    let workloads: BTreeSet<_> = together.iter().map(|pod| workload_of(pod)).collect();
    if workloads.len() < MIN_WORKLOADS || together.len() * 4 < older * 3 {
        return None;
    }
    let (first, rest) = together.split_first()?;
    // If the restarts are the newest times in the text, it does not show how long ago they were.
    let when = if latest < WINDOW_SECS && first.printed_age_secs().is_none() {
        Phrase::default()
    } else {
        phrase!(" {time} ago", "在 {time} 前", time = age(latest))
    };
    // The kubelet reports it when the boot id of its host has changed.
    let rebooted = cluster
        .events
        .iter()
        .find(|it| it.reason == "Rebooted" && it.object.as_ref().is_some_and(|object| object.kind == Kind::Node && object.name == node));
    let near = rebooted.filter(|it| it.age_secs.is_none_or(|age| (age - latest).abs() <= REBOOT_SECS));
    let first_line = Proof::new(pod_line(first), phrase!("restarted at that time", "当时重启"));
    let mut evidence = rest.iter().fold(first_line, |proof, pod| proof.and(pod_line(pod), phrase!("the same", "同上")));
    if let Some(event) = near {
        evidence = evidence.and(event.span, phrase!("the node reports that it was rebooted", "节点报告它重启过"));
    }
    Some(
        Finding::info(if near.is_some() {
            phrase!(
                "{node} was rebooted{when}: {n} of its pods restarted together",
                "{node} {when}重启过：其上 {n} 个 Pod 同时重启",
                node = node,
                when = when,
                n = together.len()
            )
        } else {
            phrase!(
                "{node} was probably rebooted{when}: {n} of its pods restarted together",
                "{node} 很可能{when}重启过：其上 {n} 个 Pod 同时重启",
                node = node,
                when = when,
                n = together.len()
            )
        })
        .confidence(if near.is_some() { Confidence::Certain } else { Confidence::Likely })
        .about(&ObjectRef::node(node))
        .also(together.iter().map(|pod| pod.id.clone()).collect())
        .why(phrase!(
            "On this node, {n} pods from {workloads} workloads restarted within three minutes, which is most of the pods that \
            existed then. This points to a restart of the node or its container runtime, not a fault in the pods.",
            "该节点上 {workloads} 个工作负载的 {n} 个 Pod 在三分钟内先后重启，占当时已有 Pod 的大多数。应是节点或容器运行时重启过，\
            而不是 Pod 有问题。",
            n = together.len(),
            workloads = workloads.len(),
        ))
        .fix(phrase!("Find out why the node went down, unless the reboot was planned.", "如果不是有意重启，查明该节点为何宕机。"))
        .run(
            command!("kubectl get events -A --field-selector reason=Rebooted")
                .step(phrase!("a reboot event (events are kept for about an hour)", "重启事件（事件约保留一小时）")),
        )
        .run(
            command!("uptime -s; journalctl --list-boots --no-pager | tail -3")
                .step_on(node, phrase!("when the node last booted", "节点上次启动的时间")),
        )
        .proof(evidence),
    )
}

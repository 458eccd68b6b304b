//! The release of containerd on some nodes gets no more fixes, or is too old for their kubelet.

use crate::diagnose::facts::releases::{containerd_end_of_life, day, minor};
use crate::diagnose::rule::prelude::*;
use crate::model::node::Node;
use crate::model::query::pods::list_names;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("Nodes run a containerd version that is no longer supported.", "containerd 的某个版本已停止维护。"),
    needs: "kubectl get nodes -o wide",
    check: |cluster| finding(cluster).into_iter().collect(),
    ..Rule::DEFAULT
};

/// The last release that supports containerd 1.x. Source: kubernetes/enhancements#6087, which moved the removal to 1.38.
const LAST: u32 = 37;

fn finding(cluster: &Cluster) -> Option<Finding> {
    let day = day(cluster.now.as_ref().map(|it| it.value));
    let end = |node: &Node| containerd_end_of_life(&node.runtime.as_ref()?.value).filter(|end| *end < day.as_str());
    let mut nodes: Vec<(&Node, &str)> = cluster.nodes.values().filter_map(|node| Some((node, end(node)?))).collect();
    nodes.sort_by_key(|(node, end)| (*end, node.runtime.as_ref().map(|it| it.value.clone())));
    // One entry and one line for each release.
    let release = |node: &Node| node.runtime.as_ref().map(|it| it.value.replace("://", " "));
    let mut releases: Vec<String> = Vec::new();
    let mut lines = Vec::new();
    for same in nodes.chunk_by(|(a, _), (b, _)| release(a) == release(b)) {
        let (first, end) = same.first()?;
        releases.push(format!("{} ({})", release(first)?, list_names(same.iter().map(|(node, _)| node.id.name.as_str()))));
        lines.push((first.runtime.as_ref()?.span, phrase!("no fixes since {end}", "自 {end} 起不再修复", end = end)));
    }
    let mut lines = lines.into_iter();
    let (span, note) = lines.next()?;
    let evidence = lines.fold(Proof::new(span, note), |proof, (span, note)| proof.and(span, note));
    let nodes: Vec<&Node> = nodes.into_iter().map(|(node, _)| node).collect();
    let of_1 = |node: &Node| node.runtime.as_ref().is_some_and(|it| it.value.starts_with("containerd://1."));
    let newer = |node: &&&Node| of_1(node) && node.version.as_ref().and_then(|it| minor(&it.value)).is_some_and(|it| it > LAST);
    let beyond = list_names(nodes.iter().filter(newer).map(|node| node.id.name.as_str()));
    Some(
        Finding::with_severity(
            if beyond.is_empty() { Severity::Info } else { Severity::Warning },
            phrase!("No longer supported: {releases}", "已停止维护：{releases}", releases = releases.join(", ")),
        )
        .also(nodes.iter().map(|node| node.id.clone()).collect())
        .why(if beyond.is_empty() {
            phrase!(
                "The containerd project no longer patches this version, even for security issues. Your vendor may still do so.",
                "containerd 项目不再修复它，包括安全漏洞；厂商可能仍提供补丁。"
            )
        } else {
            phrase!(
                "Kubernetes 1.37 is the last release to support containerd 1.x, and the kubelet on {which} is newer.",
                "Kubernetes 1.37 是最后一个支持 containerd 1.x 的版本，而 {which} 的 kubelet 版本更高。",
                which = beyond
            )
        })
        // k3s and RKE2 bring their own build: `containerd://2.1.4-k3s2`.
        .fix(if releases.iter().all(|it| it.contains("-k3s")) {
            phrase!("Upgrade k3s or RKE2, which bundles its own containerd.", "升级 k3s 或 RKE2：containerd 随它一起更新。")
        } else {
            phrase!(
                "Upgrade to containerd 2.3 (supported until April 2028) one node at a time: drain, upgrade, check \
                /etc/containerd/config.toml, then uncordon.",
                "逐个节点升级到 containerd 2.3（维护至 2028 年 4 月）：排空、升级、检查 /etc/containerd/config.toml，再恢复调度。"
            )
        })
        .run(command!("kubectl get nodes -o wide").step(phrase!("each node's runtime version", "各节点的运行时")))
        .proof(evidence),
    )
}

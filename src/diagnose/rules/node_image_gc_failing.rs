//! A node cannot free disk space by removing images; disk pressure comes next.

use std::collections::BTreeSet;

use crate::catalogue::said::Said;
use crate::diagnose::families::log_findings::is_about;
use crate::diagnose::families::termination::shorten_message;
use crate::diagnose::read::recency::newest_event;
use crate::diagnose::rule::prelude::*;
use crate::model::event::Event;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!(
        "A node's disk is filling up, and image garbage collection cannot free enough space.",
        "节点磁盘将满，清理镜像也无法缓解。"
    ),
    needs: "kubectl get events -A; kubectl describe node …",
    check,
    explains: &[Link {
        effect: "node-disk-pressure",
        because: |_, cause, effect| {
            is_about(effect, &cause.subject)
                .then(|| phrase!("the kubelet could not free space before the disk filled up", "在磁盘写满之前，kubelet 没能腾出空间"))
        },
    }],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let nodes: BTreeSet<_> = cluster.events.iter().filter(failed).filter_map(|it| it.object.clone()).collect();
    nodes.iter().filter_map(|node| finding(cluster, node)).collect()
}

/// Every kubelet reports "invalid capacity 0 on image filesystem" once when it starts; that is harmless.
fn failed(event: &&Event) -> bool {
    let recent = event.age_secs.is_none_or(|it| it < 3600);
    matches!(event.reason.as_str(), "FreeDiskSpaceFailed" | "ImageGCFailed")
        && recent
        && !Said::KubeletStarting.is_in(&event.message)
        && event.object.as_ref().is_some_and(|it| it.kind == Kind::Node)
}

fn finding(cluster: &Cluster, node: &ObjectRef) -> Option<Finding> {
    let event = newest_event(cluster.events_about(node).filter(failed))?;
    let name = node.name.as_str();
    Some(
        Finding::warning(phrase!(
            "The disk on {name} is filling up, and image garbage collection cannot free enough space",
            "{name} 的磁盘将满，清理镜像也无法缓解",
            name = name
        ))
        .about(&ObjectRef::node(name))
        // Source: kubernetes/kubelet config/v1beta1/types.go: imageGCHighThresholdPercent.
        .why(phrase!(
            "The kubelet removes unused images at 85% disk usage by default, but could not free enough space. Either other \
            data is filling the disk (container logs, emptyDir volumes, host files) or all images are in use. Disk pressure \
            and evictions may follow. The kubelet reports: `{said}`.",
            "磁盘用量达到 85%（默认）时，kubelet 会清理未使用的镜像。它没能腾出足够的空间：占满磁盘的是别的内容（容器日志、emptyDir 卷、\
             主机文件），或所有镜像都在使用。接下来可能出现磁盘压力和驱逐。kubelet 报告：`{said}`。",
            said = shorten_message(event.message.trim_end_matches('.')),
        ))
        .fix(phrase!("Find and remove what is filling the disk, or expand the disk.", "找出并清理占用磁盘的内容，或扩大磁盘。"))
        .run(
            command!("df -h; df -i; du -xsh /var/log /var/lib/containerd /var/lib/kubelet/pods 2>/dev/null")
                .step_on(name, phrase!("what uses the most disk space", "占用磁盘最多的内容")),
        )
        .run(command!("kubectl describe node {name}", name).step(phrase!("does the node report DiskPressure now?", "是否已出现磁盘压力？")))
        .proof(Proof::new(event.span, phrase!("the kubelet's reason", "kubelet 报告的原因"))),
    )
}

//! The volume of a claim cannot be enlarged.

use std::collections::BTreeSet;

use crate::diagnose::families::termination::shorten_message;
use crate::diagnose::read::recency::newest_event;
use crate::diagnose::rule::prelude::*;
use crate::model::event::Event;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A volume cannot be expanded.", "卷扩容失败。"),
    needs: "kubectl get events, kubectl describe pvc …",
    check,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let claims: BTreeSet<_> = cluster.events.iter().filter(failed).filter_map(|it| it.object.clone()).collect();
    let failed = claims.iter().filter_map(|claim| finding(cluster, claim));
    failed.chain(cluster.others_of(&Kind::PersistentVolumeClaim).filter_map(half_way)).collect()
}

/// The disk has grown, and its file system waits for a pod. Source: external-resizer, `FileSystemResizePending`.
fn half_way(claim: &Other) -> Option<Finding> {
    let stated = claim.condition("FileSystemResizePending").filter(|it| it.status == "True")?;
    let (name, of) = (claim.id.name.as_str(), namespace_flag(&claim.id));
    Some(
        Finding::info(phrase!(
            "The disk for {name} was expanded, but its file system has not been resized yet",
            "{name} 的磁盘已扩大，文件系统尚未扩大",
            name = name
        ))
        .likely()
        .about(&claim.id)
        .why(phrase!(
            "The node resizes the file system while a pod has the volume mounted. Some drivers only do so on the next mount.",
            "节点在 Pod 挂载该卷时扩大文件系统；有些驱动要到下次挂载时才会扩大。"
        ))
        .fix(phrase!(
            "Start a pod that uses the claim, or restart the one that does.",
            "启动一个使用该 PVC 的 Pod，或重启正在使用它的 Pod。"
        ))
        .run(command!("kubectl describe pvc{of} {name}", of, name).step(phrase!("Used By: the pod to restart", "Used By：需要重启的 Pod")))
        .proof(Proof::new(stated.span, phrase!("waiting for a pod", "它在等待 Pod"))),
    )
}

/// Whether the event reports a failed resize. Sources: k8s.io/kubernetes pkg/kubelet/events; external-resizer pkg/util.
fn failed(event: &&Event) -> bool {
    matches!(event.reason.as_str(), "VolumeResizeFailed" | "FileSystemResizeFailed")
        && event.object.as_ref().is_some_and(|it| matches!(it.kind, Kind::PersistentVolumeClaim | Kind::Pod))
}

fn finding(cluster: &Cluster, id: &ObjectRef) -> Option<Finding> {
    let about = || cluster.events_about(id);
    let event = newest_event(about().filter(failed))?;
    let done = newest_event(about().filter(|it| matches!(it.reason.as_str(), "VolumeResizeSuccessful" | "FileSystemResizeSuccessful")));
    if done.is_some_and(|it| it.age_secs <= event.age_secs) {
        return None;
    }
    let (name, of) = (id.name.as_str(), namespace_flag(id));
    let resource = if id.kind == Kind::Pod { "pod" } else { "pvc" };
    let kind = if id.kind == Kind::Pod { phrase!("pod", "Pod") } else { phrase!("PVC", "PVC") };
    Some(
        Finding::warning(phrase!(
            "The volume for {kind} {name} cannot be expanded",
            "{kind} {name} 的卷扩容失败",
            kind = kind,
            name = name
        ))
        .about(id)
        .why(phrase!(
            "The volume keeps its current size and may fill up. The event reports: `{said}`.",
            "卷仍是原来的大小，可能会写满。事件原文：`{said}`。",
            said = shorten_message(&event.message),
        ))
        // Source: kubernetes.io, feature gate RecoverVolumeExpansionFailure.
        .fix(phrase!(
            "Fix the error in the message. Since 1.32, you \
                can also lower the request, as long as it stays above the volume's current size.",
            "修复消息中的错误。自 1.32 起也可以重新申请较小的容量，但必须大于卷的现有容量。"
        ))
        .run(
            command!("kubectl describe {resource}{of} {name}", resource, of, name)
                .step(phrase!("the resize conditions and events", "扩容的状况与事件")),
        )
        .run(
            command!("kubectl get storageclass")
                .step(phrase!("ALLOWVOLUMEEXPANSION for the claim's class", "其存储类的 ALLOWVOLUMEEXPANSION")),
        )
        .proof(Proof::new(event.span, phrase!("the event", "该事件"))),
    )
}

//! A claim waits for a `StorageClass` that does not exist.

use crate::catalogue::said::Said;
use crate::diagnose::rule::prelude::*;
use crate::model::query::storage::{pending_claims, pending_event, state_line, storage_class};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A claim names a StorageClass that does not exist.", "PVC 指定的 StorageClass 不存在。"),
    needs: "kubectl describe pvc …, kubectl get pvc,sc",
    check: |cluster| pending_claims(cluster).iter().filter_map(|claim| finding(cluster, claim)).collect(),
    explains: crate::diagnose::families::storage_links::WAITING_PODS,
    ..Rule::DEFAULT
};

fn finding(cluster: &Cluster, claim: &Other) -> Option<Finding> {
    let class = storage_class(claim)?;
    let name = claim.id.name.as_str();
    let last_event = pending_event(cluster, claim).filter(|it| Said::ClassMissing.is_in(&it.message));
    let proof = match last_event {
        Some(event) => Proof::new(event.span, phrase!("the class was not found", "找不到该存储类"))
            .and(state_line(claim), phrase!("the claim is Pending", "PVC 处于等待状态")),
        None => {
            // A volume created by hand may name a class that has no object.
            let list = cluster.scope.covering(&Kind::StorageClass, None)?;
            let made = |kind| {
                cluster.others_of(kind).any(|it| it.id.name == class || crate::model::query::storage::storage_class(it) == Some(class))
            };
            if made(&Kind::StorageClass) || made(&Kind::PersistentVolume) {
                return None;
            }
            Proof::new(state_line(claim), phrase!("the claim requests class {class}", "它指定了存储类 {class}", class = class))
                .and(list.span, phrase!("that class is not in the list", "列表中没有这个存储类"))
        }
    };
    let near: Vec<&str> = cluster.others_of(&Kind::StorageClass).map(|it| it.id.name.as_str()).collect();
    let why = if near.is_empty() {
        phrase!("A volume can only be provisioned by the StorageClass that the claim requests.", "只有 PVC 指定的存储类才能为它创建卷。")
    } else {
        phrase!(
            "A volume can only be provisioned by the StorageClass that the claim requests, and {class} does not exist. \
            Existing classes: {near}.",
            "只有 PVC 指定的存储类才能为它创建卷，而 {class} 不存在。现有：{near}。",
            class = class,
            near = crate::model::query::pods::list_names(near.into_iter())
        )
    };
    Some(
        Finding::critical(phrase!(
            "PVC {name} is waiting for StorageClass {class}, which does not exist",
            "PVC {name} 等待的 StorageClass {class} 不存在",
            name = name,
            class = class
        ))
        .confidence(if last_event.is_some() { Confidence::Certain } else { Confidence::Likely })
        .about(&claim.id)
        .why(why)
        // Source: kubernetes/kubernetes pkg/apis/core/validation: the spec of a claim is immutable.
        .fix(phrase!(
            "Create the StorageClass, or recreate the claim with an existing one. A claim's class cannot be changed.",
            "创建该存储类，或用现有的存储类重建 PVC：PVC 的存储类不能修改。"
        ))
        .run(command!("kubectl get storageclass").step(phrase!("the existing classes", "现有的存储类")))
        .run(
            command!("kubectl describe pvc{of} {name}", of = namespace_flag(&claim.id), name)
                .step(phrase!("the claim's class and events", "它的存储类与事件")),
        )
        .proof(proof),
    )
}

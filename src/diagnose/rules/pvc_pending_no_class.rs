//! A claim without a `StorageClass` needs a volume created by hand, and there is none.

use crate::catalogue::said::Said;
use crate::diagnose::families::termination::join_sentences;
use crate::diagnose::rule::prelude::*;
use crate::model::query::storage::{pending_claims, pending_event, state_line, storage_class, storage_field, volume_status};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A claim has no StorageClass and no matching volume.", "未指定存储类的 PVC 找不到可用的卷。"),
    needs: "kubectl describe pvc …, kubectl get pvc,pv",
    check: |cluster| pending_claims(cluster).iter().filter_map(|claim| finding(cluster, claim)).collect(),
    explains: crate::diagnose::families::storage_links::WAITING_PODS,
    ..Rule::DEFAULT
};

fn finding(cluster: &Cluster, claim: &Other) -> Option<Finding> {
    let name = claim.id.name.as_str();
    let last_event = pending_event(cluster, claim);
    let proof = match last_event {
        Some(event) if Said::NoClass.is_in(&event.message) => {
            Proof::new(event.span, phrase!("no matching volume, and no class to provision one", "没有可用的卷，也没有能创建卷的存储类"))
                .and(state_line(claim), phrase!("the claim is Pending", "PVC 处于等待状态"))
        }
        Some(_) => return None,
        // Without an event: the table says that it has no class, and the volumes are all in use.
        None => {
            let list = cluster.scope.covering(&Kind::PersistentVolume, None)?;
            let columns = claim.fields.contains_key("STATUS")
                && storage_class(claim).is_none()
                && storage_field(claim, ["VOLUME", "Volume", "spec.volumeName"]).is_none();
            let free = cluster.others_of(&Kind::PersistentVolume).any(|it| volume_status(it) == "Available");
            if !columns || free {
                return None;
            }
            Proof::new(state_line(claim), phrase!("the claim is Pending and shows no class", "它在等待，且未显示存储类"))
                .and(list.span, phrase!("no volume in the list is Available", "列表中没有 Available 的卷"))
        }
    };
    let default = cluster.others_of(&Kind::StorageClass).find(|it| it.fields.contains_key("DEFAULT"));
    // Source: kubernetes.io, feature gate RetroactiveDefaultStorageClass: since 1.26 a claim that leaves the class open gets the default later.
    let why = match default {
        Some(class) => phrase!(
            "The claim has no StorageClass, so it needs a manually created volume, and none matches. The default class \
            {class} does not apply because the claim sets `storageClassName: \"\"`.",
            "它没有存储类，只能使用手工创建的卷，而没有合适的。默认存储类 {class} 不适用：该 PVC 写了 \
            `storageClassName: \"\"`。",
            class = class.id.name
        ),
        None => phrase!(
            "The claim has no StorageClass, so no volume is provisioned. It needs an Available PersistentVolume with the \
            right size and access mode, and there is none.",
            "它没有存储类，因此不会自动创建卷。它需要容量和访问模式都合适的 Available 状态的 PersistentVolume，而现\
            在没有。",
        ),
    };
    let why = match taken_volume(cluster, claim) {
        Some(taken) => join_sentences(&why, &taken),
        None => why,
    };
    Some(
        Finding::critical(phrase!(
            "PVC {name} has no StorageClass, and no matching volume is available",
            "PVC {name} 没有 StorageClass，也没有可用的卷",
            name = name
        ))
        .confidence(if last_event.is_some() { Confidence::Certain } else { Confidence::Likely })
        .about(&claim.id)
        .why(why)
        .fix(phrase!(
            "Recreate the claim with an existing StorageClass, or create a matching PersistentVolume.",
            "用现有的存储类重建该 PVC，或创建一个符合要求的 PersistentVolume。"
        ))
        .run(
            command!("kubectl get pv,storageclass")
                .step(phrase!("available volumes, and which class is the default", "空闲的卷，以及哪个存储类是默认")),
        )
        .run(
            command!("kubectl get pvc{of} {name} -o yaml", of = namespace_flag(&claim.id), name)
                .step(phrase!("the claim's size, access modes and `storageClassName`", "它的大小、访问模式与 `storageClassName`")),
        )
        .proof(proof),
    )
}

/// Names the claim that holds the only volume without a class.
fn taken_volume(cluster: &Cluster, claim: &Other) -> Option<Phrase> {
    let mut volumes = cluster.others_of(&Kind::PersistentVolume).filter(|it| storage_class(it).is_none());
    let volume = volumes.next().filter(|it| volumes.next().is_none() && matches!(volume_status(it), "Bound" | "Released"))?;
    let holder = storage_field(volume, ["CLAIM", "Claim", "spec.claimRef.name"])?.value.as_str();
    let is_other = holder.rsplit('/').next() != Some(claim.id.name.as_str()) && volume_status(volume) == "Bound";
    Some(if is_other {
        phrase!(
            "The only such volume, {volume}, is already bound to the claim {holder}.",
            "唯一这样的卷 {volume} 已绑定到 PVC {holder}。",
            volume = volume.id.name,
            holder = holder
        )
    } else {
        phrase!(
            "The only such volume, {volume}, is still reserved for the deleted claim {holder}.",
            "唯一这样的卷 {volume} 仍为已删除的 PVC {holder} 保留。",
            volume = volume.id.name,
            holder = holder
        )
    })
}

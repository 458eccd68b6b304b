//! Released volumes: their claims are gone, and the reclaim policy decides whether their data is kept or deleted.

use crate::diagnose::rule::prelude::*;
use crate::model::query::pods::list_names;
use crate::model::query::storage::{state_line, storage_field, volume_status};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("Volumes remain after their claims were deleted.", "PVC 已删除，但卷仍然存在。"),
    needs: "kubectl get pv",
    check,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let released = || cluster.others_of(&Kind::PersistentVolume).filter(|it| volume_status(it) == "Released");
    let by_policy = |wanted: &[&str]| released().filter(|it| wanted.contains(&policy(it))).collect::<Vec<_>>();
    kept(&by_policy(&["Retain"])).into_iter().chain(deleted(&by_policy(&["Delete", "Recycle"]))).collect()
}

fn policy(volume: &Other) -> &str {
    storage_field(volume, ["RECLAIM POLICY", "Reclaim Policy", "spec.persistentVolumeReclaimPolicy"]).map_or("", |it| it.value.as_str())
}

/// Volumes of any other policy. Source: sig-storage-lib-external-provisioner, `shouldDelete`: their deletion is retried until it succeeds.
fn deleted(volumes: &[&Other]) -> Option<Finding> {
    let name = volumes.first()?.id.name.as_str();
    let words = Words {
        title: phrase!(
            "{n} released ‹volume is being deleted along with its|volumes are being deleted along with their› data: {which}",
            "有 {n} 个没有 PVC 的卷正在连同数据一起删除：{which}",
            n = volumes.len(),
            which = list_names(volumes.iter().map(|it| it.id.name.as_str()))
        ),
        why: phrase!(
            "The reclaim policy is not Retain, so the storage driver deletes the volumes, retrying until it succeeds. If a \
            volume stays Released for long, its deletion is failing.",
            "它们的回收策略不是 Retain，因此存储驱动会删除它们，失败则不断重试。长时间停留在 Released 的卷，说明删除一直失败。"
        ),
        fix: phrase!(
            "If you still need the data, patch each volume now: `kubectl patch pv {name} -p '{policy}'`. Otherwise, check \
            the VolumeFailedDelete event to see what is blocking deletion.",
            "如果还需要数据，请立即逐个保留：`kubectl patch pv {name} -p '{policy}'`。否则查看 VolumeFailedDelete 事\
            件，其中有删除失败的原因。",
            name = name,
            policy = r#"{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}"#
        ),
        step: phrase!("why the volume has not been deleted, and its former claim", "为何尚未删除，以及它原属哪个 PVC"),
        note: phrase!("the claim is gone, and the volume is due for deletion", "PVC 已不在，卷将被删除"),
    };
    finding(volumes, words)
}

fn kept(volumes: &[&Other]) -> Option<Finding> {
    let words = Words {
        title: phrase!(
            "{n} ‹volume is|volumes are› retained without a claim: {which}",
            "有 {n} 个卷没有 PVC 但被保留：{which}",
            n = volumes.len(),
            which = list_names(volumes.iter().map(|it| it.id.name.as_str()))
        ),
        why: phrase!(
            "The Retain reclaim policy keeps a volume and its data after the claim is deleted. This is by design, but no new \
            claim can bind to a Released volume.",
            "回收策略 Retain 会在 PVC 删除后保留卷及其数据。这符合预期，但新的 PVC 无法绑定 Released 的卷。"
        ),
        fix: phrase!(
            "To reuse the data, remove `spec.claimRef` from the volume and create a claim that names it in `volumeName`. \
            Its disk takes up space for as long as you keep it.",
            "要重新使用数据，先去掉该卷的 `spec.claimRef`，再创建以 `volumeName` 指定它的 PVC。保留期间，其磁盘会一直占用空间。"
        ),
        step: phrase!("the volume's former claim and where its data is stored", "它原属哪个 PVC，数据存放在哪里"),
        note: phrase!("the claim is gone, and the volume is retained", "PVC 已不在，卷被保留"),
    };
    finding(volumes, words)
}

struct Words {
    title: Phrase,
    why: Phrase,
    fix: Phrase,
    step: Phrase,
    note: Phrase,
}

fn finding(volumes: &[&Other], words: Words) -> Option<Finding> {
    let (first, rest) = volumes.split_first()?;
    let evidence = rest
        .iter()
        .take(4)
        .fold(Proof::new(state_line(first), words.note.clone()), |proof, it| proof.and(state_line(it), words.note.clone()));
    Some(
        Finding::info(words.title)
            .about(&first.id)
            .also(rest.iter().map(|it| it.id.clone()).collect())
            .why(words.why)
            .fix(words.fix)
            .run(command!("kubectl describe pv {name}", name = first.id.name).step(words.step))
            .proof(evidence),
    )
}

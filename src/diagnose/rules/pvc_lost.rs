//! A claim whose volume is gone, or a volume that could not be reclaimed.

use crate::diagnose::rule::prelude::*;
use crate::model::query::storage::{state_line, storage_field, volume_status};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A claim has lost its volume.", "PVC 绑定的卷已不存在。"),
    needs: "kubectl get pvc -A, kubectl get pv",
    check,
    explains: crate::diagnose::families::storage_links::WAITING_PODS,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let claims = cluster.others_of(&Kind::PersistentVolumeClaim).filter(|it| volume_status(it) == "Lost");
    claims.chain(cluster.others_of(&Kind::PersistentVolume).filter(|it| volume_status(it) == "Failed")).map(finding).collect()
}

fn finding(other: &Other) -> Finding {
    let name = other.id.name.as_str();
    let claim = other.id.kind == Kind::PersistentVolumeClaim;
    let volume = storage_field(other, ["VOLUME", "Volume", "spec.volumeName"]).map_or("", |it| it.value.as_str());
    let (title, why, fix) = if claim {
        (
            phrase!(
                "PVC {name} is Lost: its volume {volume} no longer exists",
                "PVC {name} 处于 Lost 状态：它的卷 {volume} 已不存在",
                name = name,
                volume = volume
            ),
            phrase!(
                "The PersistentVolume was deleted while the claim was bound to it, so pods that use the claim cannot start. The \
                data may still exist on the storage backend.",
                "PersistentVolume 在 PVC 仍绑定时被删除。使用该 PVC 的 Pod 无法启动；数据可能还在存储端。"
            ),
            // Source: kubernetes/kubernetes pkg/controller/volume/persistentvolume/pv_controller.go, syncBoundClaim: a claimRef without the
            // uid of the claim leaves it Lost.
            phrase!(
                "If the disk still exists, recreate its PersistentVolume with the same name and no `claimRef`, and the claim \
                will rebind. Otherwise, restore a backup to a new claim.",
                "如果磁盘还在，为它创建同名的 PersistentVolume，不要写 `claimRef`：PVC 会重新绑定。否则把备份恢复到新的 \
                PVC。"
            ),
        )
    } else {
        (
            phrase!("Volume {name} is Failed: it could not be reclaimed", "卷 {name} 处于 Failed 状态：回收失败", name = name),
            phrase!(
                "The volume's claim is gone, but the backing disk could not be deleted and still takes up space.",
                "它的 PVC 已删除，但后端磁盘清理失败，仍占用空间。"
            ),
            phrase!("Fix the error in the volume's status message.", "修复该卷状态消息中的错误。"),
        )
    };
    let command = if claim {
        command!("kubectl describe pvc{of} {name}", of = namespace_flag(&other.id), name)
    } else {
        command!("kubectl describe pv {name}", name)
    };
    Finding::with_severity(if claim { Severity::Critical } else { Severity::Warning }, title)
        .about(&other.id)
        .why(why)
        .fix(fix)
        .run(command.step(phrase!("the status message and events", "它的消息与事件")))
        .proof(Proof::new(state_line(other), phrase!("the status", "它的状态")))
}

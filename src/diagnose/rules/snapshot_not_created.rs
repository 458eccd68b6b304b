//! A snapshot waits for a CSI driver that does not create it.

use crate::base::span::Span;
use crate::diagnose::rule::prelude::*;
use crate::model::event::Event;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A CSI driver has not created a requested volume snapshot.", "卷快照一直等待驱动创建。"),
    needs: "kubectl describe volumesnapshot …",
    check,
    ..Rule::DEFAULT
};

/// Most storage takes seconds, some copies the whole disk.
const GRACE_SECS: i64 = 600;

/// Source: external-snapshotter, `snapshot_controller.go`: `Waiting for a snapshot NAMESPACE/NAME to be created by the CSI driver.`
fn check(cluster: &Cluster) -> Vec<Finding> {
    cluster
        .events
        .iter()
        .filter_map(|event| {
            let name = event.message.strip_prefix("Waiting for a snapshot ")?.split_once(" to be created")?.0;
            let (namespace, bare) = name.split_once('/')?;
            let id = ObjectRef::namespaced(Kind::Other("VolumeSnapshot".into()), namespace, bare);
            let waited = event.first_age_secs.or(event.age_secs).is_some_and(|it| it >= GRACE_SECS);
            let is_explanation = |it: &&Event| {
                matches!(
                    it.reason.as_str(),
                    "SnapshotCreated" | "SnapshotReady" | "SnapshotCreationFailed" | "SnapshotContentCreationFailed"
                ) && (it.object.as_ref() == Some(&id) || it.message.contains(name))
            };
            let shown = cluster.others.get(&id);
            let ready = shown.is_some_and(|it| it.field_text(&["READYTOUSE", "Status.Ready To Use", "status.readyToUse"]) == "true");
            if !waited || ready || cluster.events.iter().any(|it| is_explanation(&it)) {
                return None;
            }
            Some(finding(&id, event.span))
        })
        .collect()
}

fn finding(id: &ObjectRef, event: Span) -> Finding {
    let (name, of) = (id.name.as_str(), namespace_flag(id));
    Finding::warning(phrase!("Snapshot {name} is waiting for its CSI driver", "快照 {name} 在等待 CSI 驱动创建", name = name))
        .likely()
        .about(id)
        .why(phrase!(
            "The snapshot-controller has handed the request to the driver, but no snapshot was created. The driver's csi-snapshotter \
            sidecar is missing or cannot reach the API server, or the storage backend is rejecting the request.",
            "snapshot-controller 已把请求交给驱动，但快照没有创建。驱动的 csi-snapshotter 边车容器不存在或无法访问 API 服务器，或存储后\
             端拒绝了请求。"
        ))
        .fix(phrase!(
            "Install a version of the driver's csi-snapshotter that matches the snapshot CRDs, or fix the errors in its log.",
            "安装该驱动的 csi-snapshotter（版本须与快照 CRD 匹配），或修复其日志中的错误。"
        ))
        .run(command!("kubectl get pods -A").step(phrase!("whether the driver's controller pod is running", "驱动的控制器 Pod 是否在运行")))
        .run(command!("kubectl describe volumesnapshotcontents").step(phrase!("errors reported by the driver", "驱动报告的错误")))
        .run(command!("kubectl describe volumesnapshot{of} {name}", of, name).step(phrase!("the latest event", "最新的事件")))
        .proof(Proof::new(event, phrase!("waiting for the driver", "它在等待驱动")))
}

//! The provisioner of a claim's class tried to create the volume and failed.

use crate::catalogue::said::Said;
use crate::diagnose::families::termination::shorten_message;
use crate::diagnose::rule::prelude::*;
use crate::model::query::storage::{pending_claims, pending_event, state_line};

pub(super) const DEPTH: Depth = Depth::Failure;

pub(super) const RULE: Rule = Rule {
    summary: text!("A provisioner failed to create a volume.", "制备器创建卷失败。"),
    needs: "kubectl describe pvc …, kubectl get events",
    check: |cluster| pending_claims(cluster).iter().filter_map(|claim| finding(cluster, claim)).collect(),
    explains: crate::diagnose::families::storage_links::WAITING_PODS,
    ..Rule::DEFAULT
};

fn finding(cluster: &Cluster, claim: &Other) -> Option<Finding> {
    let name = crate::model::query::storage::claim_name(claim);
    // Source: sig-storage-lib-external-provisioner controller/controller.go.
    let event = pending_event(cluster, claim).filter(|it| it.reason == "ProvisioningFailed" && !Said::ClassMissing.is_in(&it.message))?;
    Some(
        Finding::critical(phrase!("Volume provisioning failed for PVC {name}", "无法为 PVC {name} 创建卷", name = name))
            .about(&claim.id)
            .why(phrase!(
                "The volume could not be created: `{said}`.",
                "无法创建卷：`{said}`。",
                said = shorten_message(event.message.trim_end_matches('.'))
            ))
            .fix(phrase!(
                "Fix the error in the event. If it gives no reason, check the log of the driver's controller.",
                "修复事件中的错误。如果其中没有说明原因，再查看驱动控制器的日志。"
            ))
            .run(
                command!("kubectl describe pvc{of} {name}", of = namespace_flag(&claim.id), name)
                    .step(phrase!("the full error message", "完整的错误消息")),
            )
            .run(
                command!("kubectl get deploy,sts,ds -A")
                    .step(phrase!("the driver's controller, if you need its log", "驱动控制器在哪里，以便需要时查看日志")),
            )
            .proof(
                Proof::new(event.span, phrase!("the provisioner's error", "制备器的错误"))
                    .and(state_line(claim), phrase!("the claim is Pending", "PVC 处于等待状态")),
            ),
    )
}

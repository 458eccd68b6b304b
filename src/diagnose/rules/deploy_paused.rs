//! A Deployment is paused: later changes to its pods wait, and nothing else looks wrong.

use crate::diagnose::rule::prelude::*;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A Deployment is paused.", "Deployment 已暂停。"),
    needs: "kubectl describe deployment …; kubectl get deployments -A -o yaml",
    check: |cluster| cluster.others_of(&Kind::Deployment).filter_map(finding).collect(),
    ..Rule::DEFAULT
};

fn finding(it: &Other) -> Option<Finding> {
    let name = it.id.name.as_str();
    // Source: kubernetes, pkg/controller/deployment/sync.go: without a progress deadline, or after it has passed, only `spec.paused` shows
    // the pause.
    let field = it.field(&["spec.paused"]).filter(|it| it.value == "true").map(|it| it.span);
    let paused = field.or_else(|| it.condition("Progressing").filter(|it| it.reason == "DeploymentPaused").map(|it| it.span))?;
    // Pods of an older version, although nothing replaces them. The API omits the number of new ones if it is 0.
    let waiting = it.replicas().filter(|it| it.created.unwrap_or(it.ready) > it.updated.unwrap_or(0));
    let of = namespace_flag(&it.id);
    let proof = Proof::new(paused, phrase!("paused", "它已暂停"));
    let (draft, proof) = match waiting {
        Some(pods) => (
            Finding::warning(phrase!(
                "{name} is paused: its latest version is not fully rolled out",
                "{name} 已暂停：最新版本尚未全部发布",
                name = name
            ))
            .why(phrase!(
                "{old} ‹pod is|pods are› still running an older version and will not be replaced until the Deployment is resumed.",
                "仍在运行旧版本的 Pod：{old} 个。恢复之前不会被替换。",
                old = pods.created.unwrap_or(pods.ready).saturating_sub(pods.updated.unwrap_or(0))
            )),
            proof.and(pods.span, phrase!("the pod count, and how many are up to date", "Pod 总数与已更新的数量")),
        ),
        None => (
            Finding::info(phrase!("{name} is paused: changes will not be rolled out", "{name} 已暂停：对 Pod 的修改不会生效", name = name))
                .why(phrase!(
                    "The Deployment can still be scaled, but a new image or setting will not reach its pods until it is resumed.",
                    "它仍可扩缩容，但新的镜像或配置在恢复之前不会应用到任何 Pod。"
                )),
            proof,
        ),
    };
    Some(
        draft
            .about(&it.id)
            .fix(phrase!(
                "Find out who paused the Deployment; it may have been a progressive delivery tool. To resume, run `kubectl \
                rollout resume deployment{of} {name}`.",
                "先确认是谁暂停的，也可能是渐进式交付工具。恢复：`kubectl rollout resume deployment{of} {name}`。",
                of = of,
                name = name
            ))
            .run(
                command!("kubectl get deployment{of} {name} -o yaml --show-managed-fields", of, name)
                    .step(phrase!("who paused it, and when", "是谁在何时暂停的")),
            )
            .proof(proof),
    )
}

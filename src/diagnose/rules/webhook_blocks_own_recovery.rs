//! A webhook blocks the creation of its own pods.

use crate::catalogue::webhook_call::FailedCall;
use crate::diagnose::families::webhook::{self, Failure};
use crate::diagnose::rule::prelude::*;
use crate::model::event::Event;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A webhook blocks its own pods.", "Webhook 阻止了它自己的 Pod 启动。"),
    needs: "kubectl get events -A",
    check,
    explains: &[Link { effect: "webhook-backend-down", because: SAME }],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let mut res = Vec::new();
    for it in webhook::failing_webhooks(cluster, Failure::Backend).into_iter().filter(|it| !it.ignored) {
        let Some(service) = &it.service else { continue };
        let Some(namespace) = service.namespace.as_deref() else { continue };
        // The refused object belongs to the Service, by namespace and the first part of the name.
        let first = |name: &str| name.split('-').next().unwrap_or_default().to_owned();
        let own = |event: &&Event| {
            let refused = FailedCall::read(&event.message).is_some_and(|call| call.webhook == it.name)
                && event.age_secs.is_none_or(|age| age <= 3600);
            refused
                && event
                    .object
                    .as_ref()
                    .is_some_and(|of| of.namespace.as_deref() == Some(namespace) && first(&of.name) == first(&service.name))
        };
        let Some(event) = cluster.events.iter().find(own) else { continue };
        let mut next = vec![
            command!("kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations -o yaml")
                .step(phrase!("which configuration contains the webhook", "哪个配置包含它")),
        ];
        if let Some(configuration) = webhook::configuration(cluster, it.name) {
            let (kind, name) = (configuration.kind.plural(), configuration.name.as_str());
            // Each copy gets its own name, so that a second run does not overwrite the first copy with nothing.
            next.push(
                command!("kubectl get {kind} {name} -o yaml > webhook-$(date +%s).yaml && kubectl delete {kind} {name}", kind, name).step(
                    phrase!(
                        "backs up and deletes the configuration so that the webhook's pods can start; its checks are disabled until \
                        you reapply the file",
                        "先把配置保存到文件，再将其删除，让它的 Pod 得以启动；用该文件恢复之前，不会执行它的检查"
                    ),
                ),
            );
        }
        res.push(
            Finding::critical(phrase!(
                "Webhook {name} blocks its own pods and cannot recover on its own",
                "Webhook {name} 拒绝了它自己的 Pod：无法自行恢复",
                name = it.name
            ))
            .about(service)
            .also(event.object.iter().cloned().collect())
            .why(phrase!(
                "New pods in {namespace} must be admitted by a webhook that itself runs in {namespace}. None of its pods is running, \
                so no new pod can be admitted. Waiting will not resolve this deadlock.",
                "{namespace} 中新建的 Pod 必须经过一个 Webhook 批准，而该 Webhook 自己的 Pod 就在 {namespace} 中。它们都\
                没有运行，因此无法批准任何新 Pod：等待没有用。",
                namespace = namespace,
            ))
            // Source: k8s.io/api core/v1/well_known_labels.go.
            .fix(phrase!(
                "Back up the webhook configuration, delete it, wait for the pods to start, then reapply it. Its checks are disabled \
                in the meantime. Then exclude {namespace} in its namespaceSelector (label kubernetes.io/metadata.name).",
                "把该 Webhook 配置保存到文件后删除，待 Pod 启动后再用该文件恢复；在此期间不会执行它的检查。\
                之后在 namespaceSelector 中排除 {namespace}（标签 kubernetes.io/metadata.name）。",
                namespace = namespace,
            ))
            .steps(next)
            .proof(Proof::new(event.span, phrase!("the webhook's own pod is rejected", "被拒绝的正是 Webhook 自己的 Pod"))),
        );
    }
    res
}

const SAME: Because =
    |_, cause, effect| (cause.subject == effect.subject).then(|| phrase!("the webhook blocks its own pods", "它拒绝了自己的 Pod"));

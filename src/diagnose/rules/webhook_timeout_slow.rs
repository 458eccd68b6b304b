//! An admission webhook answers too late.

use crate::diagnose::families::refused_pods::rejected_by_webhook;
use crate::diagnose::families::webhook::{self, Failure};
use crate::diagnose::rule::prelude::*;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("An admission webhook times out.", "准入 Webhook 应答超时。"),
    needs: "kubectl get events -A, or the error of kubectl apply",
    check,
    explains: &[Link { effect: "deploy-rollout-stuck", because: rejected_by_webhook }],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    // Source: k8s.io/api admissionregistration/v1/types.go.
    let why = phrase!(
        "The webhook did not respond within `timeoutSeconds`. Either its pods are overloaded, or traffic from the control plane to \
        the pod network is being dropped (by a firewall on the webhook's port, a broken overlay or a NetworkPolicy).",
        "Webhook 没有在 `timeoutSeconds` 内应答。要么它的 Pod 过载，要么控制平面节点到 Pod 网络的报文被丢弃（防火墙拦截 Webhook 端口、覆\
         盖网络故障、NetworkPolicy）。",
    );
    let fix = || {
        phrase!(
            "Call the webhook from a control-plane node. A slow response suggests overload. No response suggests a network problem: \
            allow traffic from the control plane to the webhook's pod port.",
            "在控制平面节点上调用它。应答缓慢多半是过载；完全没有应答多半是网络不通：放通控制平面节点到 Webhook Pod 的端口。",
        )
    };
    let all = webhook::failing_webhooks(cluster, Failure::Slow);
    all.iter()
        .filter_map(|it| {
            webhook::finding(cluster, it, phrase!("Webhook {name} is timing out", "Webhook {name} 应答超时", name = it.name), &why, fix())
        })
        .collect()
}

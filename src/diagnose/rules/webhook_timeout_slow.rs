//! An admission webhook answers too late.

use crate::diagnose::families::webhook::{self, Failure};
use crate::diagnose::rule::prelude::*;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("An admission webhook answers too late.", "准入 Webhook 应答超时。"),
    needs: "kubectl get events -A, or the error of kubectl apply",
    check,
    explains: &[Link { effect: "deploy-rollout-stuck", because: crate::diagnose::families::causal_links::refused_pods }],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    // Source: k8s.io/api admissionregistration/v1/types.go.
    let why = phrase!(
        "The API server waits for its answer for `timeoutSeconds` at most. Either its pods are overloaded, or \
        packets from the control-plane node to the pod network are dropped (a firewall on the port of the \
        webhook, a broken overlay, a NetworkPolicy).",
        "API 服务器最多等待 `timeoutSeconds`。要么它的 Pod 过载，要么控制平面节点到 Pod 网络的报文被丢弃（防火墙\
        拦截 Webhook 端口、覆盖网络故障、NetworkPolicy）。",
    );
    let fix = || {
        phrase!(
            "Call it from a control-plane node. An answer after seconds means overload; no answer means the network: \
            open the port from control-plane nodes to the pods of the webhook.",
            "在控制平面节点上调用它。几秒后才应答说明过载；完全没有应答说明网络不通：放通控制平面节点到 Webhook Pod \
            的端口。",
        )
    };
    let all = webhook::failing_webhooks(cluster, Failure::Slow);
    all.iter()
        .filter_map(|it| {
            webhook::finding(
                cluster,
                it,
                phrase!("Webhook {name} answers too late", "Webhook {name} 应答超时", name = it.name),
                &why,
                fix(),
            )
        })
        .collect()
}

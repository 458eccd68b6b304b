//! A webhook presents a certificate that the API server does not trust.

use crate::diagnose::families::refused_pods::rejected_by_webhook;
use crate::diagnose::families::webhook::{self, Failure};
use crate::diagnose::rule::prelude::*;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("An admission webhook's certificate is not trusted.", "准入 Webhook 的证书不受信任。"),
    needs: "kubectl get events -A, or the error of kubectl apply",
    check,
    explains: &[Link { effect: "deploy-rollout-stuck", because: rejected_by_webhook }],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    // Source: cert-manager/cert-manager pkg/controller/cainjector.
    let why = phrase!(
        "The webhook's caBundle does not match the certificate that its pods serve, or the certificate has expired or is for a \
        different Service. Usually the certificate was renewed but the caBundle was not updated (with cert-manager, cainjector does \
        this).",
        "其配置中的 caBundle 与 Pod 提供的证书不匹配，或证书已过期、属于其他 Service。常见于证书重新签发后，caBundle 没有更新（\
         cert-manager 由 cainjector 完成）。",
    );
    let fix = || {
        phrase!(
            "Check that cainjector (or the operator that issues the certificate) is running. Then compare caBundle with the \
            certificate's Secret, and restart the webhook's pods to reload the certificate.",
            "检查 cainjector（或签发证书的 Operator）是否在运行；再比对 caBundle 与证书 Secret，并重启 Webhook 的 \
            Pod 使其加载新证书。",
        )
    };
    let all = webhook::failing_webhooks(cluster, Failure::Certificate);
    all.iter()
        .filter_map(|it| {
            webhook::finding(
                cluster,
                it,
                phrase!(
                    "The API server does not trust the certificate of webhook {name}",
                    "API 服务器不信任 Webhook {name} 的证书",
                    name = it.name
                ),
                &why,
                fix(),
            )
        })
        .collect()
}

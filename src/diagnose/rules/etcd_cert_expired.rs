//! etcd, or a client or peer of it, rejects a certificate.

use crate::catalogue::stated::states;
use crate::diagnose::families::log_findings;
use crate::diagnose::rule::prelude::*;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!(
        "A certificate used between etcd and its peers or clients is being rejected.",
        "etcd 与其他成员或客户端之间的证书被拒绝。"
    ),
    needs: "kubectl logs -n kube-system etcd-…",
    check,
    explains: &[
        Link { effect: "etcd-crashloop", because: SAME },
        Link { effect: "x509-expired", because: ASKS },
        Link { effect: "apiserver-etcd-refused", because: ASKS },
    ],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let facts = log_findings::current_facts(cluster, "etcd-cert-expired");
    // A single rejected connection may be a client without a certificate, such as a metrics scraper. An expiry counts at once.
    let expired = facts.iter().any(|it| states("x509-expired", &it.message));
    let Some(first) = facts.first().filter(|_| expired || log_findings::line_count(&facts) >= MIN_LINES) else { return Vec::new() };
    let who = log_findings::log_names(&facts);
    let node = first.name.as_deref().and_then(|it| it.strip_prefix("etcd-")).unwrap_or("control-plane");
    let title = if expired {
        phrase!("{who}: a certificate has expired", "{who}：证书已过期", who = who)
    } else {
        phrase!("{who}: connections fail because of a bad certificate", "{who}：证书无效，连接失败", who = who)
    };
    log_findings::finding(
        cluster,
        &facts,
        Finding::with_severity(if expired { Severity::Critical } else { Severity::Warning }, title)
            .confidence(if expired { Confidence::Certain } else { Confidence::Likely })
            .why(phrase!(
                "The log shows \"{said}\". Members (port 2380) and API servers (port 2379) need certificates signed by the \
                etcd CA. If a certificate has expired or was signed by another CA, the member drops out of the quorum, or the \
                API server cannot use etcd.",
                "日志：“{said}”。其他成员（端口 2380）和 API 服务器（端口 2379）需要 etcd 自有 CA 签发的证书。证书过期或\
                来自别的 CA 时，成员会脱离法定人数，API 服务器无法使用 etcd。",
                said = log_findings::excerpt(&first.message),
            ))
            // Source: kubernetes.io, "Certificate Management with kubeadm".
            .fix(phrase!(
                "Run `kubeadm certs renew all` and restart the static pods, one control-plane node at a time. If no \
                certificate has expired, compare the issuers with /etc/kubernetes/pki/etcd/ca.crt.",
                "在每个控制平面节点上执行 `kubeadm certs renew all`，再逐个节点重启静态 Pod。若证书没有过期，则核对签发\
                者与 /etc/kubernetes/pki/etcd/ca.crt。",
            ))
            .run(
                command!(
                    "for f in server peer healthcheck-client; do openssl x509 -noout -subject -issuer -enddate -in \
                /etc/kubernetes/pki/etcd/$f.crt; done"
                )
                .step_on(node, phrase!("on each member: the validity dates and issuers", "各成员证书的日期与签发者")),
            )
            .run(
                command!("kubectl get pods -n kube-system -l component=etcd -o wide")
                    .step(phrase!("which members are ready", "哪些成员就绪")),
            ),
    )
}

const SAME: Because = |cluster, cause, effect| {
    log_findings::is_about_pod(cluster, cause, &effect.subject)
        .then(|| phrase!("the log shows rejected certificates", "日志显示证书被拒绝"))
};

const ASKS: Because = |cluster, _, effect| {
    let quoted = |at| effect.evidence.iter().any(|it| it.span == at);
    let asks = cluster.logs.iter().any(|it| quoted(it.last_span) && it.message.contains(":2379") && it.message.contains("certificate"));
    asks.then(|| phrase!("this certificate is used on connections to etcd on port 2379", "连接 etcd 的 2379 端口时使用的正是这个证书"))
};

/// Fewer lines than this may be a coincidence.
const MIN_LINES: u64 = 3;

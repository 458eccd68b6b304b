//! A Certificate of cert-manager is not issued, or an ACME check for one fails.

use crate::base::i18n::Text;
use crate::diagnose::families::termination::{join_sentences, shorten_message};
use crate::diagnose::rule::prelude::*;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A cert-manager Certificate is not ready.", "cert-manager 的 Certificate 未就绪。"),
    needs: "kubectl get certificates -A",
    check,
    explains: &[
        Link { effect: "certmanager-not-ready", because: STEP },
        Link {
            effect: "ingress-tls-missing",
            because: |cluster, cause, effect| {
                let secret = secret(cluster.others.get(&cause.subject)?)?;
                let same = effect.also.iter().any(|id| id.name == secret && id.namespace == cause.subject.namespace);
                same.then(|| {
                    phrase!(
                        "cert-manager writes this Secret when the certificate is issued",
                        "证书签发后，cert-manager 才会写入这个 Secret"
                    )
                })
            },
        },
    ],
    ..Rule::DEFAULT
};

/// A challenge may take some minutes.
const GRACE_SECS: i64 = 600;

fn check(cluster: &Cluster) -> Vec<Finding> {
    let found = cluster.others.values().filter_map(|it| {
        let kind = it.id.kind.name().to_ascii_lowercase();
        match kind.split('.').next()? {
            "certificate" | "certificates" | "cert" | "certs" => finding(cluster, it),
            "challenge" | "challenges" | "order" | "orders" => refused(it),
            _ => None,
        }
    });
    found.collect()
}

// The name of an order begins with that of its certificate, the name of a challenge with that of its order.
const STEP: Because = |_, cause, effect| {
    let (cause, effect) = (&cause.subject, &effect.subject);
    let its =
        cause.namespace == effect.namespace && cause.name.strip_prefix(effect.name.as_str()).is_some_and(|rest| rest.starts_with('-'));
    its.then(|| phrase!("the Certificate is waiting for this challenge", "它等待的正是这项校验"))
};

/// The Secret that the certificate is for.
fn secret(it: &Other) -> Option<&str> {
    it.field(&["SECRET", "spec.secretName"]).map(|it| it.value.as_str())
}

/// Substrings of the reason in a challenge or order, each with its meaning and fix. The last entry is the fallback. Source: cert-manager,
/// pkg/controller/acmechallenges, pkg/issuer/acme, pkg/controller/certificates/trigger.
static CHECKS: &[(&[&str], Text, Text)] = &[
    (
        &["self check GET", "wrong status code"],
        text!(
            "cert-manager's self-check cannot fetch the challenge URL. The DNS name points elsewhere, port 80 is not routed to \
            the ingress controller, no controller serves the solver's ingress class, or the load balancer is unreachable from \
            inside the cluster.",
            "cert-manager 会先自行访问校验地址，但没有成功：域名指向别处、80 端口没有通到 Ingress 控制器、solver 的 \
            Ingress 类没有控制器处理，或从集群内部访问不到负载均衡。"
        ),
        text!(
            "Request `http://DOMAIN/.well-known/acme-challenge/` from outside the cluster and from a pod. If only the pod's \
            request fails, make the load balancer reachable from inside. If both fail, fix the DNS record, port 80 or the \
            ingress class.",
            "分别从外部和 Pod 内访问 `http://DOMAIN/.well-known/acme-challenge/`。若只有 Pod 内失败，\
            让负载均衡器可从集群内访问；若都失败，修正 DNS 记录、80 端口或 Ingress 类。"
        ),
    ),
    (
        &["ateLimited", "rate limit", "too many "],
        text!("The issuer's rate limit for this domain has been reached.", "该域名已达到签发者的速率限制。"),
        text!(
            "Wait until the time given in the message. Use the issuer's staging environment for testing in the meantime.",
            "等到消息中所述的时间；期间可用签发者的 staging 服务测试。"
        ),
    ),
    (
        &["DNS record", "DNS-01", "dns-01", "zone"],
        text!(
            "The challenge's TXT record is not visible: the solver cannot create it, or creates it in the wrong zone.",
            "校验所需的 TXT 记录还不可见：solver 无法写入，或写到了别的区域。"
        ),
        text!("Check the DNS solver's credentials and the zone's name servers.", "检查 DNS solver 的凭据与该区域的域名服务器。"),
    ),
    (
        &[""],
        text!("cert-manager reports:", "cert-manager 报告："),
        text!(
            "Fix the reported error. After a failed order, cert-manager backs off for at least an hour; `cmctl renew NAME` \
            retries immediately.",
            "修复报告的错误。Order 失败后，cert-manager 至少等一小时才重试；`cmctl renew NAME` 可立即重试。"
        ),
    ),
];

/// A challenge or order that says why it fails.
fn refused(it: &Other) -> Option<Finding> {
    let reason = it.fields.get("status.reason")?;
    let state = it.fields.get("status.state").map_or("", |it| it.value.as_str());
    let (_, why, fix) = CHECKS.iter().find(|(words, _, _)| words.iter().any(|word| reason.value.contains(word)))?;
    let name = it.fields.get("spec.dnsName").map_or(it.id.name.as_str(), |it| it.value.as_str());
    (!matches!(state, "valid" | "ready" | "processing")).then(|| {
        Finding::warning(phrase!(
            "The ACME challenge for {name} is failing, so no certificate is issued",
            "{name} 的 ACME 校验没有通过，因此证书未签发",
            name = name
        ))
        .about(&it.id)
        .why(join_sentences(&why.phrase(), &Phrase::untranslated(shorten_message(&reason.value))))
        .fix(fix.phrase())
        .run(
            command!("kubectl get ingress,pods -A -o wide -l acme.cert-manager.io/http01-solver=true")
                .step(phrase!("the solver pod, and the class and address of its Ingress", "solver 的 Pod，以及其 Ingress 的类与地址")),
        )
        .proof(Proof::new(reason.span, phrase!("cert-manager's message", "cert-manager 的消息")))
    })
}

fn finding(cluster: &Cluster, it: &Other) -> Option<Finding> {
    let secret = secret(it)?;
    let stated = it.condition("Ready");
    let cell = it.fields.get("READY").map(|it| (it.value.as_str(), it.span));
    let (ready, span) = cell.or_else(|| stated.as_ref().map(|it| (it.status, it.span)))?;
    // Where only this object is shown, its own time stamps are the only clock.
    let clock = it.fields.contains_key("AGE") || !(cluster.pods.is_empty() && cluster.nodes.is_empty());
    if ready != "False" || clock && cluster.age_of(it).is_some_and(|it| it < GRACE_SECS) {
        return None;
    }
    let (name, of) = (it.id.name.as_str(), namespace_flag(&it.id));
    let details = stated.map_or("", |it| it.message);
    let why = phrase!(
        "Secret {secret} is missing, or still holds the old certificate, which will expire. Usually the ACME challenge cannot \
        reach the cluster (DNS record, port 80, ingress class), the issuer is not ready, or its rate limit has been reached.",
        "Secret {secret} 不存在，或仍是旧证书，直到过期。常见原因：ACME 校验无法访问集群（DNS 记录、80 端口、Ingress 类）、签发者未就\
         绪，或达到签发者的速率限制。",
        secret = secret,
    );
    Some(
        Finding::warning(phrase!("Certificate {name} has not been issued", "证书 {name} 没有签发", name = name))
            .about(&it.id)
            .why(if details.is_empty() { why } else { join_sentences(&why, &Phrase::untranslated(shorten_message(details))) })
            .fix(phrase!(
                "Follow the chain Certificate → CertificateRequest → Order → Challenge. The last object that exists shows the reason.",
                "沿着 Certificate → CertificateRequest → Order → Challenge 查看：链上最后一个存在的对象会说明原因。"
            ))
            .run(
                command!("kubectl describe certificaterequests,orders,challenges{of}", of)
                    .step(phrase!("which step failed, and the issuer's response", "哪一步失败，签发者如何应答")),
            )
            .run(command!("kubectl get clusterissuers,issuers -A").step(phrase!("whether the issuer is ready", "签发者是否就绪")))
            .proof(Proof::new(span, phrase!("not ready", "未就绪"))),
    )
}

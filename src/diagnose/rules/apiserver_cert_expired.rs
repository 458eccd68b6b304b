//! kubectl refuses the certificate of the API server: it has expired or is not valid yet. `kubeadm certs check-expiration` lists those of
//! the whole control plane, with `<invalid>` as the residual time of expired ones.

use crate::base::time::Stamp;
use crate::catalogue::validity::Validity;
use crate::diagnose::commands::is_managed_host;
use crate::diagnose::families::log_findings;
use crate::diagnose::families::node_trouble::{lost_together, ready_changed};
use crate::diagnose::families::termination::join_sentences;
use crate::diagnose::kubectl_errors;
use crate::diagnose::rule::prelude::*;
use crate::model::cluster::MessageClass;
use crate::model::log_fact::LogFact;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("The API server certificate has expired.", "API 服务器的证书已过期。"),
    needs: "any kubectl command; kubeadm certs check-expiration",
    check,
    explains: &[
        Link { effect: "kubectl-unauthorized", because: both_expired },
        Link { effect: "node-all-notready-same-time", because: expired_then },
    ],
    ..Rule::DEFAULT
};

/// Entries for a certificate whose validity has not begun.
const NOT_YET_VALID: [&str; 2] = ["kubeadm-cert-not-yet-valid", "x509-not-yet-valid"];

fn check(cluster: &Cluster) -> Vec<Finding> {
    let errors = kubectl_errors::messages_where(cluster, |it| kubectl_errors::is_connection_error_of(it, MessageClass::CertificateExpired));
    let listed = log_findings::current_facts(cluster, "kubeadm-cert-expired");
    let Some(first) = errors.first() else { return of_list(cluster, &listed) };
    let address = kubectl_errors::server_address(cluster, &errors);
    let at = kubectl_errors::server_name(address.as_deref());
    let target = kubectl_errors::server_argument(address.as_deref());
    let validity = Validity::read(&first.text);
    let (mut title, mut why, mut fix) = words(validity, at);
    if address.is_none() && validity.ended.is_some() {
        title = phrase!("The API server certificate has expired", "API 服务器的证书已过期");
    }
    // Before Go 1.14, the message does not say which end of the validity was missed.
    let is_ambiguous = validity.now.is_none() && listed.is_empty();
    let early = cluster.logs.iter().find(|it| is_ambiguous && NOT_YET_VALID.contains(&it.signature.as_str()));
    if early.is_some() {
        (title, why, fix) = wrong_clock();
    } else if is_ambiguous {
        title = phrase!("The API server certificate has expired or is not yet valid", "API 服务器的证书已过期或尚未生效");
        fix = join_sentences(
            &phrase!("Check the clocks first. If they are correct, renew the certificates.", "先检查时钟；如果时钟正确，再续期证书。"),
            &fix,
        );
    }
    if address.as_deref().is_some_and(|it| is_managed_host(kubectl_errors::host_of(it))) {
        (why, fix) = managed_words(validity);
    }
    let next = vec![
        command!("kubeadm certs check-expiration; date").step_at(
            kubectl_errors::control_plane(cluster, address.as_deref()),
            phrase!(
                "on each control-plane node: expired certificates and the current time",
                "在每个控制平面节点上执行：查看过期的证书和当前时间"
            ),
        ),
        command!("curl -kvI --max-time 5 https://{target} 2>&1 | grep -e date: -e subject: -e issuer:", target)
            .step(phrase!("the certificate actually being served", "实际使用的证书")),
    ];
    let mut found = kubectl_errors::finding(cluster, &errors, Finding::critical(title).why(why).fix(fix).steps(next));
    if let (Some(found), Some(fact)) = (found.first_mut(), listed.first()) {
        found.evidence = found.evidence.clone().and(fact.span, expired());
    }
    if let (Some(found), Some(fact)) = (found.first_mut(), early) {
        found.evidence = found.evidence.clone().and(fact.last_span, phrase!("not yet valid", "尚未生效"));
    }
    found
}

/// Reason and fix if a cloud provider runs the control plane.
fn managed_words(validity: Validity<'_>) -> (Phrase, Phrase) {
    let mut why = phrase!(
        "The cloud provider manages this certificate. This machine's clock may be wrong, or a proxy or an outdated endpoint may be \
        serving a different certificate.",
        "该证书由云厂商管理。可能是本机时钟不准，也可能是代理或过时的端点提供了另一张证书。"
    );
    if let Some(now) = validity.now {
        why = join_sentences(&why, &phrase!("The clock reads {now}.", "本机时钟是 {now}。", now = now));
    }
    let fix = phrase!(
        "Check this machine's clock, any HTTPS proxy, and the endpoint in your kubeconfig. If all are correct, follow the \
        provider's certificate rotation procedure or contact its support.",
        "检查本机时钟、HTTPS 代理和 kubeconfig 中的端点。如果都正确，按云厂商的流程轮换证书，或联系其技术支持。"
    );
    (why, fix)
}

/// Title, reason and fix if another line shows that a certificate is not valid yet.
fn wrong_clock() -> (Phrase, Phrase, Phrase) {
    (
        phrase!("The API server certificate is not yet valid: a clock is wrong", "API 服务器的证书尚未生效：有时钟不准"),
        phrase!(
            "kubectl prints the same error for an expired and a not-yet-valid certificate. Another line shows that the \
            validity period has not started.",
            "kubectl 的报错既可能指过期，也可能指未生效；另一行表明证书尚未生效。"
        ),
        synchronise_clocks(),
    )
}

fn synchronise_clocks() -> Phrase {
    phrase!(
        "Synchronise the clocks on this machine and the control plane (NTP) before issuing new certificates.",
        "先用 NTP 校准本机和控制平面节点的时钟，再考虑重新签发证书。"
    )
}

/// The finding if the text has only the output of `kubeadm certs check-expiration`.
fn of_list(cluster: &Cluster, listed: &[&LogFact]) -> Vec<Finding> {
    let (_, why, fix) = words(Validity::default(), "");
    let mut found = log_findings::finding(
        cluster,
        listed,
        Finding::critical(phrase!(
            "{n} control-plane ‹certificate has|certificates have› expired",
            "控制平面有 {n} 个证书已过期",
            n = log_findings::line_count(listed)
        ))
        .why(why)
        .fix(fix)
        .run(command!("kubeadm certs check-expiration; date").step_at(
            kubectl_errors::control_plane(cluster, None),
            phrase!("repeat on the other control-plane nodes, and check the clock", "在其他控制平面节点上同样检查；时钟是否正确？"),
        )),
    );
    for (it, fact) in found.iter_mut().zip(listed) {
        it.evidence = Proof::new(fact.span, expired()).and(fact.last_span, expired());
    }
    found
}

fn expired() -> Phrase {
    phrase!("expired: `<invalid>`", "已过期：`<invalid>`")
}

/// kubeadm issues client and server certificates together, for one year.
fn both_expired(_: &Cluster, _: &Finding, _: &Finding) -> Option<Phrase> {
    Some(phrase!(
        "kubeadm issues client and server certificates together, so they expire together",
        "kubeadm 同时签发客户端和服务端证书，它们也同时过期"
    ))
}

/// The nodes stopped reporting within an hour after it expired.
fn expired_then(cluster: &Cluster, _: &Finding, _: &Finding) -> Option<Phrase> {
    let errors = kubectl_errors::messages_where(cluster, |it| kubectl_errors::is_connection_error_of(it, MessageClass::CertificateExpired));
    let until = errors.iter().find_map(|it| Stamp::parse(Validity::read(&it.text).ended?))?;
    let since = lost_together(cluster).into_iter().find_map(ready_changed)?;
    (0..3600)
        .contains(&(since - until.0))
        .then(|| phrase!("the nodes stopped reporting when the certificate expired", "节点正是在它过期时停止上报的"))
}

/// Title, reason and fix.
fn words(validity: Validity<'_>, at: &str) -> (Phrase, Phrase, Phrase) {
    if let Some(from) = validity.begins {
        let now = validity.now.unwrap_or("?");
        return (
            phrase!("The API server certificate ({at}) is not yet valid: a clock is wrong", "{at} 的证书尚未生效：有时钟不准", at = at),
            phrase!(
                "The certificate is valid from {from}, but this machine's clock reads {now}. Either this clock is behind, or \
                the issuing machine's clock was ahead.",
                "证书从 {from} 起有效，而本机时钟是 {now}。要么本机时钟慢了，要么签发时的时钟快了。",
                from = from,
                now = now
            ),
            synchronise_clocks(),
        );
    }
    let mut why = phrase!(
        "kubeadm certificates last one year and are renewed automatically only during an upgrade. Running pods are unaffected, \
        but clients that verify the certificate, including kubelets and controllers, cannot use the API.",
        "kubeadm 签发的证书有效期为一年，只在升级时自动续期。已运行的 Pod 不受影响，但校验证书的客户端（包括 kubelet \
        和控制器）都无法使用 API。"
    );
    if let (Some(until), Some(now)) = (validity.ended, validity.now) {
        let dates = phrase!(
            "The certificate expired at {until}; this machine's clock reads {now}.",
            "证书已在 {until} 过期；本机时钟是 {now}。",
            until = until,
            now = now
        );
        why = join_sentences(&dates, &why);
    }
    (
        phrase!("The API server certificate has expired ({at})", "API 服务器 {at} 的证书已过期", at = at),
        why,
        // Source: kubernetes.io, "kubeadm certs"; k3s-io/k3s discussion 10024.
        phrase!(
            "Run `kubeadm certs renew all` on one control-plane node at a time, restart the four static pods (move their \
            manifests out of /etc/kubernetes/manifests for 20 seconds, then back) and switch to the new admin.conf. k3s and \
            RKE2 renew their certificates when their service restarts.",
            "在控制平面节点上逐个执行 `kubeadm certs renew all`，重启四个静态 Pod（把清单移出 \
            /etc/kubernetes/manifests 约 20 秒后移回），并改用新的 admin.conf。k3s 和 RKE2 在重启服务时自动续期。",
        ),
    )
}

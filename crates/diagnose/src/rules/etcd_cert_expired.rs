//! etcd, or a client or peer of it, rejects a certificate.

use porthole_catalogue::stated::states;

use crate::families::log_findings;
use crate::prelude::*;
use crate::texts::rules_etcd_cert_expired as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl logs -n kube-system etcd-…",
    depth: Depth::Cause,
    site: &[Site::Etcd],
    tags: &[Tag::BlocksApi],
    check,
    explains: &[Consequence::new("x509-expired", ASKS), Consequence::new("apiserver-etcd-refused", ASKS)],
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let facts: Vec<_> = input.logs_meaning("etcd-cert-expired").collect();
    // A single rejected connection may be a client without a certificate, such as a metrics scraper. An expiry counts at once.
    let expired = facts.iter().any(|it| states("x509-expired", &it.message));
    let Some(first) = facts.first().filter(|_| expired || log_findings::line_count(&facts) >= MIN_LINES) else { return Vec::new() };
    let who = log_findings::log_names(&facts);
    let node = first.name.as_deref().and_then(|it| it.strip_prefix("etcd-")).unwrap_or("control-plane");
    let title = if expired { say!(title_certificate_expired, who) } else { say!(title_connections_fail, who) };
    log_findings::finding(
        input,
        &facts,
        Candidate::with_severity(if expired { Severity::Critical } else { Severity::Warning }, title)
            .confidence(if expired { Confidence::Certain } else { Confidence::Likely })
            .why(say!(why, said = log_findings::excerpt(&first.message)))
            // Source: kubernetes.io, "Certificate Management with kubeadm".
            .fix(say!(fix))
            .run(
                command!(
                    "for f in server peer healthcheck-client; do openssl x509 -noout -subject -issuer -enddate -in \
                /etc/kubernetes/pki/etcd/$f.crt; done"
                )
                .suggest_on(node, say!(shows_each_member)),
            )
            .run(command!("kubectl get pods -n kube-system -l component=etcd -o wide").suggest(say!(shows_members_ready))),
    )
}

const ASKS: Because = |input, _, effect| {
    let quoted = |at| effect.evidence.iter().any(|it| it.span == at);
    let asks = input.logs().any(|it| quoted(it.last_span) && it.message.contains(":2379") && it.message.contains("certificate"));
    asks.then(|| say!(certificate_used_connections))
};

/// Fewer lines than this may be a coincidence.
const MIN_LINES: u64 = 3;

//! A Certificate of cert-manager is not issued, or an ACME check for one fails.

use crate::families::termination::shorten_message;
use crate::prelude::*;
use crate::texts::rules_certmanager_not_ready as texts;
use crate::wording::AnyText;

pub(super) const RULE: Rule =
    Rule { summary: texts::summary(), needs: "kubectl get certificates -A", depth: Depth::Cause, is_symptom: true, check, ..Rule::DEFAULT };

/// A challenge may take some minutes.
const GRACE_SECS: i64 = 600;

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let found = input.others.values().filter_map(|it| {
        let kind = it.id.kind.name().to_ascii_lowercase();
        match kind.split('.').next()? {
            "certificate" | "certificates" | "cert" | "certs" => finding(input, it),
            "challenge" | "challenges" | "order" | "orders" => refused(it),
            _ => None,
        }
    });
    found.collect()
}

/// The Secret that the certificate is for.
fn secret(it: &Other) -> Option<&str> {
    it.at("spec.secretName").map(|it| it.value.as_str())
}

/// Substrings of the reason in a challenge or order, each with its meaning and fix. The last entry is the fallback. Source: cert-manager,
/// pkg/controller/acmechallenges, pkg/issuer/acme, pkg/controller/certificates/trigger.
static CHECKS: &[(&[&str], AnyText, AnyText)] = &[
    (&["self check GET", "wrong status code"], &texts::why_cert_manager(), &texts::why_request_http()),
    (&["ateLimited", "rate limit", "too many "], &texts::why_issuer_rate(), &texts::fix_wait_until()),
    (&["DNS record", "DNS-01", "dns-01", "zone"], &texts::why_challenge_txt(), &texts::fix_check_dns()),
    (&[""], &texts::cert_manager_reports(), &texts::fix_fix_reported()),
];

/// A challenge or order that says why it fails.
fn refused(it: &Other) -> Option<Candidate> {
    let reason = it.at("status.reason")?;
    let state = it.at("status.state").map_or("", |it| it.value.as_str());
    let (_, why, fix) = CHECKS.iter().find(|(words, _, _)| words.iter().any(|word| reason.value.contains(word)))?;
    let name = it.at("spec.dnsName").map_or(it.id.name.as_str(), |it| it.value.as_str());
    (!matches!(state, "valid" | "ready" | "processing")).then(|| {
        Candidate::warning(say!(title_acme_challenge, name))
            .about(&it.id)
            .why(why.wording().then(&Wording::value(shorten_message(&reason.value))))
            .fix(fix.wording())
            .run(command!("kubectl get ingress,pods -A -o wide -l acme.cert-manager.io/http01-solver=true").suggest(say!(shows_solver_pod)))
            .proof(Proof::new(reason.span, say!(note_cert_manager)))
    })
}

fn finding(cluster: &Cluster, it: &Other) -> Option<Candidate> {
    let secret = secret(it)?;
    let stated = it.condition("Ready");
    let (ready, span) = it.condition_status("Ready")?;
    // Where only this object is shown, its own time stamps are the only clock.
    let clock = it.at("summary.age").is_some() || !(cluster.pods.is_empty() && cluster.nodes.is_empty());
    if ready != "False" || clock && cluster.age_of(it).is_some_and(|it| it < GRACE_SECS) {
        return None;
    }
    let (name, of) = (it.id.name.as_str(), namespace_flag(&it.id));
    let details = stated.map_or("", |it| it.message);
    let why = say!(why_secret_missing, secret);
    Some(
        Candidate::warning(say!(title_certificate_not, name))
            .about(&it.id)
            .why(if details.is_empty() { why } else { why.then(&Wording::value(shorten_message(details))) })
            .fix(say!(fix_follow_chain))
            .run(command!("kubectl describe certificaterequests,orders,challenges{of}", of).suggest(say!(shows_step_failed)))
            .run(command!("kubectl get clusterissuers,issuers -A").suggest(say!(shows_issuer_ready)))
            .proof(Proof::new(span, say!(note_not_ready))),
    )
}

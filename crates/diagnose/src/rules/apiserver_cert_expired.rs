//! kubectl refuses the certificate of the API server: it has expired or is not valid yet. `kubeadm certs check-expiration` lists those of
//! the whole control plane, with `<invalid>` as the residual time of expired ones.

use porthole_base::time::Stamp;
use porthole_catalogue::validity::Validity;
use porthole_model::cluster::MessageClass;
use porthole_model::log_fact::LogFact;

use crate::command::complete::is_managed_host;
use crate::families::kubectl_errors;
use crate::families::log_findings;
use crate::families::node_trouble::{lost_together, ready_changed};
use crate::prelude::*;
use crate::texts::rules_apiserver_cert_expired as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "any kubectl command; kubeadm certs check-expiration",
    depth: Depth::Cause,
    site: &[Site::ApiServer],
    tags: &[Tag::BlocksApi, Tag::Outage],
    check,
    explains: &[Consequence::new("kubectl-unauthorized", both_expired), Consequence::new("node-all-notready-same-time", expired_then)],
    ..Rule::DEFAULT
};

/// Entries for a certificate whose validity has not begun.
const NOT_YET_VALID: [&str; 2] = ["kubeadm-cert-not-yet-valid", "x509-not-yet-valid"];

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let errors = input.messages_where(|it| kubectl_errors::is_connection_error_of(it, MessageClass::CertificateExpired));
    let listed: Vec<_> = input.logs_meaning("kubeadm-cert-expired").collect();
    let Some(first) = errors.first() else { return of_list(input, &listed) };
    let address = kubectl_errors::server_address(input, &errors);
    let at = kubectl_errors::server_name(address.as_deref());
    let target = kubectl_errors::server_argument(address.as_deref());
    let validity = Validity::read(&first.text);
    let (mut title, mut why, mut fix) = words(validity, at);
    if address.is_none() && validity.ended.is_some() {
        title = say!(title_api_server);
    }
    // Before Go 1.14, the message does not say which end of the validity was missed.
    let is_ambiguous = validity.now.is_none() && listed.is_empty();
    let early = input.logs().find(|it| is_ambiguous && NOT_YET_VALID.contains(&it.signature.as_str()));
    if early.is_some() {
        (title, why, fix) = wrong_clock();
    } else if is_ambiguous {
        title = say!(title_api_server_not);
        fix = say!(fix_check_clocks).then(&fix);
    }
    if address.as_deref().is_some_and(|it| is_managed_host(kubectl_errors::host_of(it))) {
        (why, fix) = managed_words(validity);
    }
    let next = vec![
        command!("kubeadm certs check-expiration; date")
            .suggest_at(kubectl_errors::control_plane(input, address.as_deref()), say!(shows_each_control)),
        command!("curl -kvI --max-time 5 https://{target} 2>&1 | grep -e date: -e subject: -e issuer:", target)
            .suggest(say!(shows_certificate_actually)),
    ];
    let mut found = kubectl_errors::candidates(input, &errors, Candidate::critical(title).why(why).fix(fix).steps(next));
    if let (Some(found), Some(fact)) = (found.first_mut(), listed.first()) {
        found.evidence = found.evidence.clone().and(fact.span, expired());
    }
    if let (Some(found), Some(fact)) = (found.first_mut(), early) {
        found.evidence = found.evidence.clone().and(fact.last_span, say!(note));
    }
    found
}

/// Reason and fix if a cloud provider runs the control plane.
fn managed_words(validity: Validity<'_>) -> (Wording, Wording) {
    let mut why = say!(why_cloud_provider);
    if let Some(now) = validity.now {
        why = why.then(&say!(why_clock_reads, now));
    }
    let fix = say!(fix_check_machine);
    (why, fix)
}

/// Title, reason and fix if another line shows that a certificate is not valid yet.
fn wrong_clock() -> (Wording, Wording, Wording) {
    (say!(api_server_certificate), say!(why_kubectl_prints), synchronise_clocks())
}

fn synchronise_clocks() -> Wording {
    say!(why_synchronise_clocks)
}

/// The finding if the text has only the output of `kubeadm certs check-expiration`.
fn of_list(cluster: &Cluster, listed: &[&LogFact]) -> Vec<Candidate> {
    let (_, why, fix) = words(Validity::default(), "");
    let mut found = log_findings::finding(
        cluster,
        listed,
        Candidate::critical(say!(title_control_plane, n = log_findings::line_count(listed))).why(why).fix(fix).run(
            command!("kubeadm certs check-expiration; date")
                .suggest_at(kubectl_errors::control_plane(cluster, None), say!(shows_repeat_other)),
        ),
    );
    for (it, fact) in found.iter_mut().zip(listed) {
        it.evidence = Proof::new(fact.span, expired()).and(fact.last_span, expired());
    }
    found
}

fn expired() -> Wording {
    say!(expired_invalid)
}

/// kubeadm issues client and server certificates together, for one year.
fn both_expired(_: &Input<'_>, _: &Candidate, _: &Candidate) -> Option<Wording> {
    Some(say!(kubeadm_issues_client))
}

/// The nodes stopped reporting within an hour after it expired.
fn expired_then(input: &Input<'_>, _: &Candidate, _: &Candidate) -> Option<Wording> {
    let errors = input.messages_where(|it| kubectl_errors::is_connection_error_of(it, MessageClass::CertificateExpired));
    let until = errors.iter().find_map(|it| Stamp::parse(Validity::read(&it.text).ended?))?;
    let since = lost_together(input).into_iter().find_map(ready_changed)?;
    (0..3600).contains(&(since - until.0)).then(|| say!(nodes_stopped_reporting))
}

/// Title, reason and fix.
fn words(validity: Validity<'_>, at: &str) -> (Wording, Wording, Wording) {
    if let Some(from) = validity.begins {
        let now = validity.now.unwrap_or("?");
        return (say!(title_not_yet_valid, at), say!(why_certificate_valid, from, now), synchronise_clocks());
    }
    let mut why = say!(why_kubeadm_certificates);
    if let (Some(until), Some(now)) = (validity.ended, validity.now) {
        let dates = say!(why_certificate_expired, until, now);
        why = dates.then(&why);
    }
    (
        say!(api_server_certificate_expired, at),
        why,
        // Source: kubernetes.io, "kubeadm certs"; k3s-io/k3s discussion 10024.
        say!(fix_run_kubeadm),
    )
}

//! The API server's certificate does not include the address that kubectl uses.

use porthole_model::cluster::MessageClass;

use crate::families::kubectl_errors;
use crate::prelude::*;
use crate::texts::rules_apiserver_cert_san_missing as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "any kubectl command",
    depth: Depth::Cause,
    site: &[Site::ApiServer],
    tags: &[Tag::BlocksApi, Tag::Outage],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let errors = input.messages_where(|it| {
        let other_name = ["certificate is valid for", "doesn't contain any IP SANs", "doesn't match the"];
        kubectl_errors::is_connection_error_of(it, MessageClass::Certificate) && other_name.iter().any(|words| it.text.contains(words))
    });
    let Some(first) = errors.first() else { return Vec::new() };
    let address = kubectl_errors::server_address(input, &errors);
    // The message ends with the address that was requested.
    let requested_host = first.text.rsplit_once(", not ").and_then(|(_, rest)| rest.split([' ', '"']).next()).filter(|it| !it.is_empty());
    let host = requested_host.unwrap_or_else(|| kubectl_errors::host_of(kubectl_errors::server_name(address.as_deref())));
    let names = first.text.split_once("valid for ").and_then(|(_, rest)| rest.split_once(", not ")).map_or("", |(names, _)| names);
    // Go checks the name before the CA, so the message says nothing about trust. Source: golang/go src/crypto/x509/verify.go.
    let mut why = say!(why_typically_happens);
    if !names.is_empty() {
        why = say!(why_certificate_valid, names).then(&why);
    }
    let next = vec![
        kubectl_errors::show_kubeconfig(),
        command!("openssl x509 -noout -ext subjectAltName -in /etc/kubernetes/pki/apiserver.crt")
            .suggest_at(kubectl_errors::control_plane(input, address.as_deref()), say!(shows)),
    ];
    kubectl_errors::candidates(input, &errors, Candidate::warning(say!(title, host)).why(why).fix(say!(fix, host)).steps(next))
}

//! kubectl does not trust the CA that signed the certificate of the API server.

use porthole_model::cluster::MessageClass;

use crate::families::kubectl_errors;
use crate::prelude::*;
use crate::texts::rules_unknown_authority as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "any kubectl command",
    depth: Depth::Cause,
    site: &[Site::Kubectl, Site::ApiServer],
    tags: &[Tag::BlocksKubectl, Tag::Outage],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let errors = input.messages_where(|it| kubectl_errors::is_connection_error_of(it, MessageClass::CertificateUnknown));
    let address = kubectl_errors::server_address(input, &errors);
    let at = kubectl_errors::server_name(address.as_deref());
    let target = kubectl_errors::server_argument(address.as_deref());
    // All CAs of kubeadm are called `kubernetes`: only the key identifiers tell them apart.
    let next = vec![
        kubectl_errors::show_kubeconfig(),
        command!(
            "openssl s_client -connect {target} </dev/null 2>/dev/null | openssl x509 -noout -text | grep -A1 -e Issuer: -e \
                'Authority Key'",
            target
        )
        .suggest(say!(shows_issuer_server)),
        command!(
            "kubectl config view --minify --raw --flatten -o jsonpath='{{.clusters[0].cluster.certificate-authority-data}}' | base64 -d | \
            openssl x509 -noout -text | grep -A1 'Subject Key'"
        )
        .suggest(say!(shows_key_identifier)),
    ];
    kubectl_errors::candidates(input, &errors, Candidate::warning(say!(title, at)).why(say!(why)).fix(say!(fix)).steps(next))
}

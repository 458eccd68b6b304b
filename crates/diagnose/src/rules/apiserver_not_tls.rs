//! kubectl uses HTTPS, but the server answers in plain HTTP.

use porthole_model::cluster::MessageClass;

use crate::families::kubectl_errors;
use crate::prelude::*;
use crate::texts::rules_apiserver_not_tls as texts;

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
    let errors = input.messages_where(|it| kubectl_errors::is_connection_error_of(it, MessageClass::NotTls));
    let address = kubectl_errors::server_address(input, &errors);
    let at = kubectl_errors::server_name(address.as_deref());
    let target = kubectl_errors::server_argument(address.as_deref());
    let next = vec![kubectl_errors::show_kubeconfig(), command!("curl -sv --max-time 5 http://{target}/", target).suggest(say!(shows))];
    kubectl_errors::candidates(input, &errors, Candidate::warning(say!(title, at)).why(say!(why)).fix(say!(fix)).steps(next))
}

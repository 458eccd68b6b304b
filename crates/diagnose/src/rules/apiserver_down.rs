//! kubectl cannot reach the API server: the connection is refused or times out, or the name is unknown.

use porthole_catalogue::connection::Failure;
use porthole_model::cluster::{KubectlMessage, MessageClass};

use crate::families::kubectl_errors;
use crate::prelude::*;
use crate::texts::rules_apiserver_down as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "any kubectl command",
    depth: Depth::State,
    restates: &[
        "kube-server-refused",
        "kube-server-localhost",
        "kube-server-timeout",
        "kube-server-no-route",
        "kube-server-unknown-host",
        "kube-server-eof",
        "kube-server-handshake-timeout",
        "reflector-unreachable",
        "kubectl-openapi-download",
        "api-server-refused-by-port",
    ],
    site: &[Site::Kubectl, Site::ApiServer],
    tags: &[Tag::BlocksApi, Tag::Outage],
    check,
    explains: &[
        Consequence::new("apiserver-unavailable", SAME),
        Consequence::new("node-all-notready-same-time", crate::families::consequences::nobody_listens),
        Consequence::new("kubelet-api-unreachable", SAME),
    ],
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let errors = input.messages_where(|it| {
        matches!(it.class, MessageClass::Refused | MessageClass::Timeout | MessageClass::Unreachable)
            && kubectl_errors::is_connection_error(it)
    });
    let Some(first) = errors.first() else { return Vec::new() };
    let address = kubectl_errors::server_address(input, &errors);
    let at = kubectl_errors::server_name(address.as_deref());
    let host = kubectl_errors::host_of(at);
    let (title, why, fix) = words(first, at, host);
    let mut next = Vec::new();
    // A name that this machine cannot resolve says nothing about the cluster.
    let is_resolved = !Failure::read(&first.text).is_some_and(Failure::is_of_name);
    if let Some(address) = address.as_deref().filter(|_| is_resolved) {
        next.push(command!("curl -k --max-time 5 {url}", url = format!("https://{address}/livez")).suggest(say!(shows_no_response)));
    }
    if is_resolved {
        next.push(
            command!("crictl ps -a --name 'kube-apiserver|etcd'")
                .suggest_at(kubectl_errors::control_plane(input, address.as_deref()), say!(shows_each_control)),
        );
    }
    next.push(kubectl_errors::show_kubeconfig());
    let severity = if is_resolved { Severity::Critical } else { Severity::Warning };
    kubectl_errors::candidates(input, &errors, Candidate::with_severity(severity, title).why(why).fix(fix).steps(next))
}

// In one paste some commands time out while the load balancer refuses others.
const SAME: Because = |_, _, _| Some(say!(same_server_different));

fn words(error: &KubectlMessage, at: &str, host: &str) -> (Wording, Wording, Wording) {
    let failure = Failure::read(&error.text);
    let title = if at == kubectl_errors::server_name(None) { say!(title_kubectl_cannot) } else { say!(title_kubectl_cannot_at, at) };
    if error.class == MessageClass::Refused {
        return (say!(nothing_listening_api, at), say!(why_refused_connection, host), say!(fix_check_control));
    }
    if failure.is_some_and(Failure::is_of_name) {
        return (say!(api_server_hostname, host), say!(why_machine_cannot), say!(fix_check_machine));
    }
    if failure == Some(Failure::HandshakeTimeout) {
        return (title, say!(why_accepted_connection_but, at), say!(fix_check_load));
    }
    if matches!(failure, Some(Failure::Closed | Failure::Reset)) {
        return (title, say!(why_accepted_connection_closed, at), say!(why_test_each));
    }
    if matches!(failure, Some(Failure::NoRoute | Failure::NetworkUnreachable)) {
        return (title, say!(why_no_route, host), say!(fix_check_node));
    }
    (title, say!(why_request_timed, host), say!(why_test_port))
}

//! A kubelet's log says that it cannot reach the API server. A few such lines around a restart are normal.

use porthole_catalogue::connection::Failure;
use porthole_model::log_fact::LogFact;
use porthole_model::object_ref::NODE;

use crate::families::log_findings;
use crate::families::service_log::{OF_SERVICE, is_up};
use crate::prelude::*;
use crate::texts::rules_kubelet_api_unreachable as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "journalctl -u kubelet",
    depth: Depth::State,
    restates: &["reflector-unreachable", "api-server-refused-by-port", "kubelet-register-failed", "kubelet-api-refused"],
    site: &[Site::Kubelet, Site::ApiServer],
    check,
    explains: OF_SERVICE,
    ..Rule::DEFAULT
};

/// `node "x" not found`, logged ten times a second until the kubelet has registered.
const NODE_MISSING: &str = "kubelet-node-not-found";
const SIGNS: [&str; 2] = ["kubelet-api-unreachable", NODE_MISSING];
/// Connection errors in which the server never responded.
const NO_WAY: [Failure; 6] =
    [Failure::Refused, Failure::NoRoute, Failure::Timeout, Failure::Deadline, Failure::HandshakeTimeout, Failure::UnknownHost];
/// Fewer lines than this belong to a normal start.
const MIN_LINES: u64 = 3;

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let own = |it: &&LogFact| {
        let kubelet = it.namespace.is_none() && it.program.as_deref().is_some_and(|program| program.starts_with("kubelet"));
        kubelet && SIGNS.contains(&it.signature.as_str())
    };
    let facts: Vec<&LogFact> = input.logs().filter(own).collect();
    let connection_error = facts.iter().find_map(|it| Some((*it, Failure::read(&it.message).filter(|how| NO_WAY.contains(how))?.words())));
    // The end of a log may have nothing else.
    let alone = || facts.iter().find(|it| it.signature == NODE_MISSING && !refused(input, it)).map(|it| (*it, ""));
    let Some((fact, how)) = connection_error.or_else(alone).filter(|_| log_findings::line_count(&facts) >= MIN_LINES) else {
        return Vec::new();
    };
    // A starting control-plane node logs a hundred such lines before its API server runs.
    if facts.iter().any(|it| is_up(input, it)) {
        return Vec::new();
    }
    let host = fact.node(input);
    let place = if host.kind == Kind::Cluster { NODE } else { host.name.as_str() };
    let url = fact.message.split_once("https://").map_or("", |(_, rest)| rest.split(['/', '"', '\\', ' ']).next().unwrap_or_default());
    let node = if host.kind == Kind::Cluster { say!(node) } else { say!(place, place) };
    let server = if url.is_empty() { say!(api_server) } else { say!(api_server_url, url) };
    let url = if url.is_empty() { "API_SERVER:6443" } else { url };
    // The API server says "nodes", the kubelet's own store "node". Source: kubernetes/kubernetes, `kubelet_node_status.go`.
    let deleted = how.is_empty() && ["nodes \"", "nodes \\\""].iter().any(|words| fact.message.contains(words));
    let mut evidence = Proof::new(fact.last_span, log_findings::log_note(fact));
    for it in &facts {
        evidence = evidence.and(it.last_span, log_findings::log_note(it));
    }
    vec![
        Candidate::critical(if how.is_empty() { say!(title_kubelet_not, node) } else { say!(title_kubelet_cannot, node, server, how) })
            .confidence(if how.is_empty() { Confidence::Possible } else { Confidence::Likely })
            .about(&host)
            .why(if deleted { say!(why_node_object) } else { say!(why_kubelet_running) })
            .fix(if deleted {
                // Source: kubernetes/kubernetes pkg/kubelet/kubelet_node_status.go, registrationCompleted.
                say!(fix_restart_kubelet)
            } else {
                say!(fix_control_plane)
            })
            .run(
                command!("journalctl -u kubelet --no-pager | grep -i 'unable to register' | tail -3")
                    .suggest_on(place, say!(shows_result_registration)),
            )
            .run(command!("curl -k --max-time 5 https://{url}/livez", url).suggest_on(place, say!(shows_address_respond)))
            .run(command!("crictl ps -a --name 'kube-apiserver|etcd'").suggest_on(place, say!(shows_control_plane)))
            .proof(evidence),
    ]
}

/// Whether the API server answered that kubelet and rejected its credentials.
fn refused(input: &Input<'_>, fact: &LogFact) -> bool {
    let same = |it: &&LogFact| {
        input.provenance.timing.are_in_one_text(it.last_span, fact.last_span) && it.name == fact.name && it.program == fact.program
    };
    input.log_history().filter(same).any(|it| it.message.ends_with("Unauthorized"))
}

//! `kubectl logs`, `exec` and `port-forward` fail because the API server cannot reach the node's kubelet.

use porthole_catalogue::connection::Failure;
use porthole_catalogue::server_answer::is_answer;
use porthole_catalogue::stated::states;
use porthole_catalogue::target::{KUBELET_PORT, kubelet_in};
use porthole_model::cluster::MessageClass;

use crate::prelude::*;
use crate::texts::rules_kubelet_port_unreachable as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "the error of kubectl logs or exec",
    depth: Depth::Cause,
    is_symptom: true,
    site: &[Site::ApiServer, Site::Kubelet],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    // Source: kubernetes/kubernetes, `pkg/registry/core/pod/strategy.go` (`containerLogs`, `exec`), apimachinery `proxy`: "error dialing backend".
    let errors =
        input.messages_where(|it| is_answer(&it.text) && (kubelet_in(&it.text).is_some() || it.text.contains("error dialing backend")));
    let Some(first) = errors.first() else { return Vec::new() };
    let text = first.text.as_str();
    let kubelet = kubelet_in(text);
    let host = kubelet.as_ref().map(|(host, _)| host.as_str());
    let port = kubelet.as_ref().map_or(KUBELET_PORT, |(_, port)| port.as_str());
    let node =
        input.nodes.values().find(|it| it.internal_ip.as_ref().map(|ip| ip.value.as_str()) == host || Some(it.id.name.as_str()) == host);
    let title = if let Some(place) = node.map(|it| it.id.name.as_str()).or(host) {
        say!(title_api_server_place, place)
    } else {
        say!(title_api_server_pod)
    };
    let is_rejected =
        matches!(first.class, MessageClass::Certificate | MessageClass::CertificateExpired | MessageClass::CertificateUnknown);
    let lacks_name = states("x509-name-missing", text) || states("tls-name-differs", text);
    let lacks_certificate = is_rejected || states("kubelet-no-serving-certificate", text);
    let (why, fix) = if lacks_name {
        (say!(why_name_missing), say!(fix_name_missing))
    } else if lacks_certificate {
        // Source: client-go `util/certificate`: a kubelet without a valid certificate requests one as soon as it starts.
        (say!(why_kubelet_no), say!(why_approve_node))
    } else if Failure::read(text) == Some(Failure::Refused) {
        (say!(why_node_reachable, port), say!(fix_check_kubelet))
    } else if Failure::read(text) == Some(Failure::UnknownHost) {
        (say!(why_name_unknown), say!(fix_name_unknown))
    } else {
        (say!(why_port_unreachable, port), say!(fix_open_tcp, port))
    };
    let requests = (lacks_name || lacks_certificate).then(|| command!("kubectl get csr").suggest(say!(shows_node_pending)));
    vec![
        Candidate::warning(title)
            .about(&node.map_or_else(ObjectRef::cluster, |it| it.id.clone()))
            .why(why)
            .fix(fix)
            .steps(requests.into_iter().collect())
            .run(command!("kubectl get nodes -o wide").suggest(say!(shows_node_ready)))
            .proof(errors.iter().skip(1).take(3).fold(Proof::new(first.span, say!(note)), |proof, it| proof.and(it.span, say!(note)))),
    ]
}

//! The API server, or the load balancer in front of it, answers 503.

use porthole_catalogue::server_answer::Request;
use porthole_model::cluster::MessageClass;

use crate::families::kubectl_errors;
use crate::prelude::*;
use crate::texts::rules_apiserver_unavailable as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "any kubectl command",
    depth: Depth::State,
    restates: &["kube-service-unavailable"],
    site: &[Site::ApiServer],
    tags: &[Tag::BlocksApi, Tag::Outage],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    // `(get nodes.metrics.k8s.io)`: a name with a group is an aggregated API; the server itself answers.
    let errors = input.messages_where(|it| {
        it.class == MessageClass::Unavailable
            && !it.text.contains("URL")
            // In that case only a kubelet or a Service is unreachable.
            && !Request::read(&it.text).is_some_and(|request| request.is_for_kubelet() || request.is_for_service())
            && kubectl_errors::unavailable_api_groups(&it.text).next().is_none()
            && !Request::read(&it.text).is_some_and(Request::reads_group)
    });
    let address = kubectl_errors::server_address(input, &errors);
    let next = vec![
        kubectl_errors::show_kubeconfig(),
        command!("curl -k 'https://127.0.0.1:6443/readyz?verbose'")
            .suggest_at(kubectl_errors::control_plane(input, address.as_deref()), say!(shows_each_control)),
        command!("crictl ps -a --name 'kube-apiserver|etcd'")
            .suggest_at(kubectl_errors::control_plane(input, address.as_deref()), say!(shows_both_running)),
    ];
    kubectl_errors::candidates(input, &errors, Candidate::critical(say!(title)).likely().why(say!(why)).fix(say!(fix)).steps(next))
}

//! An aggregated API is not available.

use porthole_base::span::Span;
use porthole_model::cluster::MessageClass;

use crate::families::kubectl_errors;
use crate::prelude::*;
use crate::texts::rules_apiservice_unavailable as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get apiservices",
    depth: Depth::Cause,
    is_symptom: true,
    site: &[Site::ApiServer, Site::Service],
    check,
    explains: &[
        Consequence::new("metrics-api-missing-cascade", METRICS),
        Consequence::new("namespace-terminating-stuck", LEFT),
        Consequence::new("hpa-unknown-metric", crate::families::metrics::explains_unread_metrics),
    ],
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let stated = input.others_of(&Kind::APIService).filter_map(finding);
    stated.chain(unlisted(input)).collect()
}

const METRICS: Because = |_, cause, _| {
    let metrics = cause.subject.name.ends_with(".metrics.k8s.io")
        && !cause.subject.name.contains(".custom.")
        && !cause.subject.name.contains(".external.");
    metrics.then(|| say!(kubectl_top_hpas))
};

const LEFT: Because = |cluster, _, effect| {
    let stated = cluster.others.get(&effect.subject)?.condition("NamespaceDeletionDiscoveryFailure").filter(|it| it.status == "True");
    stated.map(|_| say!(api_objects_namespace))
};

/// The reason and message of an API that is not available, with the place of the reason; `None` where it is available or not shown.
fn reason(it: &Other) -> Option<(&str, &str, Span)> {
    if let Some(cell) = it.at("summary.available") {
        let reason = cell.value.strip_prefix("False")?.trim_matches([' ', '(', ')']);
        return Some((reason, "", cell.span));
    }
    let field = |path: &str, name: &str| it.at(&format!("{path}.{name}"));
    (0..4).map(|at| format!("status.conditions.{at}")).find_map(|path| {
        let is = |name: &str, value: &str| field(&path, name).is_some_and(|it| it.value == value);
        let reason = field(&path, "reason")?;
        let message = field(&path, "message").map_or("", |it| it.value.as_str());
        (is("type", "Available") && is("status", "False")).then_some((reason.value.as_str(), message, reason.span))
    })
}

/// Namespace and name of the Service behind it.
fn service(it: &Other) -> Option<(&str, &str)> {
    if let Some(cell) = it.column("spec.service") {
        return cell.value.split_once('/');
    }
    Some((it.at("spec.service.namespace")?.value.as_str(), it.at("spec.service.name")?.value.as_str()))
}

/// APIs that appear only in kubectl's errors. Every kubectl command first runs discovery against all of them.
fn unlisted(input: &Input<'_>) -> Vec<Candidate> {
    let mut found: Vec<Candidate> = Vec::new();
    for error in input.answers().filter(|it| it.class == MessageClass::Unavailable) {
        for (group, version) in kubectl_errors::unavailable_api_groups(&error.text).filter_map(|it| it.split_once('/')) {
            let id = ObjectRef { kind: Kind::APIService, namespace: None, name: format!("{version}.{group}") };
            if input.others.contains_key(&id) || found.iter().any(|it| it.subject == id) {
                continue;
            }
            let name = id.name.as_str();
            found.push(
                Candidate::warning(say!(title_api_not, name))
                    .likely()
                    .about(&id)
                    .why(say!(why_api_server_up).then(&effect()))
                    .fix(say!(fix_find_backing))
                    .run(command!("kubectl describe apiservice {name}", name).suggest(say!(shows_backing_service)))
                    .proof(Proof::new(error.span, say!(note_kubectl_error))),
            );
        }
    }
    found
}

/// The impact on the cluster.
fn effect() -> Wording {
    say!(why_all_requests)
}

fn finding(it: &Other) -> Option<Candidate> {
    let (reason, message, span) = reason(it)?;
    let (namespace, service) = service(it)?;
    let name = it.id.name.as_str();
    // Source: kubernetes/kubernetes staging/src/k8s.io/kube-aggregator, remote_available_controller.go.
    let cause = match reason {
        "MissingEndpoints" | "EndpointsNotFound" => {
            say!(why_service_no, service)
        }
        "ServiceNotFound" => say!(why_service_not, service),
        "FailedDiscoveryCheck" => say!(why_pods_exist),
        _ => say!(why_api_server_reports, reason),
    };
    let mut evidence = Proof::new(span, say!(note_unavailable, reason));
    if let Some(text) = it.values().find(|it| !message.is_empty() && it.value == message) {
        evidence = evidence.and(text.span, say!(note_api_server));
    }
    Some(
        Candidate::warning(say!(title_api_unavailable, name, reason))
            .about(&it.id)
            .also(vec![ObjectRef::namespaced(Kind::Service, namespace, service)])
            .calls(&it.id, &ObjectRef::namespaced(Kind::Service, namespace, service))
            .why(cause.then(&effect()))
            .fix(if reason == "ServiceNotFound" { say!(fix_delete_apiservice) } else { say!(fix_restore_pods, service) })
            .run(command!("kubectl get pods,svc,endpointslices -n {namespace} -o wide", namespace).suggest(say!(shows_ready_pods, service)))
            .run(command!("kubectl describe apiservice {name}", name).suggest(say!(note_api_server)))
            .proof(evidence),
    )
}

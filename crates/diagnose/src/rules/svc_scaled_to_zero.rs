//! The workload that a Service selects is scaled to zero.

use porthole_model::identity::is_dns_service;
use porthole_model::query::replicas::{matches_pod, shown_selector};
use porthole_model::query::services::{is_external_name, is_zero, selector, workloads_beside};
use porthole_model::query::templates::{Template, Templates};
use porthole_model::query::workload::workload_of;

use crate::prelude::*;
use crate::texts::rules_svc_scaled_to_zero as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get svc,deploy,sts -o wide",
    depth: Depth::Cause,
    site: &[Site::Service, Site::Pod],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let services: Vec<&Other> = input.others_of(&Kind::Service).collect();
    let mut found = Vec::new();
    for services in services.chunk_by(|a, b| a.id.namespace == b.id.namespace) {
        let workloads = services.first().into_iter().flat_map(|it| workloads_beside(input, it));
        let (stopped, running): (Vec<_>, Vec<_>) = workloads.partition(|it| is_zero(it));
        if stopped.is_empty() {
            continue;
        }
        let (stopped, running) = (Templates::new(stopped), Templates::new(running));
        found.extend(services.iter().filter_map(|service| finding(input, service, &stopped, &running)));
    }
    found
}

/// Whether other pods may serve it: the other half of a blue-green pair, a canary, a pod created by hand. Where their labels are not
/// shown, a name that begins with one of `prefixes` counts.
fn has_other_backend(cluster: &Cluster, service: &Other, running: &Templates<'_>, prefixes: [&str; 2]) -> bool {
    let selector = shown_selector(cluster, &service.id);
    if selector.as_ref().is_some_and(|selector| running.first_selected(selector).is_some())
        || cluster.graph.selected_pods(cluster, &service.id).any(|pod| pod.id.namespace == service.id.namespace)
    {
        return true;
    }
    let is_unknown = |template: &Template<'_>| selector.as_ref().and_then(|selector| template.matches(selector)).is_none();
    let may_serve = |pod: &&Pod| !pod.has_finished() && selector.as_ref().and_then(|selector| matches_pod(selector, pod)).is_none();
    prefixes.into_iter().any(|prefix| {
        let mut pods = cluster.pods_related(service.id.namespace.as_deref(), prefix).filter(may_serve);
        running.starting(prefix).any(is_unknown) || pods.any(|pod| workload_of(pod).starts_with(prefix))
    })
}

fn finding(cluster: &Cluster, service: &Other, stopped: &Templates<'_>, running: &Templates<'_>) -> Option<Candidate> {
    let (pairs, span) = selector(service).filter(|(pairs, _)| !pairs.is_empty())?;
    let name = service.id.name.as_str();
    let selector = shown_selector(cluster, &service.id);
    let is_selected = |it: &Template<'_>| it.matches(selector.as_ref()?);
    // Where the labels of a workload are not shown, a selector value that equals its name counts.
    let named = || pairs.iter().filter_map(|(_, value)| stopped.named(value)).find(|it| is_selected(it).is_none());
    let template = selector.as_ref().and_then(|selector| stopped.first_selected(selector)).or_else(named)?;
    let zero = template.workload;
    let workload = zero.id.name.as_str();
    let other = has_other_backend(cluster, service, running, [name, workload]);
    let endpoints = cluster.others.get(&ObjectRef { kind: Kind::Endpoints, ..service.id.clone() });
    let shown = endpoints.and_then(|it| it.column("summary.endpoints")).or_else(|| service.label("summary.endpoints"));
    let served = shown.is_some_and(|it| !matches!(it.value.as_str(), "" | "<none>"));
    // Knative scales idle revisions to zero and starts them at the next request.
    let knative = workload.ends_with("-deployment") && name.ends_with("-private");
    if other || served || knative || cluster.is_kept_idle(&zero.id) || is_external_name(service) {
        return None;
    }
    let proof = zero.at("summary.replicas").or(zero.at("spec.replicas"))?.span;
    let of = namespace_flag(&service.id);
    let resource = zero.id.kind.name().to_ascii_lowercase();
    let is_dns = is_dns_service(cluster, &service.id);
    let draft = if is_dns {
        Candidate::critical(say!(title_dns, workload)).why(say!(why_dns))
    } else {
        Candidate::warning(say!(title, name, workload)).why(say!(why, workload))
    };
    Some(
        draft
            .confidence(if is_selected(template) == Some(true) { Confidence::Likely } else { Confidence::Possible })
            .about(&service.id)
            .also(vec![zero.id.clone()])
            // Source: kubernetes/enhancements 2021-scale-from-zero: an HPA can do so by default since 1.37.
            .fix(say!(fix, workload))
            .run(command!("kubectl describe {resource}{of} {workload}", resource, of, workload).suggest(say!(shows_when_scaled)))
            .run(
                command!("kubectl get {resource}{of} {workload} -o yaml --show-managed-fields", resource, of, workload)
                    .suggest(say!(shows_who_set)),
            )
            .proof(Proof::new(proof, say!(note_scaled_replicas)).and(span, say!(note_service_selects))),
    )
}

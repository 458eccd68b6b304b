//! A `StatefulSet` does not name the headless Service of its pods, so DNS has no names for them.

use porthole_model::query::services::selects_pods_of;

use crate::prelude::*;
use crate::texts::rules_sts_service_name as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get sts,svc -o yaml",
    depth: Depth::Cause,
    check: |input| input.others_of(&Kind::StatefulSet).filter_map(|set| finding(input, set)).collect(),
    ..Rule::DEFAULT
};

/// Source: kubernetes.io, stable network ID of a `StatefulSet`: a pod is called `$(pod).$(serviceName).$(namespace).svc`.
fn finding(input: &Input<'_>, set: &Other) -> Option<Candidate> {
    let stated = set.at("spec.serviceName");
    let named = stated.map_or("", |it| it.value.as_str());
    let headless = |it: &&Other| it.at("spec.clusterIP").is_some_and(|field| field.value == "None");
    let its = |it: &&Other| selects_pods_of(input, &it.id, set) == Some(true);
    let beside = || input.others_of(&Kind::Service).filter(|it| it.id.namespace == set.id.namespace);
    let service = beside().filter(headless).find(its)?;
    // Several may select the same pods.
    if service.id.name == named || beside().any(|it| it.id.name == named && headless(&it)) {
        return None;
    }
    // A table does not show the name. A Service that is named but not in the text may still exist.
    set.at("spec.template.spec.containers.0.name")?;
    let certain = named.is_empty() || beside().any(|it| it.id.name == named);
    let (name, service_name) = (set.id.name.as_str(), service.id.name.as_str());
    let proof = service.sightings.first().copied().unwrap_or_default();
    let place = stated.map(|it| it.span).or(set.sightings.first().copied())?;
    // The Service that it names may exist unpasted, and no pod fails without one unless it looks up its peers.
    let severity = if certain || input.logs_meaning("host-unknown").next().is_some() { Severity::Warning } else { Severity::Info };
    Some(
        Candidate::with_severity(severity, say!(title, name, service = service_name))
            .confidence(if certain { Confidence::Certain } else { Confidence::Possible })
            .about(&set.id)
            .also(vec![service.id.clone()])
            .why(say!(why, name, service = service_name))
            // Source: kubernetes/kubernetes pkg/controller/statefulset/stateful_set_utils.go, initIdentity: only new pods get the subdomain.
            .fix(say!(fix, service = service_name))
            .run(
                command!("kubectl get sts{of} {name} -o jsonpath='{{.spec.serviceName}}'", of = namespace_flag(&set.id), name)
                    .suggest(say!(shows)),
            )
            .proof(Proof::new(place, say!(note_servicename_statefulset)).and(proof, say!(note_headless_service))),
    )
}

//! The selector of a Service matches no pod: all pods of its namespace are shown with their labels, or an evident target is left unused.

use std::collections::BTreeMap;

use porthole_model::health::Health;
use porthole_model::query::services::{may_select_any, stopped_beside};
use porthole_model::query::templates::Templates;
use porthole_model::spec::Node;

use crate::families::selection::mismatch;
use crate::families::wiring::is_unchosen;
use crate::prelude::*;
use crate::texts::rules_svc_selector_no_pods as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "manifests; kubectl get svc,pods -o yaml; kubectl get pods --show-labels",
    depth: Depth::Cause,
    site: &[Site::Service, Site::Pod],
    check,
    ..Rule::DEFAULT
};

/// The workloads of each namespace that are scaled to 0.
type Stopped<'a> = BTreeMap<Option<&'a str>, Templates<'a>>;

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut stopped = Stopped::new();
    input.graph.of_kind("Service").iter().filter_map(|service| finding(input, service, &mut stopped)).collect()
}

fn finding<'a>(input: &'a Input<'_>, service: &'a Spec, stopped: &mut Stopped<'a>) -> Option<Candidate> {
    let cluster = input.cluster;
    let it = mismatch(cluster, service, cluster.graph.selection(&service.id)?)?;
    let other = cluster.others.get(&service.id)?;
    let endpoints = ObjectRef { kind: Kind::Endpoints, ..service.id.clone() };
    let has_endpoints = cluster.health(&endpoints) == Health::Healthy
        || other.label("summary.endpoints").is_some() && cluster.no_endpoints(other).is_none();
    let stopped = stopped.entry(service.namespace()).or_insert_with(|| stopped_beside(cluster, other));
    if has_endpoints || it.target.is_none() && may_select_any(cluster, other, stopped) {
        return None;
    }
    // Support bundles leave pods out, which `cluster-info dump` does not.
    let is_leftover =
        is_unchosen(cluster, service) && cluster.scope.dumps.is_empty() && (it.target.is_none() || it.confidence < Confidence::Certain);
    let (name, of) = (service.name(), namespace_flag(&service.id));
    if let Some(role) = elected_role(cluster, service, it.target.as_ref()) {
        let found = Candidate::warning(say!(title_no_leader, name, role = role.text()?)).likely().about(&service.id);
        let labels = command!("kubectl get pods{of} --show-labels", of).suggest(say!(shows_pod_labels));
        return Some(found.why(say!(why_no_leader)).fix(say!(fix_no_leader)).run(labels).proof(Proof::new(role.span, Wording::Empty)));
    }
    if let Some(found) = emptied_stateful_set(input, service) {
        return Some(found);
    }
    let title = say!(title, name, wanted = it.wanted, but = it.but);
    let is_for_scraping = service.is_for_scraping() && it.target.is_none();
    let (why, fix) = if is_for_scraping { (say!(why_scraping), say!(fix_scraping)) } else { (say!(why), say!(fix)) };
    Some(
        Candidate::with_severity(if is_leftover || is_for_scraping { Severity::Info } else { Severity::Warning }, title)
            .confidence(it.confidence)
            .about(&service.id)
            .also(it.target.into_iter().collect())
            .why(why)
            .fix(fix)
            .run(command!("kubectl get pods{of} --show-labels", of).suggest(say!(shows_pod_labels)))
            .run(command!("kubectl get svc{of} {name} -o jsonpath='{{.spec.selector}}'", of, name).suggest(say!(shows_service_selector)))
            .proof(it.proof),
    )
}

/// A dump has no `StatefulSets`, but its events show that the one with the Service's name has deleted its pods.
fn emptied_stateful_set(input: &Input<'_>, service: &Spec) -> Option<Candidate> {
    let set = ObjectRef { kind: Kind::StatefulSet, ..service.id.clone() };
    let last = input.history_of(&set).min_by_key(|event| (event.age_secs, event.reason == "SuccessfulDelete"))?;
    let has_pod = input.pods.contains_key(&ObjectRef::pod(service.namespace(), format!("{}-0", set.name)));
    if last.reason != "SuccessfulDelete" || has_pod || input.others.contains_key(&set) {
        return None;
    }
    let (name, of) = (service.name(), namespace_flag(&set));
    Some(
        Candidate::warning(say!(title_emptied, name))
            .likely()
            .about(&service.id)
            .why(say!(why_emptied))
            .fix(say!(fix_emptied, name))
            .run(command!("kubectl get statefulset{of} {name} -o yaml --show-managed-fields", of, name).suggest(say!(shows_replicas)))
            .proof(Proof::new(last.span, Wording::Empty)),
    )
}

/// The part of a selector that chooses the leader of a group. A controller sets that label on a running pod, so no template has it.
fn elected_role<'a>(cluster: &Cluster, service: &'a Spec, near_miss: Option<&ObjectRef>) -> Option<&'a Node> {
    let is_operated = |id: &ObjectRef| cluster.owners(id).next().is_some_and(|owner| owner.kind.is_custom());
    let has_controller =
        service.root.at("metadata.ownerReferences").is_some() || near_miss.is_some_and(|id| id.kind == Kind::Pod && is_operated(id));
    service
        .root
        .select("spec.selector.*")
        .into_iter()
        .find(|label| has_controller && matches!(label.text(), Some("primary" | "master" | "leader")))
}

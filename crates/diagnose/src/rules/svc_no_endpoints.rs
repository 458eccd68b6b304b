//! A Service has no endpoints, and no broken pod explains it.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::order::Map;
use porthole_base::span::Span;
use porthole_model::query::pods::{on_lost_node, pod_line};
use porthole_model::query::services::{is_external_name, may_select_any, pods_beside, selector, stopped_beside};
use porthole_model::query::templates::Templates;

use crate::families::log_findings::log_proof;
use crate::prelude::*;
use crate::texts::rules_svc_no_endpoints as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get svc,endpoints -A; kubectl describe svc …",
    depth: Depth::State,
    site: &[Site::Service, Site::Pod],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut namespaces: BTreeMap<Option<&str>, Neighbours<'_>> = BTreeMap::new();
    let shown = input.others_of(&Kind::Service).filter_map(|service| {
        let Some(span) = input.no_endpoints(service) else { return of_port(service) };
        finding(input, service, span, namespaces.entry(service.id.namespace.as_deref()).or_insert_with(|| Neighbours::new(input, service)))
    });
    shown.chain(from_ingress_logs(input)).chain(without_service(input)).collect()
}

/// The facts that all Services of a namespace share.
struct Neighbours<'a> {
    /// How many pods should run.
    pods: usize,
    has_broken_pod: bool,
    scaled_to_zero: Templates<'a>,
}

impl<'a> Neighbours<'a> {
    fn new(cluster: &'a Cluster, service: &'a Other) -> Self {
        Self {
            pods: pods_beside(cluster, service).count(),
            has_broken_pod: pods_beside(cluster, service).any(|pod| pod.is_ready() != Some(true) || on_lost_node(cluster, pod)),
            scaled_to_zero: stopped_beside(cluster, service),
        }
    }
}

/// Services that the text does not show, from the log of an ingress controller.
fn from_ingress_logs(input: &Input<'_>) -> Vec<Candidate> {
    let mut found: Vec<Candidate> = Vec::new();
    for fact in input.logs_meaning("svc-no-endpoints") {
        // `Service "shop/web" does not have any active Endpoint.`
        let Some((namespace, name)) = fact.message.split('"').find_map(|it| it.split_once('/')) else { continue };
        let id = ObjectRef::namespaced(Kind::Service, namespace, name);
        let shown = [Kind::Service, Kind::Endpoints].into_iter().any(|kind| input.others.contains_key(&ObjectRef { kind, ..id.clone() }));
        if !shown && !found.iter().any(|it| it.subject == id) {
            found.push(no_endpoints_finding(id, Confidence::Likely, nothing_behind(), log_proof(fact)));
        }
    }
    found
}

/// Empty endpoints whose Service the text does not show. If no such Service exists, they are a leftover or an old lock.
fn without_service(cluster: &Cluster) -> Vec<Candidate> {
    let mut found: Vec<Candidate> = Vec::new();
    let mut checked = BTreeSet::new();
    for it in cluster.others_of(&Kind::Endpoints).chain(cluster.others_of(&Kind::EndpointSlice)) {
        let id = it.service_behind();
        let listed = cluster.scope.covering(&Kind::Service, id.namespace.as_deref()).is_some();
        if listed || is_lock(&it.id) || cluster.others.contains_key(&id) || !checked.insert(id.clone()) {
            continue;
        }
        let service = Other { id, fields: Map::default(), sightings: Vec::new() };
        if let Some(span) = cluster.no_endpoints(&service) {
            let proof = Proof::new(span, say!(note_no_endpoints));
            found.push(no_endpoints_finding(service.id, Confidence::Likely, nothing_behind(), proof));
        }
    }
    found
}

/// Controllers used Endpoints as locks, which are always empty. Source: client-go, `leaderelection/resourcelock`.
fn is_lock(id: &ObjectRef) -> bool {
    let word = |word: &&str| id.name.contains(*word);
    id.kind == Kind::Endpoints && [".", "leader", "lock", "controller", "scheduler", "provisioner", "hostpath"].iter().any(word)
}

/// One of several ports has no endpoints.
fn of_port(service: &Other) -> Option<Candidate> {
    let (port, span) = service.port_without_endpoints()?;
    let why = say!(why_service_other);
    let proof = Proof::new(span, say!(note_port_no));
    let name = service.id.name.as_str();
    Some(Candidate {
        title: say!(title_service_no_port, name, port),
        ..no_endpoints_finding(service.id.clone(), Confidence::Likely, why, proof)
    })
}

fn nothing_behind() -> Wording {
    say!(why_no_ready)
}

fn finding(cluster: &Cluster, service: &Other, span: Span, neighbours: &Neighbours<'_>) -> Option<Candidate> {
    let namespace = service.id.namespace.as_deref();
    // Without a selector, someone manages the endpoints by hand.
    if is_external_name(service) || selector(service).is_some_and(|(pairs, _)| pairs.is_empty()) {
        return None;
    }
    let listed = namespace.is_some() && cluster.scope.covering(&Kind::Pod, namespace).is_some();
    // A pod that is not ready, or on a lost node, is the cause, and has a finding of its own.
    if neighbours.has_broken_pod || may_select_any(cluster, service, &neighbours.scaled_to_zero) || cluster.is_kept_idle(&service.id) {
        return None;
    }
    let name = service.id.name.as_str();
    let mut evidence = Proof::new(span, say!(note_no_endpoints));
    if let Some(workload) = cluster.graph.selected_workloads(cluster, &service.id).first().map(|it| &it.id)
        && listed
        && cluster.graph.selected_pods(cluster, &service.id).all(Pod::is_over)
    {
        let (kind, name, of) = (workload.kind.name(), workload.name.as_str(), namespace_flag(workload));
        return Some(Candidate {
            fix: say!(fix_missing_pods, kind, name),
            next: vec![command!("kubectl get events{of} --field-selector type=Warning", of).suggest(say!(shows_why_missing))],
            ..no_endpoints_finding(service.id.clone(), Confidence::Certain, say!(why_no_pods, kind, name), evidence)
        });
    }
    let named: Vec<&Pod> = cluster.pods_starting(namespace, name).filter(|pod| !pod.has_finished()).collect();
    for pod in named.iter().take(2) {
        evidence = evidence.and(pod_line(pod), say!(note_similar_name));
    }
    let (confidence, why) = if listed && neighbours.pods == 0 {
        (Confidence::Certain, say!(why_service_namespace))
    } else if listed {
        (Confidence::Likely, say!(why_namespace_pods, n = neighbours.pods))
    } else {
        (Confidence::Likely, nothing_behind())
    };
    Some(Candidate {
        also: named.iter().map(|pod| pod.id.clone()).collect(),
        ..no_endpoints_finding(service.id.clone(), confidence, why, evidence)
    })
}

fn no_endpoints_finding(id: ObjectRef, confidence: Confidence, why: Wording, evidence: Proof<Wording>) -> Candidate {
    let (name, of) = (id.name.as_str(), namespace_flag(&id));
    Candidate::warning(say!(title_service_no, name))
        .confidence(confidence)
        .about(&id)
        .why(why)
        .fix(say!(fix))
        .run(command!("kubectl describe svc{of} {name}", of, name).suggest(say!(shows_selector_target)))
        .run(command!("kubectl get pods{of} --show-labels", of).suggest(say!(shows_pod_labels)))
        .proof(evidence)
}

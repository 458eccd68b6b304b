//! A Service has no endpoints, and no broken pod explains it.

use std::collections::BTreeMap;

use crate::base::order::Map;
use crate::base::span::Span;
use crate::diagnose::families::log_findings::{current_facts, log_proof};
use crate::diagnose::rule::prelude::*;
use crate::model::query::pods::{on_lost_node, pod_line};
use crate::model::query::services::{is_external_name, is_zero, may_select_any, pods_beside, selector, workloads_beside};

pub(super) const DEPTH: Depth = Depth::State;

pub(super) const RULE: Rule = Rule {
    summary: text!("A Service has no endpoints.", "Service 没有端点。"),
    needs: "kubectl get svc,endpoints -A; kubectl describe svc …",
    check,
    explains: &[
        Link { effect: "log-refused-joined", because: crate::diagnose::families::service_links::link_called_service },
        Link { effect: "webhook-backend-down", because: crate::diagnose::families::webhook::link_service },
    ],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let mut namespaces: BTreeMap<Option<&str>, Neighbours<'_>> = BTreeMap::new();
    let shown = cluster.others_of(&Kind::Service).filter_map(|service| {
        let Some(span) = cluster.no_endpoints(service) else { return of_port(service) };
        finding(
            cluster,
            service,
            span,
            namespaces.entry(service.id.namespace.as_deref()).or_insert_with(|| Neighbours::new(cluster, service)),
        )
    });
    shown.chain(from_ingress_logs(cluster)).chain(without_service(cluster)).collect()
}

/// The facts that all Services of a namespace share.
struct Neighbours<'a> {
    /// How many pods should run.
    pods: usize,
    has_broken_pod: bool,
    scaled_to_zero: Vec<&'a Other>,
}

impl<'a> Neighbours<'a> {
    fn new(cluster: &'a Cluster, service: &'a Other) -> Self {
        Self {
            pods: pods_beside(cluster, service).count(),
            has_broken_pod: pods_beside(cluster, service).any(|pod| pod.is_ready() != Some(true) || on_lost_node(cluster, pod)),
            scaled_to_zero: workloads_beside(cluster, service).filter(|it| is_zero(it)).collect(),
        }
    }
}

/// Services that the text does not show, from the log of an ingress controller.
fn from_ingress_logs(cluster: &Cluster) -> Vec<Finding> {
    let mut found: Vec<Finding> = Vec::new();
    for fact in current_facts(cluster, "svc-no-endpoints") {
        // `Service "shop/web" does not have any active Endpoint.`
        let Some((namespace, name)) = fact.message.split('"').find_map(|it| it.split_once('/')) else { continue };
        let id = ObjectRef::namespaced(Kind::Service, namespace, name);
        let shown = [Kind::Service, Kind::Endpoints].into_iter().any(|kind| cluster.others.contains_key(&ObjectRef { kind, ..id.clone() }));
        if !shown && !found.iter().any(|it| it.subject == id) {
            found.push(no_endpoints_finding(id, Confidence::Likely, nothing_behind(), log_proof(fact)));
        }
    }
    found
}

/// Empty endpoints whose Service the text does not show. If no such Service exists, they are a leftover or an old lock.
fn without_service(cluster: &Cluster) -> Vec<Finding> {
    let mut found: Vec<Finding> = Vec::new();
    for it in cluster.others_of(&Kind::Endpoints).chain(cluster.others_of(&Kind::EndpointSlice)) {
        let id = it.service_behind();
        let listed = cluster.scope.covering(&Kind::Service, id.namespace.as_deref()).is_some();
        if listed || is_lock(&it.id) || cluster.others.contains_key(&id) || found.iter().any(|have| have.subject == id) {
            continue;
        }
        let service = Other { id, fields: Map::default(), sightings: Vec::new() };
        if let Some(span) = cluster.no_endpoints(&service) {
            let proof = Proof::new(span, phrase!("no endpoints", "没有端点"));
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
fn of_port(service: &Other) -> Option<Finding> {
    let (port, span) = service.port_without_endpoints()?;
    let why = phrase!(
        "The Service's other ports have endpoints, so its selector matches. This port targets a named container port that no ready \
        pod declares.",
        "它的其他端口有端点，说明选择算符是匹配的。该端口按名称引用容器端口，而没有就绪的 Pod 具有这个名称的端\
        口。"
    );
    let proof = Proof::new(span, phrase!("this port has no endpoints", "该端口没有端点"));
    let name = service.id.name.as_str();
    Some(Finding {
        title: phrase!(
            "Service {name} has no endpoints for port {port}",
            "Service {name} 的端口 {port} 没有端点",
            name = name,
            port = port
        ),
        ..no_endpoints_finding(service.id.clone(), Confidence::Likely, why, proof)
    })
}

fn nothing_behind() -> Phrase {
    phrase!(
        "No ready pod matches the Service's selector. Clients get \"connection refused\", or 503 through an Ingress.",
        "没有就绪的 Pod 匹配它的选择算符。客户端会得到 \"connection refused\"，经 Ingress 访问则得到 503。"
    )
}

fn finding(cluster: &Cluster, service: &Other, span: Span, neighbours: &Neighbours<'_>) -> Option<Finding> {
    let namespace = service.id.namespace.as_deref();
    // Without a selector, someone manages the endpoints by hand.
    if is_external_name(service) || selector(service).is_some_and(|(pairs, _)| pairs.is_empty()) {
        return None;
    }
    let listed = namespace.is_some() && cluster.scope.covering(&Kind::Pod, namespace).is_some();
    // A pod that is not ready, or on a lost node, is the cause, and has a finding of its own.
    if neighbours.has_broken_pod || may_select_any(service, neighbours.scaled_to_zero.iter().copied()) {
        return None;
    }
    let name = service.id.name.as_str();
    let mut evidence = Proof::new(span, phrase!("no endpoints", "没有端点"));
    let named: Vec<&Pod> = cluster.pods_starting(namespace, name).filter(|pod| !pod.has_finished()).collect();
    for pod in named.iter().take(2) {
        evidence = evidence.and(pod_line(pod), phrase!("similar name, and ready", "名称相近且已就绪"));
    }
    let (confidence, why) = if listed && neighbours.pods == 0 {
        (
            Confidence::Certain,
            phrase!(
                "The Service's namespace has no pods. Clients get \"connection refused\".",
                "其命名空间中没有任何 Pod。客户端会得到 \"connection refused\"。"
            ),
        )
    } else if listed {
        (
            Confidence::Likely,
            phrase!(
                "The namespace has {n} ‹pod, which is ready|pods, all ready›, but the Service has no endpoints. Either its selector \
                matches no pod, or it targets a port name that no matching pod declares.",
                "其命名空间的 {n} 个 Pod 全部就绪，却没有一个是它的端点：选择算符不匹配，或引用了 Pod 没有的命名端口。",
                n = neighbours.pods
            ),
        )
    } else {
        (Confidence::Likely, nothing_behind())
    };
    Some(Finding {
        also: named.iter().map(|pod| pod.id.clone()).collect(),
        ..no_endpoints_finding(service.id.clone(), confidence, why, evidence)
    })
}

fn no_endpoints_finding(id: ObjectRef, confidence: Confidence, why: Phrase, evidence: Proof) -> Finding {
    let (name, of) = (id.name.as_str(), namespace_flag(&id));
    Finding::warning(phrase!("Service {name} has no endpoints", "Service {name} 没有端点", name = name))
        .confidence(confidence)
        .about(&id)
        .why(why)
        .fix(phrase!(
            "Compare the Service's selector with the pod labels, and any named targetPort with the container port names.",
            "对比选择算符与 Pod 的标签；若 targetPort 是名称，再对比容器端口的名称。"
        ))
        .run(command!("kubectl describe svc{of} {name}", of, name).step(phrase!("its selector and target port", "它的选择算符与目标端口")))
        .run(command!("kubectl get pods{of} --show-labels", of).step(phrase!("the pod labels", "Pod 实际的标签")))
        .proof(evidence)
}

//! The impact of an incident along the dependency graph: who calls the Services that fail, and which hosts stop answering.

use std::collections::BTreeSet;

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_model::cluster::Cluster;
use porthole_model::graph::{Reference, Relation};
use porthole_model::object_ref::ObjectRef;

use crate::families::wiring::described;
use crate::render::impact::Topic;
use crate::result::finding::{Finding, Severity};

/// How many callers, and how many hosts, are named.
const MAX_NAMED: usize = 3;

/// The calls and routes that fail, each with whether it leads directly to the fault. `stopped` are the Services whose pods the incident
/// takes down.
pub(super) fn failing<'a>(cluster: &'a Cluster, members: &[&'a Finding], stopped: &[&'a ObjectRef]) -> Vec<(&'a Reference, bool)> {
    let graph = &cluster.graph;
    let alarms = || members.iter().filter(|it| it.severity >= Severity::Warning);
    let quoted = |finding: &&Finding| {
        let is_quoted = |reference: &&Reference| reference.broken().is_some() && is_evidence(finding, reference);
        graph.references_from(&finding.subject).iter().filter(is_quoted).collect::<Vec<_>>()
    };
    let broken: Vec<&Reference> = alarms().flat_map(quoted).collect();
    let unstarted = broken.iter().filter(|it| it.relation == Relation::Needs).flat_map(|it| graph.services_of(&it.from));
    let has_ready_pod = |id: &ObjectRef| graph.selected_pods(cluster, id).any(|pod| cluster.is_serving(pod) == Some(true));
    let of_pods = unstarted.filter(|id| !has_ready_pod(id)).chain(stopped.iter().copied());
    let is_empty =
        |id: &&ObjectRef| cluster.others.get(id).is_some_and(|it| id.kind == Kind::Service && cluster.no_endpoints(it).is_some());
    let unselecting = broken.iter().filter(|it| it.relation == Relation::Selects && it.from.kind == Kind::Service).map(|it| &it.from);
    let failed: BTreeSet<&ObjectRef> = of_pods.chain(alarms().flat_map(|it| it.objects()).filter(is_empty)).chain(unselecting).collect();
    // A workload with a broken call still answers, but not the requests that need that call.
    let declared = broken.iter().filter(|it| it.relation == Relation::Calls).map(|it| &it.from);
    let reports_failure = |it: &&&Finding| it.subject.kind == Kind::Pod && it.also.iter().any(|id| failed.contains(id));
    let observed = alarms().filter(reports_failure).filter_map(|it| graph.workload_of(cluster, &it.subject)).map(|it| &it.id);
    let callers: Vec<&ObjectRef> = declared.chain(observed).flat_map(|id| graph.services_of(id)).collect();
    let direct = broken.iter().filter(|it| it.relation == Relation::Routes).map(|reference| (*reference, true));
    let further = graph.dependents(failed).into_iter().map(|it| (it.reference, it.distance == 0));
    direct.chain(further).chain(graph.dependents(callers).into_iter().map(|it| (it.reference, false))).collect()
}

/// The hosts that are affected by the [`failing`] references, then the callers.
pub(super) fn sentences(cluster: &Cluster, all: &[(&Reference, bool)]) -> Vec<(Topic, Phrase)> {
    let graph = &cluster.graph;
    let mut named = BTreeSet::new();
    let hosts =
        all.iter().flat_map(|&(reference, is_direct)| graph.hosts(reference).into_iter().map(move |host| (host, reference, is_direct)));
    let hosts = hosts
        .filter(|(host, ..)| named.insert(*host))
        .take(MAX_NAMED)
        .map(|(host, reference, is_direct)| (Topic::Other, of_host(host, reference, is_direct)));
    let mut named = BTreeSet::new();
    let calls =
        all.iter().filter(|(reference, is_direct)| reference.relation == Relation::Calls && *is_direct && named.insert(&reference.from));
    hosts.chain(calls.take(MAX_NAMED).map(|(reference, _)| (Topic::Caller(reference.from.clone()), of_call(reference)))).collect()
}

/// Whether a finding quotes a line of a reference.
fn is_evidence(finding: &Finding, reference: &Reference) -> bool {
    let fields = || [&reference.field].into_iter().chain(reference.field.children()).chain(&reference.port).chain(&reference.keys);
    finding.evidence.iter().any(|evidence| fields().any(|it| it.span == evidence.span))
}

fn of_call(reference: &Reference) -> Phrase {
    phrase!(
        "{caller} cannot connect to Service {service}.",
        "{caller} 无法连接 Service {service}。",
        caller = described(&reference.from),
        service = reference.wanted.name
    )
}

fn of_host(host: &str, reference: &Reference, is_direct: bool) -> Phrase {
    let (route, service) = (described(&reference.from), &reference.wanted.name);
    if is_direct {
        phrase!(
            "Requests to {host} fail when {route} routes them to Service {service}.",
            "访问 {host} 且由 {route} 转发到 Service {service} 的请求会失败。",
            host = host,
            route = route,
            service = service
        )
    } else {
        phrase!(
            "Requests to {host} are probably failing: {route} routes them to Service {service}, whose pods depend on the \
            failing component.",
            "访问 {host} 的请求很可能失败：{route} 把它们转发到 Service {service}，而后者的 Pod 依赖出故障的部分。",
            host = host,
            route = route,
            service = service
        )
    }
}

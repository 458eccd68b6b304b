//! The calls that only logs show, and the addresses on which programs listen.

use core::net::IpAddr;
use std::collections::{BTreeMap, BTreeSet};

use porthole_base::kind::Kind;
use porthole_base::span::Span;

use crate::cluster::Cluster;
use crate::graph::Graph;
use crate::graph::address::Address;
use crate::graph::reference::{LOG, Reference, Relation, State};
use crate::graph::{backend_named, upstream_pod};
use crate::object_ref::ObjectRef;
use crate::spec::{Content, Node};

/// An address in a pod's log. It keeps nothing else of a URL, which may hold a password.
#[derive(Clone, Debug)]
pub(crate) enum LoggedAddress {
    Call(LoggedCall),
    Listener(ObjectRef, Listener),
}

/// A log line in which a pod connects to a host or fails on it.
#[derive(Clone, Debug)]
pub(crate) struct LoggedCall {
    pod: ObjectRef,
    host: String,
    port: Option<u16>,
    span: Span,
}

/// A log line in which a program says where it listens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Listener {
    pub ip: Option<IpAddr>,
    pub port: u16,
    pub span: Span,
}

impl LoggedAddress {
    /// `peer` is a URL, `host:port` or a host.
    pub(crate) fn peer(pod: ObjectRef, peer: &str, span: Span) -> Option<Self> {
        let address = Address::parse(peer).or_else(|| Address::host(peer))?;
        Some(Self::Call(LoggedCall { pod, host: address.host.to_owned(), port: address.port, span }))
    }

    pub(crate) const fn listener(pod: ObjectRef, ip: Option<IpAddr>, port: u16, span: Span) -> Self {
        Self::Listener(pod, Listener { ip, port, span })
    }
}

/// Where the programs of each listed pod listen.
pub(super) fn listeners(cluster: &Cluster, logged: &[&LoggedAddress]) -> BTreeMap<ObjectRef, Vec<Listener>> {
    let mut all: BTreeMap<ObjectRef, Vec<Listener>> = BTreeMap::new();
    for address in logged {
        if let LoggedAddress::Listener(id, listener) = address
            && let Some(pod) = cluster.pod_named(id.namespace.as_deref(), &id.name)
        {
            all.entry(pod.id.clone()).or_default().push(*listener);
        }
    }
    all
}

/// One reference for each workload and target that none of the `known` references joins.
pub(super) fn references(cluster: &Cluster, graph: &Graph, logged: &[&LoggedAddress], known: &[Reference]) -> Vec<Reference> {
    let declared = known.iter().filter(|it| matches!(it.relation, Relation::Calls | Relation::CallsOutside));
    let mut seen: BTreeSet<(ObjectRef, ObjectRef)> = declared.map(|it| (it.from.clone(), it.wanted.clone())).collect();
    let calls = logged.iter().filter_map(|it| if let LoggedAddress::Call(call) = it { Some(call) } else { None });
    let mut references: Vec<Reference> = calls.filter_map(|call| reference(cluster, graph, call)).collect();
    references.extend(proxied(cluster, graph, known));
    references.retain(|it| seen.insert((it.from.clone(), it.wanted.clone())));
    references
}

fn reference(cluster: &Cluster, graph: &Graph, call: &LoggedCall) -> Option<Reference> {
    let pod = &cluster.pod_named(call.pod.namespace.as_deref(), &call.pod.name)?.id;
    let from = graph.workload_of(cluster, pod).map_or(pod, |it| &it.id);
    let address = Address::host(&call.host)?;
    let (relation, wanted) = if address.is_ip() {
        let owner =
            graph.by_ip.get(address.host).or_else(|| cluster.pods_with_ip(address.host).find(|it| !it.has_finished()).map(|it| &it.id));
        (Relation::Connects, owner.filter(|it| it.kind != Kind::Node)?.clone())
    } else if cluster.nodes.contains_key(address.host) {
        return None;
    } else {
        let service = graph.service_name(pod.namespace.as_deref(), address.host);
        service.map_or_else(|| (Relation::CallsOutside, ObjectRef::outside_host(address.host)), |it| (Relation::Connects, it))
    };
    if wanted.name == "kubernetes" || address.host.starts_with("kubernetes.default") {
        return None;
    }
    let target = match wanted.kind {
        Kind::Pod => Some(wanted.clone()),
        _ => graph.find(wanted.kind.name(), wanted.namespace.as_deref(), &wanted.name).map(|it| it.id.clone()),
    };
    let plain = |text: String| Node::new(LOG, call.span, Content::Plain(text));
    Some(Reference {
        port: call.port.map(|it| plain(it.to_string())),
        state: if target.is_some() { State::Resolved } else { State::NotPasted },
        targets: target.into_iter().collect(),
        ..Reference::new(from, relation, &plain(call.host.clone()), wanted)
    })
}

/// The references from proxies to the backends in their access logs, unless a route already leads there.
fn proxied(cluster: &Cluster, graph: &Graph, known: &[Reference]) -> Vec<Reference> {
    let routed: BTreeSet<&ObjectRef> =
        known.iter().filter(|reference| reference.relation == Relation::Routes).map(|reference| &reference.wanted).collect();
    let mut references = Vec::new();
    for log in &cluster.observations.traffic {
        let Some(proxy) = cluster.pod_named(log.pod.namespace.as_deref(), &log.pod.name).map(|pod| &pod.id) else { continue };
        let from = graph.workload_of(cluster, proxy).map_or(proxy, |workload| &workload.id);
        for flow in log.backends() {
            let target = backend_named(cluster, &flow.backend)
                .or_else(|| upstream_pod(cluster, flow).filter(|_| routed.is_empty()))
                .filter(|target| *target != proxy && !routed.contains(target));
            let Some((target, request)) = target.zip(flow.requests.back()) else { continue };
            let field = Node::new(LOG, request.line, Content::Plain(target.name.clone()));
            let reference = Reference::new(from, Relation::Connects, &field, target.clone());
            references.push(Reference { state: State::Resolved, targets: [target.clone()].into(), ..reference });
        }
    }
    references
}

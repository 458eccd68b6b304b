//! The calls that only logs show, and the addresses on which programs listen.

mod links;

use core::net::IpAddr;
use std::collections::{BTreeMap, BTreeSet};

use porthole_base::kind::Kind;
use porthole_base::span::Span;
use porthole_base::time::Clock;
use porthole_read::parse::log::peer::Peer;

use self::links::{Links, connection};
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

/// A log line of a pod that shows the other end of a connection.
#[derive(Clone, Debug)]
pub(crate) struct LoggedCall {
    pod: ObjectRef,
    end: End,
    span: Span,
}

/// See [`Peer`].
#[derive(Clone, Debug)]
enum End {
    Called(String, Option<u16>),
    Named(String, Option<u16>),
    /// The names of the server and its backend.
    Backend([String; 2]),
    Client(String, Option<Clock>),
}

/// A log line in which a program says where it listens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Listener {
    pub ip: Option<IpAddr>,
    pub port: u16,
    pub span: Span,
}

impl LoggedAddress {
    pub(crate) fn peer(pod: ObjectRef, peer: Peer<'_>, time: Option<Clock>, span: Span) -> Option<Self> {
        let end = match peer {
            Peer::Called(written) => {
                let address = Address::parse(written).or_else(|| Address::host(written))?;
                End::Called(address.host.to_owned(), address.port)
            }
            Peer::Named(host, port) => End::Named(Address::host(host)?.host.to_ascii_lowercase(), port),
            Peer::Backend(backend, server) => End::Backend([server.to_owned(), backend.to_owned()]),
            Peer::Client(ip) => End::Client(ip.to_owned(), time),
        };
        Some(Self::Call(LoggedCall { pod, end, span }))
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
    let mut references = Vec::new();
    // A caller's own log is the better proof, so the clients in a server's log come last.
    let mut of_clients = Vec::new();
    let mut calls = Vec::new();
    for address in logged {
        if let LoggedAddress::Call(call) = address {
            calls.extend(cluster.pod_named(call.pod.namespace.as_deref(), &call.pod.name).map(|pod| (pod, call)));
        }
    }
    let links = Links::new(cluster, graph, known, &calls.iter().map(|(pod, _)| &pod.id).collect());
    for (pod, call) in calls {
        match &call.end {
            End::Called(host, port) => references.extend(called(cluster, graph, &pod.id, host, *port, call.span)),
            End::Named(host, port) => references.extend(links.to_named(pod, host, *port, call.span)),
            End::Backend(names) => references.extend(links.to_backend(pod, names, call.span)),
            End::Client(ip, time) => of_clients.extend(links.of_client(pod, ip, *time, call.span).map(|reference| (pod, reference))),
        }
    }
    references.extend(proxied(cluster, graph, known));
    references.retain(|it| seen.insert((it.from.clone(), it.wanted.clone())));
    for (server, reference) in of_clients {
        if links.ways_to(&server.id).iter().all(|way| !seen.contains(&(reference.from.clone(), (*way).clone()))) {
            seen.insert((reference.from.clone(), reference.wanted.clone()));
            references.push(reference);
        }
    }
    references
}

/// The reference to a host that a pod connects to, whether the text has that host or not.
fn called(cluster: &Cluster, graph: &Graph, pod: &ObjectRef, host: &str, port: Option<u16>, span: Span) -> Option<Reference> {
    let from = graph.workload_of(cluster, pod).map_or(pod, |it| &it.id);
    let (relation, wanted) = if Address::host(host)?.is_ip() {
        let owner = graph.by_ip.get(host).or_else(|| cluster.pods_with_ip(host).find(|it| !it.has_finished()).map(|it| &it.id));
        (Relation::Connects, owner.filter(|it| it.kind != Kind::Node && *it != pod)?.clone())
    } else if cluster.nodes.contains_key(host) {
        return None;
    } else {
        let service = graph.service_name(pod.namespace.as_deref(), host);
        service.map_or_else(|| (Relation::CallsOutside, ObjectRef::outside_host(host)), |it| (Relation::Connects, it))
    };
    if wanted.name == "kubernetes" || host.starts_with("kubernetes.default") {
        return None;
    }
    let target = match wanted.kind {
        Kind::Pod => Some(wanted.clone()),
        _ => graph.find(wanted.kind.name(), wanted.namespace.as_deref(), &wanted.name).map(|it| it.id.clone()),
    };
    let plain = |text: String| Node::new(LOG, span, Content::Plain(text));
    Some(Reference {
        port: port.map(|it| plain(it.to_string())),
        state: if target.is_some() { State::Resolved } else { State::NotPasted },
        targets: target.into_iter().collect(),
        ..Reference::new(from, relation, &plain(host.to_owned()), wanted)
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
            references.push(connection(from, target, None, request.line));
        }
    }
    references
}

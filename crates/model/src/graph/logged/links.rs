//! The calls that a log shows only by an address or a name. Each needs an object in the text that fits.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::kind::Kind;
use porthole_base::span::Span;
use porthole_base::time::Clock;

use crate::application::is_system_namespace;
use crate::cluster::Cluster;
use crate::component::Role;
use crate::graph::Graph;
use crate::graph::address::Address;
use crate::graph::reference::{LOG, Reference, Relation, State};
use crate::object_ref::ObjectRef;
use crate::pod::Pod;
use crate::query::workload::workload_name;
use crate::spec::{Content, Node};

/// A pod that started this much later than a server may have been given the address of an earlier client.
const MAX_START_GAP_SECS: i64 = 300;

pub(super) struct Links<'a> {
    cluster: &'a Cluster,
    graph: &'a Graph,
    /// The Services that select each pod whose log shows a connection.
    services: BTreeMap<&'a ObjectRef, Vec<&'a ObjectRef>>,
    /// The Services to which a route leads. Its arrow already shows the proxy's call.
    routed: BTreeSet<&'a ObjectRef>,
}

impl<'a> Links<'a> {
    pub(super) fn new(cluster: &'a Cluster, graph: &'a Graph, known: &'a [Reference], logging: &BTreeSet<&ObjectRef>) -> Self {
        let mut links = Self { cluster, graph, services: BTreeMap::new(), routed: BTreeSet::new() };
        for reference in known {
            if reference.relation == Relation::Routes {
                links.routed.insert(&reference.wanted);
            } else if reference.relation == Relation::Selects && reference.from.kind == Kind::Service {
                for pod in reference.targets.iter().filter(|id| logging.contains(id)) {
                    links.services.entry(pod).or_default().push(&reference.from);
                }
            }
        }
        links
    }

    /// A call to the Service with this DNS name or IP address.
    pub(super) fn to_named(&self, pod: &Pod, host: &str, port: Option<u16>, span: Span) -> Option<Reference> {
        let target = self.graph.resolve(self.cluster, pod.id.namespace.as_deref(), &Address::host(host)?)?;
        let service = self.graph.spec(target).filter(|_| target.kind == Kind::Service && is_application(pod))?;
        let has_port = port.is_none_or(|port| service.is_headless() || service.service_ports().iter().any(|own| own.is(&port.to_string())));
        (has_port && self.is_foreign(pod, target)).then(|| connection(self.workload(pod), target, port, span))
    }

    /// A call to the only Service that has the name of a proxy's server, without its number, or that of its backend.
    pub(super) fn to_backend(&self, proxy: &Pod, names: &[String; 2], span: Span) -> Option<Reference> {
        let without_number = |name: &str| name.trim_end_matches(|c: char| c.is_ascii_digit() || matches!(c, '-' | '_')).to_owned();
        for name in names.iter().flat_map(|name| [name.clone(), without_number(name)]) {
            let mut services: Vec<&ObjectRef> = self.graph.named("Service", &name).iter().map(|service| &service.id).collect();
            services.retain(|service| self.is_foreign(proxy, service));
            if services.len() > 1 {
                services.retain(|service| service.namespace == proxy.id.namespace);
            }
            if let [service] = services.as_slice() {
                return (!self.routed.contains(service)).then(|| connection(self.workload(proxy), service, None, span));
            }
        }
        None
    }

    /// A call from the pod that had this address when the server logged it.
    pub(super) fn of_client(&self, server: &Pod, ip: &str, time: Option<Clock>, span: Span) -> Option<Reference> {
        let mut owners = self.cluster.pods_with_ip(ip);
        // The pods on a node's own network share its address with the kubelet, and with requests from outside.
        let client = owners.next().filter(|_| owners.next().is_none() && !self.graph.by_ip.contains_key(ip))?;
        if !is_application(client) || !is_application(server) || !had_started(client, server, time) || is_same_workload(client, server) {
            return None;
        }
        let services = self.services_of(&server.id);
        let target = services.iter().copied().min_by_key(|id| self.graph.spec(id).is_some_and(|service| service.is_headless()));
        let is_routed = services.iter().any(|service| self.routed.contains(service));
        let is_proxy = client.component.is_some();
        (!(is_routed && is_proxy)).then(|| connection(self.workload(client), target.unwrap_or(&server.id), None, span))
    }

    /// A pod and the Services that lead to it.
    pub(super) fn ways_to(&self, server: &'a ObjectRef) -> Vec<&'a ObjectRef> {
        let mut ways = self.services_of(server);
        ways.push(server);
        ways
    }

    fn services_of(&self, pod: &ObjectRef) -> Vec<&'a ObjectRef> {
        self.services.get(pod).cloned().unwrap_or_default()
    }

    /// Whether a Service leads to another application. Programs also log their own address, and that of the cluster's DNS and API.
    fn is_foreign(&self, pod: &Pod, service: &ObjectRef) -> bool {
        let is_of_cluster = service.name == "kubernetes" || service.namespace.as_deref().is_some_and(is_system_namespace);
        let own = self.services_of(&pod.id);
        // A table shows no selector.
        let is_namesake = own.is_empty() && service.namespace == pod.id.namespace && pod.id.name.starts_with(&service.name);
        !is_of_cluster && !own.contains(&service) && !is_namesake
    }

    fn workload<'p>(&'p self, pod: &'p Pod) -> &'p ObjectRef {
        self.graph.workload_of(self.cluster, &pod.id).map_or(&pod.id, |workload| &workload.id)
    }
}

/// A call that a line of a log shows.
pub(super) fn connection(from: &ObjectRef, target: &ObjectRef, port: Option<u16>, span: Span) -> Reference {
    let plain = |text: String| Node::new(LOG, span, Content::Plain(text));
    Reference {
        port: port.map(|port| plain(port.to_string())),
        state: State::Resolved,
        targets: [target.clone()].into(),
        ..Reference::new(from, Relation::Connects, &plain(target.name.clone()), target.clone())
    }
}

/// Operators and monitoring log the addresses of everything, and depend on none of it.
fn is_application(pod: &Pod) -> bool {
    let is_system = pod.id.namespace.as_deref().is_some_and(is_system_namespace);
    !is_system && pod.component.as_ref().is_none_or(|product| product.role == Role::LoadBalancer)
}

/// Whether a client already had its address at the time of a line in the server's log.
fn had_started(client: &Pod, server: &Pod, time: Option<Clock>) -> bool {
    let created = |pod: &Pod| pod.created.as_ref().or(pod.started.as_ref()).map(|stamp| stamp.value);
    if let (Some(Clock::Exact(line)), Some(start)) = (time, created(client)) {
        return start.0 <= line.0;
    }
    let by_dates = created(client).zip(created(server)).map(|(client, server)| client.0 - server.0);
    let by_ages = server.printed_age_secs().zip(client.printed_age_secs()).map(|(server, client)| server - client);
    by_dates.or(by_ages).is_some_and(|gap| gap <= MAX_START_GAP_SECS)
}

fn is_same_workload(one: &Pod, other: &Pod) -> bool {
    one.id.namespace == other.id.namespace && workload_name(one) == workload_name(other)
}

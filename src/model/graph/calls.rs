//! Calls between workloads: addresses in variables and arguments, and the objects that they resolve to.
//! Source: kubernetes.io, "DNS for Services and Pods".

use std::collections::BTreeMap;

use crate::base::kind::Kind;
use crate::model::cluster::Cluster;
use crate::model::graph::Graph;
use crate::model::graph::address::{Address, words};
use crate::model::graph::link::{Link, Relation};
use crate::model::object_ref::ObjectRef;
use crate::model::spec::{Content, Node, Spec};
use crate::redact::is_host_variable;

/// The owner of each IP address. Pods on the host network share that of their node.
pub(super) fn addresses(cluster: &Cluster, graph: &Graph) -> BTreeMap<String, ObjectRef> {
    let services = graph.of_kind("Service").iter().filter_map(|it| Some((it.root.text_at("spec.clusterIP")?, &it.id)));
    let nodes = cluster.nodes.values().filter_map(|it| Some((it.internal_ip.as_ref()?.value.as_str(), &it.id)));
    services.chain(nodes).filter(|(ip, _)| *ip != "None").map(|(ip, id)| (ip.to_owned(), id.clone())).collect()
}

impl Graph {
    /// The pasted Service, node or pod that a host resolves to in a namespace.
    pub(crate) fn resolve<'a>(&'a self, cluster: &'a Cluster, namespace: Option<&str>, address: &Address<'_>) -> Option<&'a ObjectRef> {
        if address.is_ip() {
            let has_ip = |pod: &&crate::model::pod::Pod| !pod.has_finished() && pod.ip.as_ref().is_some_and(|it| it.value == address.host);
            return self.by_ip.get(address.host).or_else(|| cluster.pods.values().find(has_ip).map(|pod| &pod.id));
        }
        let service = self.service_name(namespace, address.host).and_then(|id| self.find("Service", id.namespace.as_deref(), &id.name));
        service.map(|it| &it.id).or_else(|| cluster.nodes.get(address.host).map(|it| &it.id))
    }

    /// The names outside the cluster that environment variables hold.
    pub(crate) fn external_hosts(&self) -> Vec<&str> {
        let mut hosts = Vec::new();
        for spec in self.specs() {
            let addresses = spec.containers().into_iter().flat_map(of_variables).map(|(_, address)| address);
            hosts.extend(addresses.filter(|it| !it.is_ip() && self.service_name(spec.namespace(), it.host).is_none()).map(|it| it.host));
        }
        hosts
    }

    /// The Service that a DNS name asks for; `None` for a name outside the cluster.
    pub(crate) fn service_name(&self, namespace: Option<&str>, host: &str) -> Option<ObjectRef> {
        let labels: Vec<&str> = host.split('.').collect();
        let is_qualified = labels.iter().skip(2).any(|it| *it == "svc");
        let own: Vec<&str> = labels.iter().copied().enumerate().take_while(|(at, it)| *at < 2 || *it != "svc").map(|(_, it)| it).collect();
        let is_pasted = |namespace: Option<&str>, name: &str| self.find("Service", namespace, name).is_some();
        let is_in = |namespace: &str, name: &str| self.named("Service", name).iter().any(|it| it.namespace() == Some(namespace));
        let (namespace, name) = match *own.as_slice() {
            [name] => (namespace, name),
            [name, namespace] if is_qualified || is_in(namespace, name) => (Some(namespace), name),
            [name, written] if namespace == Some(written) => (namespace, name),
            // One pod of a headless Service.
            [_, name] if is_pasted(namespace, name) => (namespace, name),
            [_, name, namespace] if is_qualified || is_in(namespace, name) => (Some(namespace), name),
            _ => return None,
        };
        Some(ObjectRef { kind: Kind::Service, namespace: namespace.map(str::to_owned), name: name.to_ascii_lowercase() })
    }
}

/// The calls to Services that workloads declare, still unresolved.
pub(super) fn declared(graph: &Graph) -> Vec<Link> {
    let mut links = Vec::new();
    for spec in graph.workloads() {
        let calls = spec.containers().into_iter().flat_map(|it| of_variables(it).into_iter().chain(of_command(it)));
        let mut own: Vec<Link> = calls.filter_map(|(field, address)| link(graph, spec, field, &address)).collect();
        let port = |it: &Link| it.port.as_ref().and_then(Node::int);
        own.sort_by(|a, b| (&a.wanted, port(a)).cmp(&(&b.wanted, port(b))));
        own.dedup_by(|a, b| a.wanted == b.wanted && port(a) == port(b));
        links.append(&mut own);
    }
    links
}

fn link(graph: &Graph, caller: &Spec, field: &Node, address: &Address<'_>) -> Option<Link> {
    let aliases = caller.pod_spec()?.select("hostAliases.*.hostnames.*");
    if aliases.iter().any(|it| it.text() == Some(address.host)) {
        return None;
    }
    let by_ip = graph.by_ip.get(address.host).filter(|it| it.kind == Kind::Service).cloned();
    let wanted = by_ip.or_else(|| graph.service_name(caller.namespace(), address.host)).filter(|it| it.name != "kubernetes")?;
    let port = address.port.map(|port| Node::new(field.key.clone(), field.span, Content::Plain(port.to_string())));
    Some(Link { port, ..Link::new(&caller.id, Relation::Calls, field, wanted) })
}

fn of_variables(container: &Node) -> Vec<(&Node, Address<'_>)> {
    let variables: Vec<(&str, &Node)> =
        container.select("env.*").into_iter().filter_map(|it| Some((it.text_at("name")?, it.get("value")?))).collect();
    let mut found = Vec::new();
    for &(name, field) in variables.iter().filter(|(name, _)| !name.to_ascii_uppercase().ends_with("NO_PROXY")) {
        let value = field.text().unwrap_or_default();
        // `DB_PORT` belongs to `DB_HOST`, and may as well complete a URL without a port.
        let stem = name.rsplit_once('_').map_or("", |(stem, _)| stem);
        let port = variables.iter().find(|(other, _)| other.strip_prefix(stem) == Some("_PORT")).map(|(_, it)| it.text());
        let bare = Address::host(value).filter(|_| is_host_variable(name));
        for address in Address::all_in(value).chain(bare) {
            let beside = || port.map_or(address.port_or_default(), |it| it?.parse().ok());
            found.push((field, Address { port: address.port.or_else(beside), ..address }));
        }
    }
    found
}

fn of_command(container: &Node) -> Vec<(&Node, Address<'_>)> {
    let arguments = container.select("command|args.*");
    let lines = arguments.into_iter().flat_map(|field| field.text().unwrap_or_default().lines().map(move |line| (field, line)));
    let is_run = |line: &str| !line.trim_start().starts_with('#');
    let (fields, all): (Vec<&Node>, Vec<&str>) =
        lines.filter(|(_, line)| is_run(line)).flat_map(|(field, line)| words(line).map(move |word| (field, word))).unzip();
    let written = all.iter().enumerate().filter_map(|(at, word)| Some((at, Address::parse(word)?)));
    let written = written.map(|(at, it)| (at, Address { port: it.port_or_default(), ..it }));
    written.chain(Address::of_clients(&all)).filter_map(|(at, address)| Some((*fields.get(at)?, address))).collect()
}

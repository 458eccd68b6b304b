//! Calls between workloads: addresses in variables, arguments and ConfigMaps, and the objects that they resolve to.
//! Source: kubernetes.io, "DNS for Services and Pods".

mod configured;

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

    /// The names outside the cluster that environment variables and ConfigMaps hold.
    pub(crate) fn external_hosts(&self) -> Vec<&str> {
        let mut hosts = Vec::new();
        for spec in self.specs() {
            let in_variables = spec.containers().into_iter().flat_map(|it| of_variables(&variables(self, spec, it)));
            let addresses = in_variables.chain(configured::all_in(spec)).map(|(_, address)| address);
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

/// An address with the field that holds it.
type Found<'a> = (&'a Node, Address<'a>);

/// The calls to Services that workloads declare, still unresolved.
pub(super) fn declared(graph: &Graph) -> Vec<Link> {
    let mut links = Vec::new();
    for spec in graph.workloads() {
        let calls =
            spec.containers().into_iter().flat_map(|it| of_variables(&variables(graph, spec, it)).into_iter().chain(of_command(it)));
        links.extend(calls.filter_map(|(field, address)| link(graph, spec, field, &address)));
    }
    links.extend(configured::calls(graph).filter_map(|(caller, (field, address))| link(graph, caller, field, &address)));
    let port = |it: &Link| it.port.as_ref().and_then(Node::int);
    links.sort_by(|a, b| (&a.from, &a.wanted, port(a)).cmp(&(&b.from, &b.wanted, port(b))));
    links.dedup_by(|a, b| a.from == b.from && a.wanted == b.wanted && port(a) == port(b));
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

/// The variables that a container lists, each with the field that holds its value: its own, or one in a ConfigMap.
fn variables<'a>(graph: &'a Graph, workload: &Spec, container: &'a Node) -> Vec<(&'a str, &'a Node)> {
    let referenced = |variable: &Node| {
        let source = variable.at("valueFrom.configMapKeyRef")?;
        graph.find("ConfigMap", workload.namespace(), source.text_at("name")?)?.root.get("data")?.get(source.text_at("key")?)
    };
    container
        .select("env.*")
        .into_iter()
        .filter_map(|it| Some((it.text_at("name")?, it.get("value").or_else(|| referenced(it))?)))
        .collect()
}

fn of_variables<'a>(variables: &[(&str, &'a Node)]) -> Vec<Found<'a>> {
    let ports: BTreeMap<String, &Node> =
        variables.iter().filter_map(|(name, field)| Some((name.to_ascii_lowercase().strip_suffix("port")?.to_owned(), *field))).collect();
    let mut found = Vec::new();
    for &(name, field) in variables.iter().filter(|(name, _)| !name.to_ascii_uppercase().ends_with("NO_PROXY")) {
        let value = field.text().unwrap_or_default();
        // `DB_PORT` belongs to `DB_HOST` as `PGPORT` does to `PGHOST`, and may as well complete a URL without a port.
        let lower = name.to_ascii_lowercase();
        let stem = lower.strip_suffix("host").filter(|it| !it.is_empty()).or_else(|| lower.get(..=lower.rfind(['_', '.', '-'])?));
        let port = stem.and_then(|it| ports.get(it)).map(|it| it.text());
        let bare = Address::host(value).filter(|_| is_host_variable(name));
        for address in Address::all_in(value).chain(bare) {
            let beside = || port.map_or(address.port_or_default(), |it| it?.parse().ok());
            found.push((field, Address { port: address.port.or_else(beside), ..address }));
        }
    }
    found
}

fn of_command(container: &Node) -> Vec<Found<'_>> {
    let arguments = container.select("command|args.*");
    let lines = arguments.into_iter().flat_map(|field| field.text().unwrap_or_default().lines().map(move |line| (field, line)));
    let is_run = |line: &str| !line.trim_start().starts_with('#');
    let (fields, all): (Vec<&Node>, Vec<&str>) =
        lines.filter(|(_, line)| is_run(line)).flat_map(|(field, line)| words(line).map(move |word| (field, word))).unzip();
    let written = all.iter().enumerate().filter_map(|(at, word)| Some((at, Address::parse(word)?)));
    let written = written.map(|(at, it)| (at, Address { port: it.port_or_default(), ..it }));
    written.chain(Address::of_clients(&all)).filter_map(|(at, address)| Some((*fields.get(at)?, address))).collect()
}

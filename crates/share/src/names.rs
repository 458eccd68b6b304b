//! Names that identify a cluster, for [`Aliases`], without those of known products.

use std::collections::BTreeSet;

use porthole_base::kind::Kind;
use porthole_base::strings::is_name;
use porthole_diagnose::result::finding::Finding;
use porthole_model::application::is_system_namespace;
use porthole_model::cluster::Cluster;
use porthole_model::graph::Address;
use porthole_model::identity::{WorkloadId, is_same_host};
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::products;
use porthole_model::spec::Node;
use porthole_redact::aliases::{Aliases, HideOptions, Names};
use porthole_session::report::Report;

use crate::facts::field_type;
use crate::quotes::Quote;
use crate::redacted::commands::hosts_in;

/// Registries that everyone uses.
const PUBLIC: [&str; 14] = [
    "docker.io",
    "index.docker.io",
    "registry.k8s.io",
    "k8s.gcr.io",
    "gcr.io",
    "quay.io",
    "ghcr.io",
    "mcr.microsoft.com",
    "public.ecr.aws",
    "nvcr.io",
    "registry.access.redhat.com",
    "registry.redhat.io",
    "registry.gitlab.com",
    "docker.elastic.co",
];

/// The fields whose values are hosts.
const HOST_FIELDS: [&str; 11] = [
    "EXTERNAL-IP",
    "LoadBalancer Ingress",
    "address",
    "host",
    "hosts",
    "hostname",
    "hostnames",
    "dnsNames",
    "externalName",
    "commonName",
    "ingress",
];

/// Deterministic pseudonyms for the names in some reports, and for the hosts in the quotes that are shared of them.
pub fn aliases(reports: &[&Report], quotes: &[Quote], hide: HideOptions) -> Aliases {
    aliases_of(Names::default(), reports, quotes, hide)
}

/// The same for homework, whose questions depend on the order of the namespaces.
pub fn aliases_in_order(report: &Report, quotes: &[Quote], hide: HideOptions) -> Aliases {
    let namespace_order = report.cluster.namespaces().into_iter().map(str::to_owned).collect();
    aliases_of(Names { namespace_order, ..Names::default() }, &[report], quotes, hide)
}

fn aliases_of(mut names: Names, reports: &[&Report], quotes: &[Quote], hide: HideOptions) -> Aliases {
    if hide == HideOptions::default() {
        return Aliases::default();
    }
    for report in reports {
        add_report(&mut names, report, quotes);
    }
    let mut aliases = Aliases::new(hide, names);
    aliases.keep_keys(|name| field_type(name).is_some());
    aliases
}

fn add_report(names: &mut Names, report: &Report, quotes: &[Quote]) {
    for cluster in report.states() {
        add_cluster(names, cluster);
        for quote in quotes {
            add_text(names, cluster, &quote.text);
        }
    }
    for (_, diagnosis) in report.clusters() {
        let nodes = diagnosis.findings.iter().flat_map(Finding::objects).filter(|id| id.kind == Kind::Node && !id.is_stand_in());
        names.nodes.extend(nodes.map(|id| id.name.clone()));
    }
    let prompts: BTreeSet<&String> = report.states().flat_map(|state| &state.provenance.origins).flat_map(|origin| &origin.host).collect();
    for host in prompts {
        if !names.nodes.iter().any(|node| is_same_host(node, host)) {
            names.nodes.push(host.clone());
        }
    }
    let typed = report.sources.iter().flat_map(|source| &source.blocks).filter_map(|block| block.namespace.as_deref());
    add_namespaces(names, typed.filter(|name| is_name(name)));
}

fn add_cluster(names: &mut Names, cluster: &Cluster) {
    names.nodes.extend(node_names(cluster));
    let workloads: BTreeSet<&str> = cluster.pods.values().map(|pod| WorkloadId::around(pod).name()).collect();
    let services = cluster.others_of(&Kind::Service).map(|service| service.id.name.as_str());
    names.kept.extend(workloads.into_iter().chain(services).map(str::to_owned));
    names
        .contexts
        .extend(cluster.access.iter().filter(|(flag, _)| flag != "--kubeconfig").map(|(_, name)| name).chain(&cluster.name).cloned());
    let ids = cluster.pods.keys().chain(cluster.others.keys()).chain(cluster.events.iter().flat_map(|event| &event.object));
    add_namespaces(names, ids.filter_map(ObjectRef::home));
    names.addresses.extend(cluster.pods.values().flat_map(|pod| &pod.ip).map(|ip| ip.value.clone()));
    names.addresses.extend(cluster.nodes.values().flat_map(|node| &node.internal_ip).map(|ip| ip.value.clone()));
    let images: BTreeSet<&str> = cluster
        .pods
        .values()
        .flat_map(|pod| &pod.containers)
        .flat_map(|container| &container.image)
        .map(|image| image.value.as_str())
        .collect();
    for image in images {
        add_image(names, image);
    }
    let called = cluster.endpoints.iter().map(|endpoint| endpoint.value.host.as_str()).chain(cluster.graph.external_hosts());
    for host in called.filter(|host| *host != "localhost") {
        if is_address(host) { &mut names.addresses } else { &mut names.hosts }.push(host.to_owned());
    }
    for host in cluster.provenance.origins.iter().flat_map(|origin| hosts_in(&origin.command)) {
        add_host(names, cluster, &host);
    }
    for (path, seen) in cluster.others.values().flat_map(|object| object.fields.iter()) {
        let key = path.rsplit('.').find(|key| key.parse::<usize>().is_err()).unwrap_or_default();
        add_field(names, cluster, key, &seen.value);
    }
    for spec in cluster.graph.specs() {
        add_fields(names, cluster, &spec.root, "");
    }
    let logged = cluster.logs.iter().map(|fact| fact.message.as_str());
    for message in cluster.events.iter().map(|event| event.message.as_str()).chain(logged).collect::<BTreeSet<_>>() {
        add_text(names, cluster, message);
    }
}

fn add_namespaces<'a>(names: &mut Names, found: impl Iterator<Item = &'a str>) {
    names.namespaces.extend(found.collect::<BTreeSet<_>>().into_iter().filter(|name| !known(name)).map(str::to_owned));
}

/// `list` is the key of the list around an item.
fn add_fields(names: &mut Names, cluster: &Cluster, field: &Node, list: &str) {
    let key = if field.key.is_empty() || field.key.parse::<usize>().is_ok() { list } else { &field.key };
    add_field(names, cluster, key, field.text().unwrap_or_default());
    field.children().iter().for_each(|inner| add_fields(names, cluster, inner, key));
}

fn add_field(names: &mut Names, cluster: &Cluster, key: &str, value: &str) {
    if key.eq_ignore_ascii_case("image") || key.eq_ignore_ascii_case("images") {
        value.split(',').for_each(|image| add_image(names, image));
    } else if HOST_FIELDS.iter().any(|field| field.eq_ignore_ascii_case(key)) {
        value.split([',', ' ']).for_each(|host| add_host(names, cluster, without_wildcard(host)));
    }
}

/// The images and the called hosts in a message or a value.
fn add_text(names: &mut Names, cluster: &Cluster, text: &str) {
    for (_, image) in text.match_indices("image ").filter_map(|(at, _)| text.get(at..)?.split_once(' ')) {
        add_image(names, image.trim_start_matches(['\\', '"']).split([' ', '"']).next().unwrap_or_default());
    }
    for address in Address::all_in_message(text) {
        add_host(names, cluster, address.host);
    }
}

fn add_image(names: &mut Names, image: &str) {
    let host = image.split_once('/').map_or("", |(host, _)| host.split(':').next().unwrap_or_default());
    if host.contains('.') && !is_address(host) && !PUBLIC.contains(&host) {
        names.registries.push(host.to_owned());
    }
}

/// Only a host outside the cluster. The name of a Service changes with its namespace.
fn add_host(names: &mut Names, cluster: &Cluster, host: &str) {
    let Some((_, domain)) = host.split_once('.') else { return };
    let is_service = || domain == "default" || domain.split('.').any(|label| label == "svc") || cluster.namespaces().contains(domain);
    if !is_address(host)
        && !PUBLIC.iter().any(|public| host.ends_with(public))
        && !names.hosts.iter().any(|known| known == host)
        && !is_service()
    {
        names.hosts.push(host.to_owned());
    }
}

/// The nodes that any output names, also without listing them.
fn node_names(cluster: &Cluster) -> Vec<String> {
    let mut names: BTreeSet<&str> = cluster.nodes.keys().map(String::as_str).collect();
    names.extend(cluster.pods.values().filter_map(Pod::node_name));
    names.extend(cluster.topology.control_plane.iter().map(|member| member.node.as_str()));
    for event in &cluster.events {
        names.extend(event.object.iter().filter(|id| id.kind == Kind::Node).map(|id| id.name.as_str()));
        // A name that is shorter than its pseudonym would shift the columns of the events, and identifies nobody.
        let source = event.source.as_deref().and_then(|source| source.strip_prefix("kubelet, "));
        names.extend(source.filter(|name| name.len() >= "node-1".len()));
        if event.reason == "Scheduled" {
            names.extend(event.message.rsplit_once(" to ").map(|(_, node)| node));
        }
    }
    names.extend(cluster.logs.iter().filter(|fact| fact.is_of_node_service()).filter_map(|fact| fact.name.as_deref()));
    // Leave out placeholders for missing names.
    names.into_iter().filter(|name| is_name(name)).map(str::to_owned).collect()
}

/// `example.com` for `*.example.com`, also after the namespace that an Istio Gateway puts before it.
fn without_wildcard(host: &str) -> &str {
    host.rsplit('/').next().unwrap_or(host).trim_matches(['[', ']', '"', '*', '.'])
}

fn is_address(host: &str) -> bool {
    host.bytes().all(|it| it.is_ascii_digit() || it == b'.') || host.contains(':')
}

/// Whether a namespace belongs to a product or is named after one, so that its pods can be recognised.
fn known(namespace: &str) -> bool {
    is_system_namespace(namespace)
        || products::by_namespace(namespace).is_some()
        || products::by_prefix(namespace).is_some()
        || products::all_products().any(|it| it.id == namespace || it.images.contains(&namespace))
}

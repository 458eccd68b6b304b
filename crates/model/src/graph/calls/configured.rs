//! The addresses in ConfigMaps and Secrets that a workload reads whole: as variables with `envFrom`, or as mounted files.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::kind::Kind;
use porthole_redact::{called_services, is_host_variable};

use crate::graph::Graph;
use crate::graph::address::Address;
use crate::graph::calls::outside::is_store;
use crate::graph::calls::{Found, in_variable, of_variables};
use crate::object_ref::ObjectRef;
use crate::recognise::base_name;
use crate::spec::{Node, Spec};

/// How a workload reads a ConfigMap.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Use<'a> {
    Variables,
    /// As files: one key, or all of them.
    Files(Option<&'a str>),
}

/// Each caller with an address.
pub(super) fn calls(graph: &Graph) -> impl Iterator<Item = (&Spec, Found<'_>)> {
    let mut readers: BTreeMap<(&ObjectRef, Use<'_>), BTreeMap<&ObjectRef, &Spec>> = BTreeMap::new();
    for workload in graph.workloads() {
        for (name, how) in uses(workload) {
            if let Some(config) = graph.find("ConfigMap", workload.namespace(), name) {
                readers.entry((&config.id, how)).or_default().insert(&workload.id, workload);
            }
        }
    }
    readers.into_iter().flat_map(move |((config, how), workloads)| {
        let lists = graph.spec(config).map_or_default(|it| addresses(graph, it, how));
        lists.into_iter().flat_map(move |found| with_callers(workloads.values().copied().collect(), how, &found))
    })
}

/// The same for the Secrets that are imported with `envFrom`. `find` gives the addresses among their masked entries.
pub(super) fn imported_from_secrets<'g: 'a, 'a>(
    graph: &'g Graph,
    find: impl Fn(&[(&'g str, &'g Node)]) -> Vec<Found<'a>>,
) -> Vec<(&'g Spec, Found<'a>)> {
    let mut readers: BTreeMap<&ObjectRef, BTreeMap<&ObjectRef, &Spec>> = BTreeMap::new();
    for workload in graph.workloads() {
        for name in workload.containers().into_iter().flat_map(|container| container.select("envFrom.*.secretRef.name")) {
            if let Some(secret) = name.text().and_then(|name| graph.find("Secret", workload.namespace(), name)) {
                readers.entry(&secret.id).or_default().insert(&workload.id, workload);
            }
        }
    }
    let mut calls = Vec::new();
    for (secret, workloads) in readers {
        let entries = graph.spec(secret).map_or_default(|secret| secret.root.select("stringData|data.*"));
        let variables: Vec<_> = entries.into_iter().map(|entry| (entry.key.as_str(), entry)).collect();
        calls.extend(with_callers(workloads.into_values().collect(), Use::Variables, &find(&variables)));
    }
    calls
}

/// Workloads often share one list of all addresses and use a few each, so such a list proves no call.
fn with_callers<'g, 'a>(readers: Vec<&'g Spec>, how: Use<'_>, found: &[Found<'a>]) -> Vec<(&'g Spec, Found<'a>)> {
    let hosts: BTreeSet<&str> = found.iter().map(|found| found.address.host).collect();
    let callers = if readers.len() > 1 && hosts.len() > 1 { one_application(readers) } else { readers };
    let pairs = callers.into_iter().flat_map(|workload| found.iter().map(move |it| (workload, *it)));
    pairs.filter(|(workload, found)| how != Use::Variables || !overrides(workload, &found.field.key)).collect()
}

/// The readers that keep running, if they have the same image in any version, as a server, its worker and its canary do.
fn one_application(mut readers: Vec<&Spec>) -> Vec<&Spec> {
    readers.retain(|reader| !matches!(reader.id.kind, Kind::Job | Kind::CronJob));
    let images: BTreeSet<Option<&str>> =
        readers.iter().map(|reader| reader.pod_spec()?.select("containers.*.image").first()?.text().map(base_name)).collect();
    if images.len() == 1 { readers } else { Vec::new() }
}

/// Every address in an object, if it is a ConfigMap.
pub(super) fn all_in(spec: &Spec) -> Vec<Address<'_>> {
    let entries = if spec.id.kind == Kind::ConfigMap { spec.root.select("data.*") } else { Vec::new() };
    let settings = entries.iter().flat_map(|&field| in_variable(&field.key, field));
    settings.chain(entries.iter().flat_map(|it| in_file(it)).map(|found| found.address)).collect()
}

/// The names of the ConfigMaps that a workload reads whole.
fn uses(workload: &Spec) -> Vec<(&str, Use<'_>)> {
    let containers = workload.containers();
    let imported = containers.iter().flat_map(|it| it.select("envFrom.*.configMapRef.name")).filter_map(Node::text);
    let mut uses: Vec<_> = imported.map(|name| (name, Use::Variables)).collect();
    let volumes = workload.pod_spec().map_or_default(|pod| pod.select("volumes.*"));
    let volumes: BTreeMap<&str, &Node> = volumes.into_iter().filter_map(|it| Some((it.text_at("name")?, it))).collect();
    for mount in containers.iter().flat_map(|it| it.select("volumeMounts.*")) {
        let Some(volume) = mount.text_at("name").and_then(|name| volumes.get(name)) else { continue };
        for source in volume.get("configMap").into_iter().chain(volume.select("projected.sources.*.configMap")) {
            let mut keys: Vec<Option<&str>> = source.select("items.*.key").into_iter().map(Node::text).collect();
            if keys.is_empty() {
                keys.push(mount.text_at("subPath"));
            }
            uses.extend(keys.into_iter().filter_map(|key| Some((source.text_at("name")?, Use::Files(key)))));
        }
    }
    uses
}

fn overrides(workload: &Spec, variable: &str) -> bool {
    workload.containers().iter().flat_map(|it| it.select("env.*.name")).any(|it| it.text() == Some(variable))
}

/// Lists whose callers are decided separately: those of files are their Services, and their databases outside the cluster.
fn addresses<'a>(graph: &Graph, config: &'a Spec, how: Use<'_>) -> [Vec<Found<'a>>; 2] {
    let entries = config.root.select("data.*");
    let Use::Files(key) = how else { return [as_variables(&entries), Vec::new()] };
    let (mut services, mut stores) = (Vec::new(), Vec::new());
    for found in entries.into_iter().filter(|it| key.is_none_or(|key| it.key == key)).flat_map(in_file) {
        // A file also has names that are no hosts, such as those of nginx's upstreams. So an unknown name is not a broken call.
        match graph.service_name(config.namespace(), found.address.host) {
            Some(id) if graph.find("Service", id.namespace.as_deref(), &id.name).is_some() => services.push(found),
            None if is_store(&found) && !found.address.is_ip() => stores.push(found),
            _ => {}
        }
    }
    [services, stores]
}

fn as_variables<'a>(entries: &[&'a Node]) -> Vec<Found<'a>> {
    let settings = entries.iter().filter(|it| it.text().is_some_and(|text| !text.contains('\n')));
    of_variables(&settings.map(|it| (it.key.as_str(), *it)).collect::<Vec<_>>())
}

/// The addresses that masking has left in a file. A port counts only if it is written.
fn in_file(file: &Node) -> impl Iterator<Item = Found<'_>> {
    let lines = file.text().unwrap_or_default().lines().filter(|line| !line.trim_start().starts_with('#'));
    lines.flat_map(move |line| {
        let mut addresses: Vec<Address<'_>> = Address::all_in(line).collect();
        for service in called_services(line) {
            if addresses.iter().all(|known| known.host != service.name) {
                addresses.push(Address { host: service.name, port: service.port, scheme: "" });
            }
        }
        addresses.into_iter().map(move |address| Found { name: "", field: file, address }).chain(bare_host(file, line))
    })
}

/// The host in a setting such as `db.host=postgres`.
fn bare_host<'a>(file: &'a Node, line: &'a str) -> Option<Found<'a>> {
    let is_punctuation = |c: char| matches!(c, ' ' | '"' | '\'' | ',' | ';' | '-');
    let (key, value) = line.split_once([':', '='])?;
    let name = key.trim_matches(is_punctuation);
    let address = Address::host(value.trim_matches(is_punctuation)).filter(|_| is_host_variable(name))?;
    Some(Found { name, field: file, address })
}

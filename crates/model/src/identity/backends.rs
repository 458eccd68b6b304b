//! The pods and workloads behind a Service.

use std::collections::BTreeSet;

use porthole_base::kind::Kind;
use porthole_base::strings::without_ordinal;

use crate::cluster::Cluster;
use crate::graph::words;
use crate::identity::{Basis, beside, whole_of};
use crate::object_ref::ObjectRef;
use crate::pod::Pod;
use crate::query::replicas::selects;
use crate::query::services::{selector, selects_pods_of};

/// A Service and its workload often differ by these words alone.
const ROLE_WORDS: [&str; 7] = ["admission", "apiserver", "controller", "manager", "operator", "server", "webhook"];

const SERVERS: [Kind; 3] = [Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet];

/// What answers the requests to a Service.
pub struct Backends<'a> {
    /// The pods that should run.
    pub pods: Vec<&'a Pod>,
    /// Their workloads, and those that have no pod. A guessed workload need not exist.
    pub workloads: Vec<ObjectRef>,
    pub basis: Basis,
}

/// What a Service selects; or else what has its name, unless the labels rule that out. The Service need not be in the text.
pub fn backends<'a>(cluster: &'a Cluster, service: &ObjectRef) -> Backends<'a> {
    let graph = &cluster.graph;
    let mut pods: Vec<&Pod> = graph.selected_pods(cluster, service).collect();
    let mut workloads = Vec::new();
    for workload in graph.selected_workloads(cluster, service) {
        workloads.push(whole_of(cluster, &workload.id));
        pods.extend(graph.pods_of(cluster, workload).filter(|pod| pod.labels.is_empty()));
    }
    let selects_nothing = cluster.others.get(service).and_then(selector).is_some_and(|(labels, _)| labels.is_empty());
    let mut basis = Basis::Proved;
    if pods.is_empty() && workloads.is_empty() && !selects_nothing {
        (pods, workloads, basis) = (pods_by_name(cluster, service), workloads_by_name(cluster, service), Basis::Guessed);
    }
    if pods.is_empty() && basis == Basis::Guessed {
        pods = pods_by_address(cluster, service);
    }
    workloads.extend(pods.iter().map(|pod| whole_of(cluster, &pod.id)));
    workloads.sort_unstable();
    workloads.dedup();
    pods.retain(|pod| !pod.is_over());
    Backends { pods, workloads, basis }
}

/// How it is known that a pod or controller is behind a Service; `None` if it is not.
pub fn serves(cluster: &Cluster, id: &ObjectRef, service: &ObjectRef) -> Option<Basis> {
    if id.namespace != service.namespace {
        return None;
    }
    let (workload, behind) = (whole_of(cluster, id), backends(cluster, service));
    let is_behind = behind.workloads.contains(&workload) || behind.basis == Basis::Guessed && is_named_alike(&workload.name, &service.name);
    is_behind.then_some(behind.basis)
}

fn pods_by_name<'a>(cluster: &'a Cluster, service: &ObjectRef) -> Vec<&'a Pod> {
    let (mut namesakes, mut similar) = (Vec::new(), Vec::new());
    for pod in cluster.pods_related(service.namespace.as_deref(), stem(&service.name)) {
        let workload = whole_of(cluster, &pod.id);
        if selects(cluster, service, pod) == Some(false) || matches!(workload.kind, Kind::Job | Kind::CronJob) {
            continue;
        }
        let name = without_ordinal(&pod.id.name).unwrap_or(&workload.name);
        if name == service.name {
            namesakes.push(pod);
        } else if is_named_alike(name, &service.name) {
            similar.push(pod);
        }
    }
    if namesakes.is_empty() { similar } else { namesakes }
}

/// The pods at the addresses in a table of endpoints. It lists only some, and only those that are ready.
fn pods_by_address<'a>(cluster: &'a Cluster, service: &ObjectRef) -> Vec<&'a Pod> {
    let endpoints = cluster.others.get(&beside(service, Kind::Endpoints, &service.name));
    let listed = endpoints.and_then(|row| row.column("summary.endpoints")).map_or("", |cell| cell.value.as_str());
    let addresses: BTreeSet<&str> = listed.split([',', ' ']).filter_map(|address| Some(address.rsplit_once(':')?.0)).collect();
    addresses.into_iter().flat_map(|ip| cluster.pods_with_ip(ip)).filter(|pod| pod.id.namespace == service.namespace).collect()
}

fn workloads_by_name(cluster: &Cluster, service: &ObjectRef) -> Vec<ObjectRef> {
    let mut found: Vec<ObjectRef> = SERVERS.into_iter().map(|kind| beside(service, kind, &service.name)).collect();
    if !found.iter().any(|id| cluster.others.contains_key(id)) {
        for kind in &SERVERS {
            let near = cluster.others_starting(kind, service.namespace.as_deref(), stem(&service.name));
            found.extend(near.filter(|workload| is_named_alike(&workload.id.name, &service.name)).map(|workload| workload.id.clone()));
        }
    }
    found.retain(|id| cluster.others.get(id).is_none_or(|workload| selects_pods_of(cluster, service, workload) != Some(false)));
    found
}

/// The name without the words at its end that only give its role or kind.
fn stem(mut name: &str) -> &str {
    while let Some((rest, _)) = name.rsplit_once('-')
        && is_named_alike(rest, name)
    {
        name = rest;
    }
    name
}

fn is_named_alike(one: &str, other: &str) -> bool {
    let product = |name: &str| words(name).into_iter().filter(|word| !ROLE_WORDS.contains(&word.as_str())).collect::<Vec<_>>();
    product(one) == product(other)
}

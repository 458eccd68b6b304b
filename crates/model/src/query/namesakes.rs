//! Tables do not show both selectors and labels. The workload with the name of a Service is then its likely target.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::kind::Kind;

use crate::cluster::{Cluster, Other};
use crate::identity::WorkloadId;
use crate::object_ref::ObjectRef;
use crate::query::replicas::pods_behind;

/// Endings that only repeat the kind of an object.
const SERVICE_ENDINGS: [&str; 4] = ["-service", "-svc", "-srv", "-headless"];
pub const WORKLOAD_ENDINGS: [&str; 5] = ["", "-deployment", "-deploy", "-depl", "-app"];

/// A Service by the namespace and the name of their workload.
pub type ByWorkload = BTreeMap<(Option<String>, String), ObjectRef>;

/// The name of a Service without an ending for its kind.
pub fn stem(service: &Other) -> &str {
    let name = service.id.name.as_str();
    SERVICE_ENDINGS.iter().find_map(|ending| name.strip_suffix(ending)).unwrap_or(name)
}

/// Whether the text shows that its selector matches no pod.
pub fn is_mismatch(cluster: &Cluster, service: &Other) -> bool {
    cluster.graph.selection(&service.id).is_some_and(|reference| reference.broken().is_some())
}

/// The names that its workload may have, the most likely first.
pub fn likely_names(cluster: &Cluster, service: &Other) -> Vec<String> {
    let mut names = vec![service.id.name.clone()];
    if !is_mismatch(cluster, service) {
        let stem = stem(service);
        names.extend(WORKLOAD_ENDINGS.iter().map(|ending| [stem, ending].concat()));
        names.extend(without_shared_prefix(cluster, service, stem).map(str::to_owned));
    }
    names
}

/// A name without the first word, if that is the namespace's name or begins the name of another Service too.
fn without_shared_prefix<'a>(cluster: &Cluster, service: &Other, name: &'a str) -> Option<&'a str> {
    let (first, rest) = name.split_once('-')?;
    let namespace = service.id.namespace.as_deref();
    let is_shared = || cluster.others_starting(&Kind::Service, namespace, &format!("{first}-")).nth(1).is_some();
    (namespace == Some(first) || is_shared()).then_some(rest)
}

/// The `NodePort` and `LoadBalancer` Services whose workload only their name suggests.
pub fn exposed(cluster: &Cluster) -> ByWorkload {
    let mut found = ByWorkload::new();
    // Endpoints are better evidence than a name.
    if [Kind::Endpoints, Kind::EndpointSlice].iter().any(|kind| cluster.others_of(kind).next().is_some()) {
        return found;
    }
    let mut workloads = BTreeMap::new();
    for service in cluster.others_of(&Kind::Service) {
        let is_exposed = service.column("spec.type").is_some_and(|kind| matches!(kind.value.as_str(), "NodePort" | "LoadBalancer"));
        if !is_exposed || is_mismatch(cluster, service) || !pods_behind(cluster, &service.id).is_empty() {
            continue;
        }
        let namespace = service.id.namespace.as_deref();
        let names: &BTreeSet<&str> =
            workloads.entry(namespace).or_insert_with(|| cluster.pods_in(namespace).map(|pod| WorkloadId::around(pod).name()).collect());
        let Some(&name) = likely_names(cluster, service).iter().find_map(|name| names.get(name.as_str())) else { continue };
        let selected = cluster.graph.selection(&service.id).map_or_default(|reference| reference.ends());
        if selected.iter().all(|id| WorkloadId::of(id).name() == name) {
            found.entry((service.id.namespace.clone(), name.to_owned())).or_insert_with(|| service.id.clone());
        }
    }
    found
}

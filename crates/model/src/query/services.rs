//! The selector of a Service, its pods and workloads.

use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::span::{Seen, Span};

use crate::cluster::{Cluster, Other};
use crate::object_ref::ObjectRef;
use crate::pod::Pod;
use crate::query::replicas::shown_selector;
use crate::query::templates::{Template, Templates};

/// Its selector and the line that shows it; empty if it has none, `None` if unknown.
pub fn selector(service: &Other) -> Option<(Vec<(&str, &str)>, Span)> {
    // An API object always has a cluster IP, so then an absent selector is an empty one.
    service.labels_at("spec.selector").or_else(|| Some((Vec::new(), service.fields.get("spec.clusterIP")?.span)))
}

/// Whether it is only an alias for another name.
pub fn is_external_name(service: &Other) -> bool {
    service.at("spec.type").is_some_and(|it| it.value == "ExternalName")
}

/// The pods of its namespace that should run.
pub fn pods_beside<'a>(cluster: &'a Cluster, service: &'a Other) -> impl Iterator<Item = &'a Pod> {
    cluster.pods_in(service.id.namespace.as_deref()).filter(|pod| !pod.has_finished())
}

/// Workloads in its namespace.
pub fn workloads_beside<'a>(cluster: &'a Cluster, service: &'a Other) -> impl Iterator<Item = &'a Other> {
    let mut kinds = [Kind::Deployment, Kind::StatefulSet, Kind::ReplicationController];
    kinds.order();
    let of_kind = |kind: Kind| cluster.others.part(&|id| (&id.kind, &id.namespace).cmp(&(&kind, &service.id.namespace)));
    kinds.into_iter().flat_map(of_kind).map(|(_, it)| it)
}

/// Whether a workload is scaled to 0.
pub fn is_zero(workload: &Other) -> bool {
    workload.replicas().is_some_and(|it| it.wanted == 0) || workload.at("spec.replicas").is_some_and(|it| it.value == "0")
}

/// Whether a Service selects the pods of a workload; `None` if its selector or too many of their labels are unknown.
pub fn selects_pods_of(cluster: &Cluster, service: &ObjectRef, workload: &Other) -> Option<bool> {
    Template::of(workload).matches(&shown_selector(cluster, service)?)
}

/// The workloads in its namespace that are scaled to 0.
pub fn stopped_beside<'a>(cluster: &'a Cluster, service: &'a Other) -> Templates<'a> {
    Templates::new(workloads_beside(cluster, service).filter(|it| is_zero(it)))
}

/// Whether a Service may select one of these workloads.
pub fn may_select_any(cluster: &Cluster, service: &Other, templates: &Templates<'_>) -> bool {
    templates.may_select_any(shown_selector(cluster, &service.id).as_ref())
}

/// Whether a cloud may provide load balancers.
pub fn on_cloud(cluster: &Cluster) -> bool {
    const CLOUDS: [&str; 5] = ["eks", "gke", "aks", "docker-desktop", "openshift"];
    const NETWORKS: [&str; 6] = ["aws-vpc-cni", "azure-cni", "gke-dataplane-v2", "gke", "terway", "tke-cni"];
    let provider = |id: &Seen<String>| !["kind:", "k3s:", "rke2:", "vsphere:", "metal3:"].iter().any(|begin| id.value.starts_with(begin));
    cluster.distribution.as_ref().is_some_and(|it| CLOUDS.contains(&it.value.as_str()))
        || cluster.cni.as_ref().is_some_and(|it| NETWORKS.contains(&it.value.as_str()))
        || cluster.nodes.values().any(|node| node.id.name.contains(".internal") || node.fields.get("spec.providerID").is_some_and(provider))
}

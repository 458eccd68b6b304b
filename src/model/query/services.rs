//! The selector of a Service, its pods and workloads.

use crate::base::kind::Kind;
use crate::base::span::{Seen, Span};
use crate::model::cluster::{Cluster, Other};
use crate::model::pod::Pod;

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

/// Whether a pod has all the labels.
pub fn matches(pod: &Pod, selector: &[(&str, &str)]) -> bool {
    selector.iter().all(|(key, value)| pod.labels.get(*key).is_some_and(|it| it == value))
}

/// Workloads in its namespace.
pub fn workloads_beside<'a>(cluster: &'a Cluster, service: &'a Other) -> impl Iterator<Item = &'a Other> {
    let mut kinds = [Kind::Deployment, Kind::StatefulSet, Kind::ReplicationController];
    kinds.sort();
    let of_kind = |kind: Kind| cluster.others.part(&|id| (&id.kind, &id.namespace).cmp(&(&kind, &service.id.namespace)));
    kinds.into_iter().flat_map(of_kind).map(|(_, it)| it)
}

/// Whether a workload is scaled to 0.
pub fn is_zero(workload: &Other) -> bool {
    workload.replicas().is_some_and(|it| it.wanted == 0) || workload.at("spec.replicas").is_some_and(|it| it.value == "0")
}

/// Whether a selector matches the pods of a workload; `None` if too few of their labels are known.
pub fn selects_workload(selector: &[(&str, &str)], workload: &Other) -> Option<bool> {
    let of_template = |key: &str| workload.fields.get(format!("spec.template.metadata.labels.{key}").as_str()).map(|it| it.value.as_str());
    if workload.fields.keys().any(|path| path.starts_with("spec.template.metadata.labels.")) {
        return Some(selector.iter().all(|(key, value)| of_template(key) == Some(*value)));
    }
    // Its own selector has some of the labels.
    let (own, _) = self::selector(workload)?;
    let own_of = |key: &str| own.iter().find(|(have, _)| *have == key).map(|(_, value)| *value);
    if selector.iter().any(|(key, value)| own_of(key).is_some_and(|it| it != *value)) {
        return Some(false);
    }
    selector.iter().all(|(key, _)| own_of(key).is_some()).then_some(true)
}

/// Whether a workload that the Service may select is scaled to 0.
pub fn scaled_to_zero(cluster: &Cluster, service: &Other) -> bool {
    may_select_any(service, workloads_beside(cluster, service).filter(|it| is_zero(it)))
}

/// Whether a Service may select one of these workloads.
pub(crate) fn may_select_any<'a>(service: &Other, mut workloads: impl Iterator<Item = &'a Other>) -> bool {
    let selector = selector(service).map(|(pairs, _)| pairs);
    workloads.any(|it| selector.as_ref().is_none_or(|pairs| selects_workload(pairs, it) != Some(false)))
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

//! The resources that a pod requests and that a node has free, in thousandths.

use std::collections::BTreeSet;

use porthole_model::cluster::Cluster;
use porthole_model::node::Node;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::quantity::milli;
use porthole_model::query::node_fit::{allocatable, request};

/// The resources that every node has.
pub(crate) const RESOURCES: [&str; 3] = ["cpu", "memory", "pods"];

/// A pod's request, from its spec or from the description of its node; `None` if the paste shows neither.
pub(crate) fn requested(cluster: &Cluster, pod: &Pod, resource: &str) -> Option<i64> {
    if resource == "pods" || !pod.containers.is_empty() {
        return Some(request(pod, resource).unwrap_or(0));
    }
    let node = cluster.nodes.get(pod.node.as_ref()?.value.as_str())?;
    let path = ObjectRef::path(pod.id.namespace.as_deref(), &pod.id.name);
    milli(&node.fields.get(format!("podRequests.{path}.{resource}").as_str())?.value)
}

/// The other resources that a pod requests, such as GPUs.
pub(crate) fn extended(pod: &Pod) -> BTreeSet<&str> {
    let paths = pod.containers.iter().flat_map(|it| it.fields.keys());
    let names = paths.filter_map(|it| it.strip_prefix("resources.requests.").or_else(|| it.strip_prefix("resources.limits.")));
    names.filter(|it| !RESOURCES.contains(it)).collect()
}

/// The free amount of a resource on a node; `None` if the paste does not show it.
pub(crate) fn free(cluster: &Cluster, node: &Node, resource: &str, lists_pods: bool) -> Option<i64> {
    let Some(total) = allocatable(node, resource) else {
        // A node that reports its resources has none of those that it leaves out.
        return allocatable(node, "cpu").filter(|_| !RESOURCES.contains(&resource)).map(|_| 0);
    };
    let described = node.fields.get(format!("status.allocated.{resource}").as_str()).and_then(|it| milli(&it.value));
    let summed = || -> Option<i64> {
        let pods = cluster.pods_on(&node.id.name).filter(|it| !it.has_finished());
        if lists_pods { pods.map(|it| requested(cluster, it, resource)).sum() } else { None }
    };
    Some(total - described.or_else(summed)?)
}

//! What a pod requires of a node, and what nodes offer.

use crate::base::kind::Kind;
use crate::model::cluster::Cluster;
use crate::model::node::Node;
use crate::model::pod::{Container, Pod};
use crate::model::quantity::milli;
use crate::model::query::node_choice::NodeChoice;

/// The node selector: key and value.
pub fn selector(pod: &Pod) -> Vec<(&str, &str)> {
    NodeChoice::of(pod).selector
}

/// The required node affinity, as `disktype=nvme`. Only API objects show it.
pub fn affinity(pod: &Pod) -> Vec<String> {
    NodeChoice::of(pod).terms.iter().flatten().map(ToString::to_string).collect()
}

/// Whether a node matches the pod's node selector and required affinity; `None` if its labels are unknown.
pub fn selected(pod: &Pod, node: &Node) -> Option<bool> {
    NodeChoice::of(pod).matches(node)
}

/// The taints of a node that the pod does not tolerate.
pub fn untolerated<'a>(pod: &Pod, node: &'a Node) -> Vec<&'a str> {
    let taints = node.taints.iter().flatten().map(|it| it.value.as_str());
    taints.filter(|taint| matches!(taint.rsplit(':').next(), Some("NoSchedule" | "NoExecute")) && !tolerates(pod, taint)).collect()
}

fn tolerates(pod: &Pod, taint: &str) -> bool {
    let (label, effect) = taint.rsplit_once(':').unwrap_or((taint, ""));
    let (key, value) = label.split_once('=').unwrap_or((label, ""));
    let mut numbers: Vec<&str> = pod.fields.keys().filter_map(|path| path.strip_prefix("tolerations.")?.split('.').next()).collect();
    numbers.dedup();
    numbers.into_iter().any(|at| {
        let part = |name: &str| pod.fields.get(format!("tolerations.{at}{name}").as_str()).map(|it| it.value.as_str());
        // Describe: `key=value:Effect op=Exists for 300s`.
        if let Some(line) = part("") {
            let mut words = line.split(' ');
            let exists = line.contains("op=Exists");
            let first = words.next().filter(|it| !it.starts_with("op=")).unwrap_or_default();
            let (label, of) = first.rsplit_once(':').unwrap_or((first, ""));
            let (have, with) = label.split_once('=').unwrap_or((label, ""));
            return (have == key && (exists || with == value) || have.is_empty() && exists) && (of.is_empty() || of == effect);
        }
        let of = part(".effect");
        let exists = part(".operator") == Some("Exists");
        let some = part(".key").is_some() || part(".operator").is_some();
        some && part(".key").is_none_or(|it| it == key)
            && (exists || part(".value").unwrap_or_default() == value)
            && of.is_none_or(|it| it == effect)
    })
}

/// The request of a pod for a resource, in thousandths; `None` if it has none or it is unknown.
/// Source: API reference, Pod: its own request, else the sum of the containers, or the largest init container if that is more.
pub fn request(pod: &Pod, resource: &str) -> Option<i64> {
    if resource == "pods" {
        return Some(1000);
    }
    let of_pod = |section: &str| milli(&pod.fields.get(format!("resources.{section}.{resource}").as_str())?.value);
    let of = |it: &Container| {
        let field = |section: &str| it.fields.get(format!("resources.{section}.{resource}").as_str());
        field("requests").or_else(|| field("limits")).and_then(|amount| milli(&amount.value)).unwrap_or(0)
    };
    let together: i64 = pod.containers.iter().filter(|it| !it.init || it.sidecar).map(of).sum();
    let first = pod.containers.iter().filter(|it| it.init).map(of).max().unwrap_or(0);
    of_pod("requests").or(Some(together.max(first)).filter(|it| *it > 0)).or_else(|| of_pod("limits"))
}

/// The allocatable amount of a resource on a node, in thousandths.
pub fn allocatable(node: &Node, resource: &str) -> Option<i64> {
    node.fields.get(format!("status.allocatable.{resource}").as_str()).and_then(|it| milli(&it.value))
}

/// The sum of the requests on a node; `None` if not all pods and their requests are known.
pub fn requested_on_node(cluster: &Cluster, node: &str, resource: &str) -> Option<i64> {
    if !cluster.scope.covers_all(&Kind::Pod) {
        return None;
    }
    let mut sum = 0;
    for pod in cluster.pods_on(node) {
        if pod.has_finished() {
            continue;
        }
        if pod.containers.is_empty() {
            return None;
        }
        sum += request(pod, resource).unwrap_or(0);
    }
    Some(sum)
}

/// Whether a node takes new pods: Ready and not cordoned, or unknown.
pub fn takes_pods(node: &Node) -> bool {
    node.status.as_ref().is_none_or(|it| it.value == "Ready")
}

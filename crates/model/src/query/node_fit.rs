//! What a pod requires of a node, and what nodes offer.

use porthole_base::kind::Kind;

use crate::cluster::Cluster;
use crate::node::Node;
use crate::pod::{Container, Pod};
use crate::quantity::milli;
use crate::query::node_choice::NodeChoice;
use crate::query::tolerations::Toleration;

/// The node selector: key and value.
pub fn selector(pod: &Pod) -> Vec<(&str, &str)> {
    NodeChoice::of(pod).selector
}

/// The required node affinity, as `disktype=nvme`. Only API objects show it.
pub fn affinity(pod: &Pod) -> Vec<String> {
    NodeChoice::of(pod).terms.iter().flatten().filter(|expression| expression.is_about_label()).map(ToString::to_string).collect()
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
    Toleration::all_of(pod).any(|toleration| toleration.tolerates(taint))
}

/// The request of a pod for a resource, in thousandths; `None` if it has none or it is unknown.
/// Source: k8s.io/component-helpers, `PodRequests`.
pub fn request(pod: &Pod, resource: &str) -> Option<i64> {
    if resource == "pods" {
        return Some(1000);
    }
    let of_pod = |section: &str| milli(&pod.fields.get(&format!("{section}.{resource}"))?.value);
    let of_containers = Some(peak_of_containers(pod, resource)).filter(|amount| *amount > 0);
    let own = of_pod("resources.requests").or(of_containers).or_else(|| of_pod("resources.limits"));
    own.into_iter().chain(of_pod("overhead")).reduce(i64::saturating_add)
}

/// An init container runs beside the sidecars before it. During a resize, a container holds the greater of the old and the new amount.
fn peak_of_containers(pod: &Pod, resource: &str) -> i64 {
    let amount = |container: &Container| {
        let field = |section: &str| milli(&container.fields.get(&format!("resources.{section}.{resource}"))?.value);
        field("requests").or_else(|| field("limits")).max(field("held")).unwrap_or(0)
    };
    let (first, regular): (Vec<&Container>, Vec<&Container>) = pod.containers.iter().partition(|container| container.init);
    let (mut running, mut peak) = (0_i64, 0);
    for container in first.into_iter().chain(regular) {
        let together = running.saturating_add(amount(container));
        peak = peak.max(together);
        if !container.init || container.sidecar {
            running = together;
        }
    }
    peak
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

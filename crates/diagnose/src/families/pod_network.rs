//! Whether the cluster has a pod network, and whether DNS waits for one.

use porthole_base::kind::Kind;
use porthole_model::cluster::Cluster;
use porthole_model::component::Role;
use porthole_model::event::Event;
use porthole_model::pod::Pod;

use crate::families::dns::no_nodes;
use crate::read::Input;

/// Whether all pods are listed and none belongs to a network plugin.
pub(crate) fn is_absent(cluster: &Cluster) -> bool {
    is_unseen(cluster) && cluster.scope.covers_all(&Kind::Pod)
}

/// Whether a list of `kube-system` shows no network plugin. Some plugins have a namespace of their own.
pub(crate) fn is_absent_from_kube_system(cluster: &Cluster) -> bool {
    is_unseen(cluster) && cluster.scope.covering(&Kind::Pod, Some("kube-system")).is_some()
}

fn is_unseen(cluster: &Cluster) -> bool {
    let of_network = |role: Role| matches!(role, Role::Cni | Role::CniController);
    let any = cluster.has_role(of_network);
    // MicroK8s has its own, which ran outside pods before 1.19.
    let built_in = cluster.distribution.as_ref().is_some_and(|it| it.value == "microk8s");
    !any && !built_in && cluster.cni.is_none() && !cluster.pods.is_empty()
}

/// Whether the DNS pods wait for a missing pod network.
pub(crate) fn dns_waits(input: &Input<'_>, pods: &[&Pod]) -> bool {
    dns_never_started(input, pods) && is_absent(input)
}

/// Whether the DNS pods have not started, and the text gives no other reason than the pod network.
pub(crate) fn dns_never_started(input: &Input<'_>, pods: &[&Pod]) -> bool {
    let waiting = !pods.is_empty() && pods.iter().all(|pod| pod.state().is_starting());
    let otherwise = pods.iter().flat_map(|pod| input.events_of(pod)).any(fails_otherwise);
    waiting && !otherwise && !no_nodes(input)
}

/// Whether the sandbox failed for a reason other than the network.
fn fails_otherwise(event: &Event) -> bool {
    event.reason.eq_ignore_ascii_case("FailedCreatePodSandBox") && !["cni", "network"].iter().any(|it| event.message.contains(it))
}

//! Determines which controller replaces a pod.

use porthole_base::kind::Kind;
use porthole_model::cluster::Cluster;
use porthole_model::component::Placement;
use porthole_model::identity::{KnownBy, WorkloadId, parent_of};
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;

use crate::whatif::listed::is_listed;

/// What replaces a lost pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Controller {
    /// A ReplicaSet or similar, which replaces the pod immediately on any node.
    Replicas,
    /// A StatefulSet, which waits until the old pod is confirmed gone.
    StatefulSet,
    /// A Job: a new pod, and the lost one counts as a failure.
    Job,
    /// The pod belongs to its node: a DaemonSet, or a static pod.
    Node,
    /// The pod has no controller.
    Nobody,
    /// The text does not show it.
    NotShown,
}

/// The controller of a pod, by its owner, else by what the text lists, else by its name.
pub(crate) fn controller(cluster: &Cluster, pod: &Pod) -> Controller {
    if pod.owner.is_none() {
        let is_bound = pod.component.as_ref().is_some_and(|component| component.placement != Placement::Replicas);
        if is_bound || pod.annotations.contains_key("kubernetes.io/config.mirror") {
            return Controller::Node;
        }
        // A description or an API object would name the owner.
        if !pod.containers.is_empty() {
            return Controller::Nobody;
        }
    }
    let Some(parent) = parent_of(cluster, pod) else { return Controller::Nobody };
    let namespace = pod.id.namespace.as_deref();
    match parent.kind {
        Some(kind) if parent.known_by == KnownBy::Shape && cluster.scope.covering(&kind, namespace).is_some() => Controller::Nobody,
        Some(Kind::ReplicaSet | Kind::ReplicationController | Kind::Deployment) => Controller::Replicas,
        Some(Kind::StatefulSet) => Controller::StatefulSet,
        Some(Kind::DaemonSet | Kind::Node) => Controller::Node,
        Some(Kind::Job) => Controller::Job,
        None if !is_listed(cluster, &Kind::DaemonSet, namespace) && is_one_per_node(cluster, pod) => Controller::Node,
        _ => Controller::NotShown,
    }
}

/// Whether a pod's Job replaces it only after it has fully terminated; `None` unless the Job was pasted as YAML or JSON.
/// Source: `JobSpec.podReplacementPolicy`, which is always `Failed` with a `podFailurePolicy`.
pub(crate) fn job_waits(cluster: &Cluster, pod: &Pod) -> Option<bool> {
    let name = parent_of(cluster, pod)?.name;
    let job = cluster.others.get(&ObjectRef { kind: Kind::Job, namespace: pod.id.namespace.clone(), name: name.to_owned() })?;
    job.at("metadata.name")?;
    Some(job.text_at("spec.podReplacementPolicy") == "Failed" || job.at("spec.podFailurePolicy").is_some())
}

/// Whether the workload looks like a DaemonSet: several pods, all on different nodes, and at least as many as there are workers.
fn is_one_per_node(cluster: &Cluster, pod: &Pod) -> bool {
    let mut nodes: Vec<&str> = WorkloadId::of_replica(pod)
        .replicas(cluster)
        .filter(|it| !it.is_over())
        .filter_map(|pod| pod.node.as_ref().map(|it| it.value.as_str()))
        .collect();
    let all = nodes.len();
    nodes.sort_unstable();
    nodes.dedup();
    all > 1 && nodes.len() == all && cluster.nodes.values().filter(|it| !it.is_control_plane()).nth(all).is_none()
}

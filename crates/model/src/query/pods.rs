//! Queries about single pods that several rules share.

use porthole_base::span::Span;

use crate::cluster::Cluster;
use crate::component::Role;
use crate::object_ref::ObjectRef;
use crate::pod::Pod;
use crate::topology::ControlPlaneNode;

/// Pods of a role in the control plane or add-ons of the cluster.
pub fn pods_of(cluster: &Cluster, role: Role) -> impl Iterator<Item = &Pod> {
    cluster.pods_of(role)
}

/// The control-plane node whose component of `role` is `pod`.
pub fn member_of<'a>(cluster: &'a Cluster, role: Role, pod: &ObjectRef) -> Option<&'a ControlPlaneNode> {
    cluster.topology.control_plane.iter().find(|it| it.presence(role).and_then(|presence| presence.pod()) == Some(pod))
}

/// Whether its node is not Ready. Then the kubelet there cannot confirm anything.
pub fn on_lost_node(cluster: &Cluster, pod: &Pod) -> bool {
    let node = pod.node.as_ref().and_then(|it| cluster.nodes.get(&it.value));
    node.and_then(crate::node::Node::is_ready) == Some(false)
}

/// Whether its spec, its address or its role shows that it uses the network of its node.
pub fn uses_host_network(cluster: &Cluster, pod: &Pod) -> bool {
    let spec = cluster.graph.spec(&pod.id).and_then(|spec| spec.pod_spec());
    let node_ip = pod.node_name().and_then(|node| cluster.nodes.get(node)?.internal_ip.as_ref());
    spec.is_some_and(|spec| spec.is_true("hostNetwork"))
        || pod.ip.as_ref().zip(node_ip).is_some_and(|(own, of_node)| own.value == of_node.value)
        || pod.component.as_ref().is_some_and(|component| component.role.uses_host_network())
}

/// STATUS; empty if unknown.
pub fn pod_status(pod: &Pod) -> &str {
    pod.status.as_ref().map_or("", |it| it.value.as_str())
}

/// Whether a pod is known only from a row without an age. Nothing then suggests that it has just been created.
pub fn is_row_without_age(pod: &Pod) -> bool {
    // An object without container statuses counts as 0/0.
    let has_ready_column = pod.ready.as_ref().is_some_and(|it| it.value.total > 0);
    pod.age_secs.is_none() && has_ready_column && pod.containers.is_empty() && pod.conditions.is_empty() && pod.events.is_empty()
}

/// The last part of STATUS: `Init:CrashLoopBackOff` → `CrashLoopBackOff`.
pub fn pod_reason(pod: &Pod) -> &str {
    let status = pod_status(pod);
    status.rsplit(':').next().unwrap_or(status)
}

/// The clearest line about a pod: its row, else its description.
pub fn pod_line(pod: &Pod) -> Span {
    // In a description, each value has its own line. A bad state says the most.
    let status = pod.status.as_ref();
    let unwell = status.filter(|it| it.value != "Running").map(|it| it.span);
    unwell
        .or(pod.restarts.as_ref().map(|it| it.span))
        .or(pod.ready.as_ref().map(|it| it.span))
        .or(status.map(|it| it.span))
        .or(pod.sightings.first().copied())
        .unwrap_or_default()
}

/// The first line of a pod's command, as proof that a flag is not set.
pub fn command_line(pod: &Pod) -> Option<Span> {
    let command = pod.containers.iter().map(|it| &it.command).find(|it| it.len() > 1)?;
    command.first().map(|it| it.span)
}

/// At most three names, followed by a count that works in both languages: `a, b, c +2`.
pub fn list_names<'a>(names: impl Iterator<Item = &'a str>) -> String {
    let all: Vec<&str> = names.collect();
    let shown = all.get(..all.len().min(3)).unwrap_or_default().join(", ");
    match all.len().saturating_sub(3) {
        0 => shown,
        more => format!("{shown} +{more}"),
    }
}

/// Names of some pods.
pub fn pod_names(pods: &[&Pod]) -> String {
    list_names(pods.iter().map(|pod| pod.id.name.as_str()))
}

/// Whether it is a pool of machine configurations.
pub fn is_machine_config_pool(id: &ObjectRef) -> bool {
    id.kind.name().to_ascii_lowercase().starts_with("machineconfigpool")
}

//! Finds the node on which a command was typed, by the host of its prompt.

use crate::model::cluster::Cluster;

/// Whether two names refer to the same machine. A prompt shows only the first label of a host name.
pub(crate) fn is_same_host(one: &str, other: &str) -> bool {
    let is_short_for = |short: &str, long: &str| long.split('.').next().is_some_and(|label| label.eq_ignore_ascii_case(short));
    one.eq_ignore_ascii_case(other) || is_short_for(one, other) || is_short_for(other, one)
}

/// The node that matches a prompt's host; `None` if the text shows no node of that name.
pub(crate) fn node_of_host<'a>(cluster: &'a Cluster, host: Option<&str>) -> Option<&'a str> {
    let host = host?;
    let of_control_plane = cluster.topology.control_plane.iter().map(|member| &member.node);
    let mut nodes = cluster.nodes.keys().chain(cluster.on_node.keys()).chain(of_control_plane);
    nodes.find(|node| is_same_host(node, host)).map(String::as_str)
}

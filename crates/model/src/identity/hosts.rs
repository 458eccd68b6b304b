//! Finds the node that the host name of a prompt or a journal means.

use crate::cluster::Cluster;

/// Whether two names refer to the same machine. A prompt shows only the first label of a host name.
pub fn is_same_host(one: &str, other: &str) -> bool {
    let is_short_for = |short: &str, long: &str| long.split('.').next().is_some_and(|label| label.eq_ignore_ascii_case(short));
    one.eq_ignore_ascii_case(other) || is_short_for(one, other) || is_short_for(other, one)
}

/// The node that matches a host name; `None` if the text shows no node of that name.
pub fn node_of_host<'a>(cluster: &'a Cluster, host: Option<&str>) -> Option<&'a str> {
    let host = host?;
    if let Some(node) = cluster.node_of_hostname(host) {
        return Some(node);
    }
    let of_control_plane = cluster.topology.control_plane.iter().map(|member| &member.node);
    let mut nodes = cluster.nodes.keys().chain(cluster.on_node.keys()).chain(of_control_plane);
    nodes.find(|node| is_same_host(node, host)).map(String::as_str)
}

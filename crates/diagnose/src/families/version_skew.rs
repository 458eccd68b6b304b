//! Kubelet versions compared with the API server.

use porthole_base::span::Seen;
use porthole_model::node::Node;

use crate::facts::releases::minor;
use crate::prelude::*;
use crate::texts::families_version_skew as texts;

/// Version and minor number of the API server; `None` if it was only inferred from the kubelets.
pub(crate) fn server(cluster: &Cluster) -> Option<(&Seen<String>, u32)> {
    let version = cluster.version.as_ref()?;
    let own = cluster.nodes.values().all(|node| node.version.as_ref().is_none_or(|it| it.span != version.span));
    own.then_some((version, minor(&version.value)?))
}

/// The nodes whose kubelet's minor version satisfies `is_so`, and a proof that starts with the first of them.
pub(crate) fn kubelets<'a>(
    cluster: &'a Cluster,
    server: &Seen<String>,
    is_so: &dyn Fn(u32) -> bool,
) -> Option<(Vec<&'a Node>, Proof<Wording>)> {
    let so = |node: &&Node| node.version.as_ref().and_then(|it| minor(&it.value)).is_some_and(is_so);
    let nodes: Vec<&Node> = cluster.nodes.values().filter(so).collect();
    let mut proof = Proof::new(server.span, say!(note_api_server, version = server.value));
    for version in nodes.iter().take(4).filter_map(|node| node.version.as_ref()) {
        proof = proof.and(version.span, say!(note_kubelet, version = version.value));
    }
    let lead = nodes.iter().find_map(|node| node.version.as_ref())?.span;
    Some((nodes, proof.led_by(lead)))
}

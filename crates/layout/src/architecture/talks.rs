//! The purpose and port of each edge: from the text, else the default documented by Kubernetes.
//! Source of the defaults: kubernetes.io, "Ports and Protocols".

use porthole_model::cluster::Cluster;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;

use crate::edge_purpose::EdgePurpose;
use crate::scene::{Caption, Scene};

/// Sets the purpose of every edge.
pub(crate) fn set_edge_purposes(cluster: &Cluster, scene: &mut Scene) {
    let Scene { parts, edges, .. } = scene;
    for edge in edges {
        let objects = |id: &PartId| parts.iter().find(|it| it.id == *id).map_or(&[][..], |it| &it.objects);
        let (what, configured, default) = match (&edge.from, &edge.to) {
            (PartId::Kubectl, _) => {
                let endpoint = cluster.endpoints.first().map(|it| &it.value);
                // An address without a port uses that of HTTPS.
                (EdgePurpose::Command, endpoint.map(|it| it.port.unwrap_or(443).to_string()), "6443")
            }
            (PartId::Endpoint, to) => (EdgePurpose::Request, port(cluster, objects(to), &["secure-port"]), "6443"),
            (from, PartId::Quorum) => {
                (EdgePurpose::Agree, port(cluster, objects(from), &["listen-peer-urls", "initial-advertise-peer-urls"]), "2380")
            }
            (from, to) => {
                let configured = port(cluster, objects(from), &["etcd-servers"]);
                (
                    EdgePurpose::Store,
                    configured.or_else(|| port(cluster, objects(to), &["listen-client-urls", "advertise-client-urls"])),
                    "2379",
                )
            }
        };
        edge.purpose =
            Some(Caption::Talks { what, is_configured: configured.is_some(), port: configured.unwrap_or_else(|| default.to_owned()) });
    }
}

/// The port in the first of these flags that a described pod has. The value may be a number, an address, or a list.
fn port(cluster: &Cluster, pods: &[ObjectRef], flags: &[&str]) -> Option<String> {
    let pods = pods.iter().filter_map(|id| cluster.pods.get(id));
    let value = pods.flat_map(|pod| flags.iter().filter_map(|flag| pod.flag(flag))).next()?.value;
    let port = value.split(',').next()?.trim_end_matches('/').rsplit(':').next()?;
    (!port.is_empty() && port.bytes().all(|it| it.is_ascii_digit())).then(|| port.to_owned())
}

//! Objects in the text that a message refers to by address.

use porthole_base::span::Span;
use porthole_catalogue::target::PORTS;
use porthole_model::query::pods as queries;

use crate::prelude::*;
use crate::texts::advise_mentioned as texts;

/// A sentence about the server that usually listens on the port of an address: `10.0.0.4:2379`, `db port 5432`.
pub(super) fn usual_server(address: &str) -> Option<Wording> {
    let (_, port) = address.rsplit_once([':', ' '])?;
    let (port, server) = *PORTS.iter().find(|(known, _)| *known == port)?;
    Some(say!(why_port_typically, port, server))
}

/// The pod or Service with an address, if the text shows one: `10.244.2.11:80`, `10.244.2.11 port 80`.
pub(super) fn holder(cluster: &Cluster, address: &str) -> Option<(Wording, Span)> {
    let host = address.split([':', ' ', ',']).next().filter(|it| it.contains('.'))?;
    let mut pods = cluster.pods_with_ip(host);
    // Pods on the network of their node share its address.
    if let Some(pod) = pods.next().filter(|_| pods.next().is_none()) {
        let sentence = match pod.node_name() {
            Some(node) => say!(why_pod_node, host, pod = pod.id.name, node),
            None => say!(why_pod, host, pod = pod.id.name),
        };
        return Some((sentence, queries::pod_line(pod)));
    }
    let service = cluster.others.get(cluster.graph.owner_of_ip(host).filter(|id| id.kind == Kind::Service)?)?;
    let sentence = say!(why_service, host, service = service.id.name);
    Some((sentence, *service.sightings.first()?))
}

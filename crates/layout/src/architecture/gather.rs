//! The cards of kubectl, the endpoint, the quorum, and the note on what was not pasted.

use std::collections::BTreeSet;

use porthole_base::kind::Kind;
use porthole_model::node::Node;
use porthole_model::part::PartId;
use porthole_model::scope::Reach;
use porthole_model::topology::Presence;
use porthole_session::report::Report;

use crate::architecture::plan::Entry;
use crate::card::Card;
use crate::scene::{Caption, Drawn, Health};

/// kubectl and the address. The address is "not shown" if there is output of kubectl, but none of `cluster-info`.
pub(crate) fn entry(report: &Report, anything: bool) -> Option<Entry> {
    let cluster = &report.cluster;
    let kubectl = Card::new(PartId::Kubectl, vec![Caption::Verbatim("kubectl".to_owned())]);
    let servers = cluster.topology.control_plane.iter().filter(|it| it.api_server.pod().is_some()).count();
    let Some(endpoint) = cluster.endpoints.first().map(|it| &it.value) else {
        let captions = vec![Caption::EndpointKind { balanced: false }];
        let endpoint = Card { presence: Drawn::NotShown, health: Health::Unknown, ..Card::new(PartId::Endpoint, captions) };
        return anything.then_some(Entry { kubectl, endpoint, only: None });
    };
    let own = |(name, node): (&String, &Node)| {
        (*name == endpoint.host || node.internal_ip.as_ref().is_some_and(|ip| ip.value == endpoint.host)).then(|| name.clone())
    };
    let only = cluster.nodes.iter().find_map(own);
    let address = endpoint.port.map_or_else(|| endpoint.host.clone(), |port| format!("{}:{port}", endpoint.host));
    let captions = vec![Caption::EndpointKind { balanced: only.is_none() && servers >= 2 }, Caption::Verbatim(address)];
    Some(Entry { kubectl, endpoint: Card::new(PartId::Endpoint, captions), only })
}

pub(crate) fn quorum(report: &Report) -> Card {
    let topology = &report.cluster.topology;
    let Some(quorum) = topology.quorum else { return Card::new(PartId::Quorum, Vec::new()) };
    let objects = topology.control_plane.iter().filter_map(|it| match &it.etcd {
        Presence::Seen(pod) | Presence::Absent { expected: pod, .. } => Some(pod.clone()),
        Presence::NotShown => None,
    });
    let health = if quorum.alive < quorum.members { Health::Look } else { Health::Ok };
    let caption =
        Caption::Quorum { members: quorum.members, alive: quorum.alive, needed: quorum.needed, spare: quorum.failure_tolerance() };
    let mut captions = vec![caption];
    // An API server has printed the list, so the states of the members may be out of date.
    if !quorum.has_majority() {
        captions.push(Caption::Words(porthole_base::phrase!("quorum may be lost", "可能已失去法定人数")));
    }
    Card { health, objects: objects.collect(), ..Card::new(PartId::Quorum, captions) }
}

/// Host and port of `--etcd-servers` on a described API server, if that is the node's own etcd. Only then does it apply to every node.
pub(crate) fn etcd_address(report: &Report) -> Option<String> {
    let cluster = &report.cluster;
    let servers = cluster.topology.control_plane.iter().filter_map(|it| cluster.pods.get(it.api_server.pod()?));
    servers.filter_map(|pod| pod.flag("etcd-servers")).find_map(|servers| {
        let first = servers.value.split(',').next()?;
        let address = first.split_once("://").map_or(first, |(_, rest)| rest);
        let own = ["127.", "localhost", "[::1]"].iter().any(|start| address.starts_with(start));
        own.then(|| address.to_owned())
    })
}

/// Notes about missing input.
pub(crate) fn notes(report: &Report) -> Option<Card> {
    let cluster = &report.cluster;
    let scope = &cluster.scope;
    let mut captions = Vec::new();
    let pods: Vec<_> = scope.listings.iter().filter(|it| it.kind == Kind::Pod).collect();
    if pods.is_empty() && cluster.pods.is_empty() && !cluster.nodes.is_empty() {
        captions.push(Caption::NotPasted(Kind::Pod));
    } else if !pods.is_empty() && pods.iter().all(|it| it.reach != Reach::All) {
        let names: BTreeSet<String> = pods
            .iter()
            .filter_map(|it| match &it.reach {
                Reach::Namespace(name) => Some(name.clone()),
                Reach::All | Reach::Unknown => None,
            })
            .collect();
        // Without `--all-namespaces`, a dump has only `kube-system` and the current namespace.
        if scope.dumps.is_empty() || names.len() <= 2 {
            captions.push(Caption::OnlyNamespaces(names.into_iter().collect()));
        }
    }
    if cluster.nodes.is_empty() && !cluster.pods.is_empty() {
        captions.push(Caption::NotPasted(Kind::Node));
    }
    (!captions.is_empty()).then(|| Card { presence: Drawn::NotShown, health: Health::Unknown, ..Card::new(PartId::NotShown, captions) })
}

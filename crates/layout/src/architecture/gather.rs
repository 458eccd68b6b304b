//! The cards of kubectl, the endpoint, the quorum, and the note on what was not pasted.

use std::collections::BTreeSet;

use porthole_base::kind::Kind;
use porthole_model::node::Node;
use porthole_model::part::PartId;
use porthole_model::scope::Reach;
use porthole_model::topology::{Presence, Quorum};
use porthole_session::report::Report;

use crate::architecture::plan::Entry;
use crate::scene::{Caption, Content, Drawn, Gauge, Health, Part, Texts};

/// kubectl and the address. The address is "not shown" if there is output of kubectl, but none of `cluster-info`.
pub(crate) fn entry(report: &Report, anything: bool) -> Option<Entry> {
    let cluster = &report.cluster;
    let kubectl = Part::new(PartId::Kubectl, Content::Client(Texts::new(Caption::Verbatim("kubectl".to_owned()))));
    let servers = cluster.topology.control_plane.iter().filter(|it| it.api_server.pod().is_some()).count();
    let Some(endpoint) = cluster.endpoints.first().map(|it| &it.value) else {
        let content = Content::Endpoint { is_balanced: false, address: None };
        let endpoint = Part { presence: Drawn::NotShown, health: Health::Unknown, ..Part::new(PartId::Endpoint, content) };
        return anything.then_some(Entry { kubectl, endpoint, only: None });
    };
    let own = |(name, node): (&String, &Node)| {
        (*name == endpoint.host || node.internal_ip.as_ref().is_some_and(|ip| ip.value == endpoint.host)).then(|| name.clone())
    };
    let only = cluster.nodes.iter().find_map(own);
    let address = endpoint.port.map_or_else(|| endpoint.host.clone(), |port| format!("{}:{port}", endpoint.host));
    let content = Content::Endpoint { is_balanced: only.is_none() && servers >= 2, address: Some(address) };
    Some(Entry { kubectl, endpoint: Part::new(PartId::Endpoint, content), only })
}

pub(crate) fn gauge(report: &Report, quorum: Quorum) -> Part {
    let topology = &report.cluster.topology;
    let objects = topology.control_plane.iter().filter_map(|it| match &it.etcd {
        Presence::Seen(pod) | Presence::Absent { expected: pod, .. } => Some(pod.clone()),
        Presence::NotShown => None,
    });
    let health = if quorum.alive < quorum.members { Health::Look } else { Health::Ok };
    // An API server has printed the list, so the states of the members may be out of date.
    let warning = (!quorum.has_majority()).then(|| porthole_base::phrase!("quorum may be lost", "可能已失去法定人数"));
    let gauge = Gauge { quorum, warning };
    Part { health, objects: objects.collect(), ..Part::new(PartId::Quorum, Content::Gauge(gauge)) }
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
pub(crate) fn notes(report: &Report) -> Option<Part> {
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
    let mut captions = captions.into_iter();
    Some(Part::not_shown(Texts::with_details(captions.next()?, captions)))
}

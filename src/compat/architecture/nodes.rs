//! Builds the column or tile of a node, with what runs on it.

use crate::base::kind::Kind;
use crate::base::order::{Map, Set};
use crate::diagnose::{Trouble, node_trouble};
use crate::layout::architecture::cards::{self, Detail};
use crate::layout::architecture::placement::Placed;
use crate::layout::architecture::plan::Column;
use crate::layout::card::Card;
use crate::layout::health::{Ranked, is_serving, node_health, pods_ready};
use crate::layout::scene::{Caption, Drawn, Health};
use crate::layout::site::stopped_kubelet;
use crate::model::component::Role;
use crate::model::hosting::neutral_store_name;
use crate::model::node::Node;
use crate::model::object_ref::ObjectRef;
use crate::model::part::{PartId, Section};
use crate::model::pod::Pod;
use crate::model::products;
use crate::model::topology::{ControlPlaneNode, Presence};
use crate::report::Report;
use crate::text;

const EVERY_NODE_CAP: usize = 9;
const WORKLOADS_CAP: usize = 7;

/// The heading of a node.
pub fn heading(report: &Ranked<'_>, name: &str) -> Card {
    let id = PartId::Node(name.to_owned());
    let mut card = Card { objects: vec![ObjectRef::node(name)], ..Card::new(id, vec![Caption::Name(name.to_owned())]) };
    let Some(node) = report.cluster.nodes.get(name) else {
        return Card { presence: Drawn::Inferred, health: Health::Unknown, ..card };
    };
    card.health = node_health(report, node);
    card.captions.extend(node.status.as_ref().map(|it| Caption::Verbatim(it.value.clone())));
    let ip = node.internal_ip.as_ref().map(|it| it.value.clone());
    let version = node.version.as_ref().map(|it| short_version(&it.value).to_owned());
    let roles = node.roles.iter().cloned().collect::<Vec<_>>().join(",");
    if ip.is_some() || version.is_some() || !roles.is_empty() {
        card.captions.push(Caption::NodeLine { ip, roles, version });
    }
    card
}

/// A node with everything that runs on it.
pub fn column(report: &Ranked<'_>, name: &str, placed: &mut Placed) -> Column {
    let member = report.cluster.topology.control_plane.iter().find(|it| it.node == name);
    let node = heading(report, name);
    let mut every_node = vec![kubelet(report, name, node.health)];
    every_node.extend(placed.every_node.remove(name).unwrap_or_default());
    every_node.extend(unseen_network(report, name));
    let workloads = placed.workloads.remove(name).unwrap_or_default();
    let more = |section| PartId::Section { of: format!("{name}+"), section };
    Column {
        name: name.to_owned(),
        node,
        control_plane: member.map(|it| control_plane(report, it)).unwrap_or_default(),
        every_node: cards::cap_cards(every_node, EVERY_NODE_CAP, more(Section::EveryNode)),
        workloads: cards::cap_cards(workloads, WORKLOADS_CAP, more(Section::Workloads)),
    }
}

/// A node as a single card, with the number of its healthy pods.
pub fn tile(report: &Ranked<'_>, name: &str, pods: &Map<String, Vec<&ObjectRef>>) -> Card {
    let mut card = heading(report, name);
    // The icon already says Ready, so only another STATUS is written out.
    card.captions.retain(|it| !matches!(it, Caption::NodeLine { .. }) && *it != Caption::Verbatim("Ready".to_owned()));
    if let Some(pods) = pods.get(name) {
        let pods: Vec<&Pod> = pods.iter().copied().filter_map(|id| report.cluster.pods.get(id)).filter(|pod| !pod.has_finished()).collect();
        card.captions.push(pods_ready(report, &pods));
        // Findings about its pods lead to this node.
        for pod in pods.iter().filter(|pod| is_serving(report, pod) != Some(true)) {
            card.health = card.health.max(Health::Look);
            card.objects.push(pod.id.clone());
        }
    }
    card
}

fn control_plane(report: &Ranked<'_>, member: &ControlPlaneNode) -> Vec<(Role, Card)> {
    [
        (Role::ApiServer, "kube-apiserver"),
        (Role::Etcd, "etcd"),
        (Role::ControllerManager, "kube-controller-manager"),
        (Role::Scheduler, "kube-scheduler"),
    ]
    .into_iter()
    .filter_map(|(role, product)| {
        let id = PartId::Component { product: product.to_owned(), node: member.node.clone() };
        let title = Caption::Product(product.to_owned());
        let card = match member.presence(role)? {
            Presence::Seen(pod) => cards::pod_card(report, report.cluster.pods.get(pod)?, Detail::Restarts),
            Presence::Absent { expected, .. } => Card {
                health: Health::Broken,
                presence: Drawn::Absent,
                objects: vec![expected.clone()],
                ..Card::new(id, vec![title, Caption::ExpectedAbsent])
            },
            Presence::NotShown => {
                let neutral = if role == Role::Etcd { neutral_store_name(&report.cluster) } else { None };
                Card { health: Health::Unknown, presence: Drawn::NotShown, ..Card::new(id, vec![neutral.map_or(title, Caption::Words)]) }
            }
        };
        Some((role, card))
    })
    .collect()
}

/// The kubelet has no pod. It is inferred from the node, whose state it reports.
fn kubelet(report: &Report, node: &str, of_node: Health) -> Card {
    let id = PartId::Component { product: "kubelet".to_owned(), node: node.to_owned() };
    let trouble = report.cluster.nodes.get(node).and_then(|it| node_trouble(&report.cluster, it)).map(|it| it.0);
    let is_stopped = stopped_kubelet(&report.cluster, &ObjectRef::node(node)).is_some();
    let (health, detail) = match trouble {
        _ if is_stopped => (Health::Broken, Some(text!("not running", "未运行"))),
        Some(Trouble::Silent) => (Health::Broken, Some(text!("stopped reporting", "已停止上报"))),
        Some(Trouble::Network | Trouble::NetworkAgent) => (Health::Look, Some(text!("no pod network", "没有 Pod 网络"))),
        Some(Trouble::Runtime) => (Health::Look, Some(text!("runtime not responding", "容器运行时无响应"))),
        Some(Trouble::Unknown) => (Health::Look, Some(text!("no healthy status", "异常或失联"))),
        None if of_node == Health::Broken => (Health::Look, None),
        None if report.cluster.nodes.get(node).and_then(Node::is_ready).is_none() => (Health::Unknown, None),
        None => (Health::Ok, None),
    };
    let mut captions = vec![Caption::Product("kubelet".to_owned())];
    captions.extend(detail.map(|it| Caption::Words(it.phrase())));
    Card { health, presence: Drawn::Inferred, objects: vec![ObjectRef::node(node)], ..Card::new(id, captions) }
}

/// The agent of a known pod network, if no list could have shown its pods.
fn unseen_network(report: &Report, node: &str) -> Option<Card> {
    let network = &report.cluster.cni.as_ref()?.value;
    let seen = report.cluster.pods.values().any(|pod| pod.component.as_ref().is_some_and(|it| it.role == Role::Cni));
    if seen || report.cluster.scope.covers_all(&Kind::Pod) {
        return None;
    }
    let agent = products::all_products().find(|it| it.role == Role::Cni && it.cni == Some(network.as_str()));
    let product = agent.map_or(network.as_str(), |it| it.id).to_owned();
    Some(Card {
        health: Health::Unknown,
        presence: Drawn::NotShown,
        ..Card::new(
            PartId::Component { product: product.clone(), node: node.to_owned() },
            vec![Caption::Product(product), Caption::NamespaceNotPasted],
        )
    })
}

pub use crate::layout::diagram::machines::short_version;

/// Every node that appears anywhere in the text.
pub fn names(report: &Report) -> Set<String> {
    let cluster = &report.cluster;
    let of_pods = cluster.on_node.keys().filter(|it| !it.is_empty() && *it != "<none>");
    cluster.nodes.keys().chain(cluster.topology.control_plane.iter().map(|it| &it.node)).chain(of_pods).cloned().collect()
}

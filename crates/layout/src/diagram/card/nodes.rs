//! The cards of a node, of its kubelet, and of the control plane's components on it.

use std::collections::BTreeSet;

use porthole_base::kind::Kind;
use porthole_base::text;
use porthole_diagnose::result::finding::{Finding, Severity};
use porthole_model::component::Role;
use porthole_model::hosting::neutral_store_name;
use porthole_model::node::Node;
use porthole_model::node_trouble::{Trouble, node_trouble};
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;
use porthole_model::records::record;
use porthole_model::topology::{ControlPlaneNode, Presence};
use porthole_session::report::Report;

use crate::diagram::card::ObjectCard;
use crate::diagram::card::pods::of_pod;
use crate::diagram::chips::words;
use crate::diagram::control::CORE;
use crate::diagram::focus::Focus;
use crate::diagram::incident_lines::health_of;
use crate::health::{Ranked, node_health, object_health};
use crate::scene::{Caption, Drawn, Health, Symbol};
use crate::site::{Whereabouts, stopped_kubelet};

/// Every node that the text lists, that a pod runs on, or that has a fault.
pub(in crate::diagram) fn names(report: &Report) -> BTreeSet<String> {
    let cluster = &report.cluster;
    let of_pods = cluster.on_node.keys();
    let alarms = report.diagnosis.findings.iter().filter(|finding| finding.severity > Severity::Info).map(|finding| &finding.subject);
    let faulty = alarms.filter(|id| id.kind == Kind::Node && !id.is_stand_in()).map(|id| &id.name);
    cluster
        .nodes
        .keys()
        .chain(cluster.topology.control_plane.iter().map(|member| &member.node))
        .chain(of_pods)
        .chain(faulty)
        .cloned()
        .collect()
}

pub(in crate::diagram) fn node(report: &Ranked<'_>, name: &str) -> ObjectCard {
    let (id, listed) = (ObjectRef::node(name), report.cluster.nodes.get(name));
    let mut card = ObjectCard::new(PartId::Node(name.to_owned()), Caption::Name(name.to_owned()), Symbol::Node);
    card.health = listed.map_or_else(|| object_health(report, &id, Health::Unknown), |node| node_health(report, node));
    if listed.is_none() && !card.is_faulty() {
        card.presence = Drawn::Inferred;
    }
    card.objects.push(id);
    let status = listed.and_then(|node| node.status.as_ref()).filter(|status| status.value != "Ready");
    card.state = status.map(|status| Caption::Verbatim(status.value.clone()));
    card.explain_colour(report);
    card
}

pub(in crate::diagram) fn kubelet_id(node: &str) -> PartId {
    PartId::component("kubelet", node)
}

/// The kubelet has no pod. It is inferred from the node, whose state it reports, unless it is the cause.
pub(in crate::diagram) fn kubelet(report: &Report, focus: &Focus<'_>, node: &ObjectCard, name: &str) -> ObjectCard {
    let (id, listed) = (ObjectRef::node(name), report.cluster.nodes.get(name));
    let (health, state) = match listed.and_then(|node| node_trouble(&report.cluster, node)).map(|(trouble, _)| trouble) {
        _ if stopped_kubelet(&report.cluster, &id).is_some() => (Health::Broken, Some(text!("not running", "未运行"))),
        Some(Trouble::Silent) => (Health::Broken, Some(text!("stopped reporting", "已停止上报"))),
        Some(Trouble::Network | Trouble::NetworkAgent) => (Health::Look, Some(text!("no pod network", "没有 Pod 网络"))),
        Some(Trouble::Runtime) => (Health::Look, Some(text!("runtime not responding", "容器运行时无响应"))),
        Some(Trouble::Unknown) => (Health::Look, Some(text!("no healthy status", "异常或失联"))),
        None if node.health == Health::Broken || listed.and_then(Node::is_ready).is_none() => (Health::Unknown, None),
        None => (Health::Ok, None),
    };
    let mut card = ObjectCard::new(kubelet_id(name), Caption::Product("kubelet".to_owned()), Symbol::Node);
    (card.health, card.presence, card.state) = (health, Drawn::Inferred, state.map(|state| words(state.phrase())));
    let is_silent = |(finding, place): &(&Finding, Option<Whereabouts>)| finding.subject == id && *place == Some(Whereabouts::HEARTBEAT);
    if let Some((at, (finding, _))) = focus.findings.iter().enumerate().find(|(_, finding)| is_silent(finding)) {
        card.health = card.health.max(health_of(finding));
        card.state.get_or_insert_with(|| words(text!("stopped reporting", "已停止上报").phrase()));
        if at == 0 {
            (card.presence, card.brief) = (Drawn::Seen, focus.words_for(&id));
        }
    }
    card.objects.push(id);
    card
}

/// The static pod of the control plane whose absence is the cause.
pub(in crate::diagram) fn missing_pod<'a>(report: &Report, focus: &Focus<'a>) -> Option<&'a ObjectRef> {
    let (cluster, id) = (&report.cluster, &focus.findings.first()?.0.subject);
    let is_of = |member: &ControlPlaneNode| CORE.iter().any(|(_, product, _)| id.name == format!("{product}-{}", member.node));
    (id.kind == Kind::Pod && !cluster.pods.contains_key(id) && cluster.topology.control_plane.iter().any(is_of)).then_some(id)
}

/// `None` if the role is not one of the control plane's.
pub(in crate::diagram) fn component(
    report: &Ranked<'_>,
    focus: &Focus<'_>,
    member: &ControlPlaneNode,
    (role, product): (Role, &str),
) -> Option<ObjectCard> {
    let (name, symbol) = (Caption::Product(product.to_owned()), Symbol::Role(role));
    let mut card = ObjectCard::new(PartId::Component { product: product.to_owned(), node: member.node.clone() }, name.clone(), symbol);
    match member.presence(role)? {
        Presence::Seen(id) => {
            let pod = report.cluster.pods.get(id)?;
            card = ObjectCard { brief: focus.words_for(id), ..of_pod(report, name, symbol, pod) };
            match pod.restarts.as_ref().map(|restarts| restarts.value.count) {
                _ if card.state.is_some() => {}
                Some(count @ 1..) => card.details.push(Caption::Restarts(count, None)),
                _ => card.record = record(product),
            }
        }
        Presence::Absent { expected, .. } => {
            (card.health, card.presence, card.state) = (Health::Broken, Drawn::Absent, Some(Caption::ExpectedAbsent));
            card.objects.push(expected.clone());
        }
        Presence::NotShown if let Some(id) = missing_pod(report, focus).filter(|id| id.name == format!("{product}-{}", member.node)) => {
            (card.health, card.presence, card.state) = (Health::Broken, Drawn::Absent, Some(Caption::ExpectedAbsent));
            (card.objects, card.brief) = (vec![id.clone()], focus.words_for(id));
        }
        Presence::NotShown => {
            card.presence = Drawn::NotShown;
            card.name = neutral_store_name(&report.cluster).filter(|_| role == Role::Etcd).map_or(name, words);
        }
    }
    Some(card)
}

//! Gives the Services of a namespace and their node ports cards of their own, in front of their workloads.

use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_model::identity::groups::workloads_in;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;
use porthole_model::query::ports::node_ports;

use crate::diagram::card::ObjectCard;
use crate::diagram::chips::{pod_part, words};
use crate::diagram::map::arrows::Arrow;
use crate::diagram::map::cards::object;
use crate::diagram::map::inventory::{Inventory, Item};
use crate::diagram::map::services::attach;
use crate::health::Ranked;
use crate::scene::{Caption, Health, Symbol};

/// For an inventory without a focus.
pub(in crate::diagram) fn unfold(all: &mut Inventory, report: &Ranked<'_>, namespace: &str) {
    let drafts = workloads_in(&report.cluster, namespace);
    let drafts: Vec<_> = drafts.values().collect();
    for at in all.positions(&|item| item.namespace == namespace && item.position.is_some()) {
        let Some(joined) = all.items.get(at).cloned() else { continue };
        let Some((position, draft)) = joined.position.and_then(|position| Some((position, drafts.get(position)?))) else { continue };
        all.add_workload(report, namespace, draft, position, Some(at));
        all.items.get_mut(at).into_iter().for_each(|item| item.card.symbol = joined.card.symbol);
        for id in joined.card.objects.iter().filter(|id| id.kind == Kind::Service) {
            add_service(all, report, id, &joined, at);
        }
    }
    for at in all.positions(&|item| item.namespace == namespace && item.card.symbol == Symbol::Service) {
        add_node_port(all, report, at);
    }
}

fn add_service(all: &mut Inventory, report: &Ranked<'_>, id: &ObjectRef, workload: &Item, to: usize) {
    let Some(service) = report.cluster.others.get(id) else { return };
    let mut card = object(report, id);
    // The title of its column says what it is.
    card.details.clear();
    attach(report, &mut card, service);
    let from = all.add(Item { layer: workload.layer, is_unfolded_service: true, ..Item::new(card, &workload.namespace) });
    let own = PartId::Pod(id.clone());
    for arrow in
        all.arrows.iter_mut().filter(|arrow| matches!(&arrow.purpose, Caption::Reference { proof: Some(proof), .. } if **proof == own))
    {
        arrow.to = from;
    }
    let arrow = Arrow::known(from, to, phrase!("sends requests to its pods", "把请求转发给它的 Pod"), Some(own));
    let is_namesake = workload.namesakes.contains(id);
    all.arrows.push(if is_namesake { Arrow { health: Health::Unknown, purpose: Caption::JoinedByName, ..arrow } } else { arrow });
}

fn add_node_port(all: &mut Inventory, report: &Ranked<'_>, to: usize) {
    let Some(item) = all.items.get_mut(to) else { return };
    let service = item.card.objects.first().and_then(|id| report.cluster.others.get(id));
    let Some(service) = service.filter(|service| service.at("spec.type").is_some_and(|kind| kind.value == "NodePort")) else { return };
    let ports = node_ports(service);
    item.card.details.retain(|detail| !matches!(detail, Caption::NodePort(_)));
    let name = if ports.is_empty() { "NodePort".to_owned() } else { format!(":{ports}") };
    let card = ObjectCard::new(pod_part(&service.id, "node-port"), Caption::Verbatim(name), Symbol::Entry);
    let port = Item { layer: item.layer, ..Item::new(card, &item.namespace) };
    let from = all.add(port);
    let purpose = phrase!("a port on every node leads to Service {name}", "每个节点上的端口通向 Service {name}", name = service.id.name);
    all.arrows.push(Arrow::known(from, to, purpose, Some(PartId::Pod(service.id.clone()))));
}

/// Colours the way to a workload of the open incident that has no ready pod.
pub(in crate::diagram) fn mark(all: &mut Inventory) {
    for arrow in all.arrows.clone() {
        let Some((service, workload)) = all.items.get(arrow.from).zip(all.items.get(arrow.to)) else { continue };
        let (count, rank) = (workload.card.count, workload.card.rank);
        if !service.is_unfolded_service || rank.is_none() || !workload.card.is_faulty() || count.all == 0 || count.ready + count.unknown > 0
        {
            continue;
        }
        let is_guess = arrow.purpose == Caption::JoinedByName;
        let state = if is_guess {
            phrase!("probably no ready pod", "很可能没有就绪 Pod")
        } else {
            phrase!("no ready pod", "没有就绪 Pod")
        };
        let mut down = vec![(arrow.from, state)];
        for entering in all.arrows.iter_mut().filter(|entering| entering.to == arrow.from) {
            // An Ingress may have other routes.
            if all.items.get(entering.from).is_some_and(|entry| entry.card.objects.is_empty()) {
                entering.health = entering.health.max(Health::Look);
                down.push((entering.from, phrase!("probably down", "很可能不可用")));
            }
        }
        for (at, state) in down {
            if let Some(item) = all.items.get_mut(at).filter(|item| !item.card.is_faulty()) {
                (item.card.health, item.card.state) = (Health::Look, Some(words(state)));
                item.card.rank = item.card.rank.or(Some(usize::MAX - 1));
            }
        }
    }
}

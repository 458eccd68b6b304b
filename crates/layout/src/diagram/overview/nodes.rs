//! The nodes on the cluster level.

use porthole_base::phrase;
use porthole_model::component::Role;
use porthole_model::part::PartId;
use porthole_model::product::Product;
use porthole_model::quantity::format_quantity;
use porthole_model::query::node_fit::allocatable;

use crate::diagram::Survey;
use crate::diagram::card::ObjectCard;
use crate::diagram::chips::{group, words};
use crate::diagram::focus::Focus;
use crate::diagram::level::Level;
use crate::diagram::map::inventory::Inventory;
use crate::diagram::overview::shelf::Shelf;
use crate::health::{Ranked, Readiness};
use crate::nodes::capacity::meters;
use crate::scene::{Caption, Part};

/// No room shows more nodes, so the pods of the others are not counted.
const MAX_DETAILED: usize = 120;

pub(super) fn shelf(report: &Ranked<'_>, survey: &Survey, focus: &Focus<'_>) -> Shelf {
    // The names of static pods reveal only the control plane's nodes.
    let is_listed = !report.cluster.nodes.is_empty() || !report.cluster.on_node.is_empty();
    let mut cards = Vec::new();
    for card in survey.workers.iter().chain(&survey.members).filter(|card| is_listed || card.is_faulty()) {
        let brief = card.objects.first().and_then(|id| focus.words_for(id));
        cards.push(ObjectCard { rank: focus.rank(card), is_found: focus.is_found(card), brief, ..card.clone() });
    }
    cards.sort_by_cached_key(ObjectCard::urgency);
    focus.fold_healthy(&mut cards, "nodes");
    for card in cards.iter_mut().take(MAX_DETAILED) {
        add_details(report, card);
    }
    Shelf { title: Part::band(group("nodes", ""), words(phrase!("Nodes", "节点"))), cards, fold: Level::Nodes.chip() }
}

fn add_details(report: &Ranked<'_>, card: &mut ObjectCard) {
    let (cluster, PartId::Node(name)) = (&report.cluster, &card.id) else { return };
    if cluster.topology.control_plane.iter().any(|member| member.node == *name) {
        card.details.push(words(phrase!("control plane", "控制平面")));
    }
    let count = Readiness::of(report, cluster.pods_on(name));
    if count.all > count.unknown {
        card.details.push(Caption::PodsReady(count.ready, count.all));
    }
    let offered = |resource: &str| Some(format_quantity(resource, allocatable(cluster.nodes.get(name)?, resource)?));
    if let Some((cpu, memory)) = offered("cpu").zip(offered("memory")) {
        card.details.push(words(phrase!("{cpu} CPU, {memory}", "{cpu} CPU，{memory}", cpu = cpu, memory = memory)));
    }
    let bars = cluster.nodes.get(name).map_or_default(|node| meters(report, node));
    card.details.extend(bars.into_iter().filter(|bar| bar.resource != "pods").map(|bar| bar.caption));
}

/// The number of nodes, from the agents that each of them runs once.
pub(super) fn estimate(inventory: &Inventory, products: &[Option<&Product>]) -> Option<Caption> {
    let is_agent = |product: &Product| matches!(product.role, Role::KubeProxy | Role::Cni);
    let agents =
        inventory.items.iter().zip(products).filter(|(item, product)| product.is_some_and(is_agent) && !item.card.count.is_of_excerpt);
    let n = agents.map(|(item, _)| item.card.count.all).max().filter(|n| *n > 1)?;
    Some(words(phrase!("about {n} nodes, judging by the agents", "按代理数量估计约 {n} 个节点", n = n)))
}

//! The node level: the control plane and the components on each node. Below the nodes are the workloads that the focus touches, or else
//! those with other faults, and the add-ons for which the text shows no node.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::phrase;
use porthole_model::component::Role;
use porthole_model::object_ref::ObjectRef;

use crate::architecture::gather::notes;
use crate::canvas::Canvas;
use crate::diagram::application::Reason;
use crate::diagram::card::ObjectCard;
use crate::diagram::chips::{group, words};
use crate::diagram::control::{ControlPlane, set_purposes};
use crate::diagram::fit::{Band, Wants, room_for_focus};
use crate::diagram::focus::Focus;
use crate::diagram::level::Level;
use crate::diagram::machines::{MAX_NAMED, MAX_PANELS, Machines, all_nodes};
use crate::diagram::map::inventory::{Inventory, Item};
use crate::diagram::on_nodes::OnNodes;
use crate::diagram::overview::areas;
use crate::diagram::overview::scale::Scale;
use crate::diagram::overview::shelf::Shelf;
use crate::diagram::wires::connect;
use crate::diagram::{Line, Survey, ghost, incident_lines, node_groups, stacked};
use crate::geometry::Size;
use crate::health::Ranked;
use crate::scene::{Part, Scene, Symbol};
use crate::site::Site;

/// The rows of a shelf. The cluster level has the rest.
const MAX_ROWS: usize = 7;

pub(super) fn draw(report: &Ranked<'_>, survey: &Survey, inventory: &Inventory, focus: &Focus<'_>, room: Size) -> Scene {
    let on_nodes = OnNodes::new(report, survey);
    let control = ControlPlane::new(report, focus, &on_nodes);
    let groups = node_groups::bands(report, focus, &on_nodes, &survey.members.iter().chain(&survey.workers).collect::<Vec<_>>());
    let is_grouped = groups.is_some();
    let machines = groups.unwrap_or_else(|| vec![workers(report, survey, focus, &on_nodes)]);
    let products = areas::products(inventory);
    let applications = inventory.items.iter().zip(&products).filter(|(_, product)| product.is_none()).map(|(item, _)| &**item);
    let (touched, others): (Vec<&Item>, Vec<&Item>) = applications.partition(|item| item.card.rank.is_some() || item.card.is_found);
    let add_ons = add_ons(report, &areas::by_product(inventory, &products), &on_nodes, focus);
    let (faulty, others): (Vec<&Item>, Vec<&Item>) =
        others.into_iter().partition(|item| focus.is_plain() && item.card.symbol.is_workload() && item.card.is_faulty());
    let involved = workloads("+", phrase!("Workloads involved", "相关工作负载"), &touched);
    let faulty = workloads("-", phrase!("Workloads with other faults", "有其他故障的工作负载"), &faulty);
    let others = Line::other_workloads(others.into_iter(), &Level::Cluster);
    let is_unlisted = focus.is_about_node() && focus.objects.first().is_some_and(|id| !survey.node_names.contains(&id.name));
    let (close, reason) = (Line::close(focus.request), Reason::new(focus, is_unlisted));
    let note =
        if survey.node_names.is_empty() && focus.is_opened(&Level::Nodes.chip()) { Line(notes(report)) } else { Line::note(report, focus) };
    let mut bands: Vec<&dyn Band> = vec![&close, &reason];
    if !is_grouped && control.has_facts(report, focus) {
        bands.push(&control);
    }
    bands.extend(machines.iter().map(|band| band as &dyn Band));
    let below_nodes = [&involved as &dyn Band, &add_ons, &faulty, &others, &note];
    bands.extend(below_nodes);
    // A board without a focus is about the nodes.
    if focus.request.only_focus && focus.is_empty() {
        bands.truncate(bands.len() - below_nodes.len());
    } else if focus.request.only_focus && bands.iter().any(|band| band.wants().needed.is_some()) {
        bands.retain(|band| band.wants().needed.is_some());
    }
    // A class talks about the parts in focus, so its picture gets smaller instead of folding them.
    let mut scene = stacked(&bands, if focus.request.only_focus { room_for_focus(&bands, room) } else { room });
    let mut wires = control.wires(&scene);
    incident_lines::add(report, focus, &mut scene, &mut wires);
    connect(&mut scene, wires);
    set_purposes(report, &mut scene);
    scene
}

fn workers<'a>(report: &Ranked<'_>, survey: &'a Survey, focus: &Focus<'_>, on_nodes: &OnNodes<'_>) -> Machines<'a> {
    let name = if survey.members.is_empty() { phrase!("Nodes", "节点") } else { phrase!("Worker nodes", "工作节点") };
    let title = Part::band(group("nodes", ""), words(name));
    let named = focus.is_opened(&all_nodes()).then_some(MAX_NAMED);
    Machines::new(report, focus, on_nodes, title, survey.workers.iter().collect(), (MAX_PANELS, named))
}

fn workloads(id: &str, title: Phrase, items: &[&Item]) -> Shelf {
    let mut cards: Vec<ObjectCard> = items.iter().map(|item| item.away_from_home()).collect();
    cards.order_by_key(ObjectCard::urgency);
    let fold = if id == "+" { group("namespace", "+") } else { group("services", "-") };
    Shelf { title: Part::band(group("workloads", id), words(title)), cards, fold }
}

/// A lesson asks about every add-on, and a picture without an incident or a height limit has room for all.
fn add_ons(report: &Ranked<'_>, workloads: &areas::Workloads<'_>, on_nodes: &OnNodes<'_>, focus: &Focus<'_>) -> Shelf {
    let request = focus.request;
    let mut cards: Vec<ObjectCard> = areas::gather(workloads).into_iter().flat_map(|area| area.cards).collect();
    for card in &mut cards {
        let is_dns = card.symbol == Symbol::Role(Role::Dns) && focus.targets(Site::Dns);
        card.rank = card.rank.or((is_dns || request.parts.contains(&card.id)).then_some(focus.objects.len()));
    }
    let has_unplaced_pod = |card: &ObjectCard| {
        card.objects.iter().filter_map(|id| report.cluster.pods.get(id)).any(|pod| pod.node.is_none() && !on_nodes.is_counted(pod))
    };
    let shows_all = focus.incident.is_none() || request.height == 0;
    cards.retain(|card| card.matters() || (!focus.shows_only_faults() && (shows_all || has_unplaced_pod(card))));
    // The node that is the cause has its agents inside it.
    let cause = focus.findings.first().map(|(root, _)| &root.subject).filter(|id| id.kind == Kind::Node);
    let agents: Vec<ObjectRef> =
        cause.map_or_default(|id| on_nodes.agents(report, &id.name)).into_iter().flat_map(|card| card.objects).collect();
    cards.retain(|card| card.count.all == 0 || card.objects.iter().any(|id| id.kind == Kind::Pod && !agents.contains(id)));
    cards.order_by_key(ObjectCard::urgency);
    // What one node lacks is drawn in that node.
    cards.splice(..0, ghost::card(focus).filter(|_| cause.is_none()));
    Shelf { fold: group("services", "+"), ..areas::services(cards) }
}

impl Band for Shelf {
    fn draw(&self, level: usize, width: f32) -> Canvas {
        Self::draw(self, level, width, Scale::DENSE)
    }

    fn wants(&self) -> Wants {
        let needed = self.cards.first().and_then(|card| card.rank).map(|rank| (1, rank));
        Wants { forced: 0, needed, useful: if needed.is_some() { 2 } else { 0 }, max_level: MAX_ROWS }
    }
}

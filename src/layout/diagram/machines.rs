//! The nodes outside the control plane, each with a square for every pod. A node in focus also shows its kubelet and agents.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use crate::base::i18n::thousands;
use crate::base::kind::Kind;
use crate::base::order::SharedSort;
use crate::base::order::{self, Set};
use crate::layout::architecture::nodes::{column, heading};
use crate::layout::architecture::placement::{Placed, node_of, place_some};
use crate::layout::architecture::plan::Column;
use crate::layout::canvas::Canvas;
use crate::layout::card::Card;
use crate::layout::diagram::chips::{
    GAP, HEADING, HIGH, LOW, NARROW, NODE_HEADING, PAD, band_of_chips, column_width, folded, grid, group, limited, merged, per_row,
    squares, strip_width, words,
};
use crate::layout::diagram::fit::{Band, Wants};
use crate::layout::diagram::focus::Focus;
use crate::layout::diagram::{Survey, arrivals};
use crate::layout::geometry::Rect;
use crate::layout::health::{Ranked, pod_health, pods_ready};
use crate::layout::natural::compare_names;
use crate::layout::nodes::capacity::{Meter, meters};
use crate::layout::scene::{Caption, Face, Health, Shape};
use crate::model::cluster::Cluster;
use crate::model::component::Role;
use crate::model::object_ref::ObjectRef;
use crate::model::part::{PartId, Section};
use crate::model::pod::Pod;
use crate::phrase;

const MIN_PANEL: f32 = 225.0;
/// Maximum number of nodes that get a panel. Unfolded, the level shows all nodes as tiles.
const MAX_PANELS: usize = 60;
/// A file names this many nodes without folding any.
#[cfg(feature = "internal")]
pub(super) const MAX_FILE_NODES: usize = 16;
/// Up to this many nodes, all of them can show their agents.
const MAX_DETAILED: usize = 8;
/// Maximum number of squares in one panel.
const MAX_SQUARES: usize = 250;

pub(super) fn lacks_node(pod: &Pod) -> bool {
    pod.node.as_ref().is_none_or(|node| node.value.is_empty() || node.value == "<none>")
}

/// What runs on each node.
pub(super) struct OnNodes<'a> {
    cluster: &'a Cluster,
    /// The static pods whose node is only known from their name.
    by_name: BTreeMap<String, Vec<&'a Pod>>,
    /// The pods that the control plane draws.
    core: BTreeSet<&'a ObjectRef>,
    placed: Placed,
}

impl<'a> OnNodes<'a> {
    /// In a large cluster, only the control plane and the nodes among the `focused` objects get cards for their agents.
    pub fn new(report: &'a Ranked<'a>, survey: &Survey, focused: &[ObjectRef]) -> Self {
        let (cluster, names) = (&report.cluster, &survey.node_names);
        let members = &cluster.topology.control_plane;
        let roles = [Role::ApiServer, Role::Etcd, Role::ControllerManager, Role::Scheduler];
        let core: BTreeSet<&ObjectRef> =
            members.iter().flat_map(|it| roles.into_iter().filter_map(|role| it.presence(role)?.pod())).collect();
        let mut pods: Vec<&Pod> = survey.unplaced.iter().filter_map(|at| Some(cluster.pods.nth(*at)?.1)).collect();
        let mut by_name: BTreeMap<String, Vec<&Pod>> = BTreeMap::new();
        for pod in &pods {
            if let Some(node) = node_of(pod, names) {
                by_name.entry(node).or_default().push(pod);
            }
        }
        let focused: BTreeSet<&String> = focused.iter().filter(|id| id.kind == Kind::Node).map(|id| &id.name).collect();
        let is_detailed = |name: &String| {
            names.len() <= MAX_DETAILED + members.len() || focused.contains(name) || members.iter().any(|it| it.node == *name)
        };
        let (detailed, small): (Vec<&String>, Vec<&String>) = names.iter().partition(|name| is_detailed(name));
        pods.extend(detailed.into_iter().flat_map(|name| cluster.pods_on(name)));
        pods.retain(|it| !core.contains(&&it.id));
        pods.order_by(|a, b| a.id.cmp(&b.id));
        let placed = place_some(report, &mut pods.into_iter(), names, &order::set(small));
        Self { cluster, by_name, core, placed }
    }

    /// The pods that have a card inside a node.
    pub fn agents(&self) -> BTreeSet<ObjectRef> {
        self.placed.every_node.values().flatten().flat_map(|card| &card.objects).cloned().collect()
    }

    pub fn machine(&mut self, report: &Ranked<'_>, focus: &Focus<'_>, name: &str) -> Machine {
        let mut column = column(report, name, &mut self.placed);
        let mut pods: Vec<&Pod> = self.cluster.pods_on(name).chain(self.by_name.remove(name).unwrap_or_default()).collect();
        pods.retain(|it| !it.has_finished() && !self.core.contains(&&it.id));
        pods.order_by(|a, b| a.id.cmp(&b.id));
        // A component that only runs says what it does.
        for (_, card) in &mut column.control_plane {
            if let [Caption::Product(id), detail] = card.captions.as_mut_slice()
                && card.health == Health::Ok
                && matches!(detail, Caption::Verbatim(_))
            {
                *detail = Caption::Component(id.clone());
            }
        }
        let is_member = !column.control_plane.is_empty();
        for caption in &mut column.node.captions {
            // The band says what the role is, and the inspector has the address.
            if let Caption::NodeLine { ip, roles, .. } = caption {
                *ip = None;
                if !is_member {
                    roles.clear();
                }
            }
        }
        if !is_member && !pods.is_empty() {
            column.node.captions.insert(column.node.captions.len().min(2), pods_ready(report, &pods));
        }
        column
            .every_node
            .order_by_key(|it| (!is_kubelet(it), focus.rank(it).unwrap_or(usize::MAX), Reverse(it.health.max(Health::Unknown))));
        let cards = column.control_plane.iter().map(|(_, card)| card).chain([&column.node]);
        let lit = column.every_node.iter().filter(|it| focus.request.parts.contains(&it.id));
        let rank = cards.chain(lit).filter_map(|it| focus.rank(it)).min();
        let mut pods: Vec<_> = pods.into_iter().map(|pod| (pod.id.clone(), pod_health(report, pod))).collect();
        pods.order_by_key(|(_, health)| Reverse(*health));
        pods.truncate(MAX_SQUARES);
        let meters = self.cluster.nodes.get(name).map(|node| meters(report, node)).unwrap_or_default();
        Machine { column, pods, meters, arrivals: arrivals::cards(focus, name), rank }
    }
}

fn is_kubelet(card: &Card) -> bool {
    matches!(&card.id, PartId::Component { product, .. } if product == "kubelet")
}

/// A node with what runs on it.
pub(super) struct Machine {
    pub column: Column,
    pods: Vec<(ObjectRef, Health)>,
    meters: Vec<Meter>,
    /// The pods that could start here after a failure.
    arrivals: Vec<Card>,
    /// Its rank in the focus.
    pub rank: Option<usize>,
}

impl Machine {
    pub fn component(&self, role: Role) -> Option<&Card> {
        self.column.control_plane.iter().find(|(it, _)| *it == role).map(|(_, card)| card)
    }

    /// The worst health of the node and its control-plane components.
    pub fn worst(&self) -> Health {
        self.summary().health
    }

    /// The node and its control-plane components as one chip.
    pub fn summary(&self) -> Card {
        let cards: Vec<&Card> = std::iter::once(&self.column.node).chain(self.column.control_plane.iter().map(|(_, card)| card)).collect();
        merged(self.column.node.id.clone(), Caption::Name(self.column.name.clone()), &cards)
    }

    /// Draws the kubelet and the pods that every node has, in at most `rows` rows. Returns the lower edge.
    pub fn draw_agents(&self, canvas: &mut Canvas, band: usize, area: Rect, rows: usize) -> f32 {
        let agents = &self.column.every_node;
        let has_fault = agents.iter().take(1).any(|it| it.health >= Health::Look);
        // The line from a failing kubelet leaves at its right end, so it has the row to itself.
        let columns = if has_fault && rows == 1 { 1 } else { per_row(area.w, 135.0).min(agents.len().max(2)) };
        let more = |rest: &[Card]| {
            let id = PartId::Section { of: format!("{}+", self.column.name), section: Section::EveryNode };
            merged(id, words(phrase!("{n} more", "另有 {n} 个", n = rest.len())), &rest.iter().collect::<Vec<_>>())
        };
        let (mut cards, more) =
            if columns * rows > 1 { limited(agents, columns * rows, more) } else { (agents.iter().take(1).collect(), None) };
        cards.extend(&more);
        grid(canvas, Some(band), &cards, Rect { h: if has_fault { HIGH } else { LOW }, ..area }, columns)
    }

    /// Draws the requests as bars, a square for each pod, and the pods that could arrive. Returns the lower edge, with a gap.
    pub fn draw_pods(&self, canvas: &mut Canvas, band: usize, mut area: Rect) -> f32 {
        for meter in self.meters.iter().filter(|meter| meter.resource != "pods") {
            let card = Card { health: meter.health(), ..Card::new(group(meter.resource, &self.column.name), vec![meter.caption.clone()]) };
            canvas.add(Some(band), Rect { h: Face::LINE, ..area }, Shape::Meter { permille: meter.permille }, &card);
            area.y += Face::LINE + 2.0;
        }
        let y = if self.pods.is_empty() { area.y } else { squares(canvas, band, self.pods.clone(), area) + GAP - 3.0 };
        arrivals::draw(canvas, band, &self.column.name, &self.arrivals, Rect { y, ..area })
    }
}

/// The nodes outside the control plane with their headings, in natural order.
pub(super) fn workers(report: &Ranked<'_>, names: &Set<String>) -> Vec<(String, Card)> {
    let members = &report.cluster.topology.control_plane;
    let workers = names.iter().filter(|name| members.iter().all(|it| it.node != **name));
    let mut cards: Vec<(String, Card)> = workers.map(|name| (name.clone(), heading(report, name))).collect();
    cards.order_by(|a, b| compare_names(&a.0, &b.0));
    cards
}

/// The band of worker nodes.
pub(super) struct Machines<'a> {
    /// The most important first.
    panels: Vec<Machine>,
    /// All nodes, in the same order.
    cards: Vec<&'a Card>,
    title: Card,
    wants: Wants,
}

impl<'a> Machines<'a> {
    pub fn new(report: &Ranked<'_>, focus: &Focus<'_>, workers: &'a [(String, Card)], on_nodes: &mut OnNodes<'_>) -> Self {
        let members = &report.cluster.topology.control_plane;
        let mut cards: Vec<&(String, Card)> = workers.iter().collect();
        let hosts: BTreeSet<&str> =
            focus.objects.iter().filter_map(|id| Some(report.cluster.pods.get(id)?.node.as_ref()?.value.as_str())).collect();
        let is_many = cards.len() > MAX_DETAILED / 2;
        cards.sort_by_cached_key(|(name, card)| {
            let receives = focus.request.moves.iter().any(|(_, to)| to == name);
            let health = Reverse(card.health.max(Health::Unknown));
            (focus.rank(card).unwrap_or(usize::MAX), !receives, health, is_many && !hosts.contains(name.as_str()))
        });
        let panels: Vec<Machine> = cards.iter().take(MAX_PANELS).map(|(name, _)| on_nodes.machine(report, focus, name)).collect();
        let name = if members.is_empty() { phrase!("Nodes", "节点") } else { phrase!("Worker nodes", "工作节点") };
        let max_level = match panels.len() {
            0 => 0,
            n @ ..=MAX_DETAILED => n.div_ceil(4) + 1,
            n => n.div_ceil(4).min(4),
        };
        let forced = if focus.is_opened(&group("nodes", "+")) { panels.len() } else { 0 };
        let needed = panels
            .iter()
            .filter_map(|it| it.rank)
            .chain(focus.lights(Section::ControlPlane).filter(|_| !panels.is_empty()))
            .min()
            .map(|rank| (1, rank));
        let cards = cards.into_iter().map(|(_, card)| card).collect();
        Self {
            panels,
            cards,
            title: Card::new(group("nodes", ""), vec![words(name)]),
            wants: Wants { forced, needed, useful: max_level.min(1), max_level },
        }
    }

    fn more(rest: &[&Card]) -> Card {
        let title = match rest.len() {
            1 => phrase!("1 more node", "另有 1 个节点"),
            n => phrase!("{n} more nodes", "另有 {n} 个节点", n = thousands(n as u64)),
        };
        folded(group("nodes", "+"), title, rest.iter().copied())
    }

    /// Draws one row of panels. Returns the lower edge.
    fn draw_row(canvas: &mut Canvas, band: usize, row: &[Machine], area: Rect, all_agents: bool) -> f32 {
        let mut bottom = area.y + NODE_HEADING;
        let mut drawn = Vec::new();
        for (at, machine) in row.iter().enumerate() {
            let x = area.x + at as f32 * (area.w + GAP);
            let panel = canvas.add(Some(band), Rect { x, ..area }, Shape::Band, &machine.column.node);
            let mut inner = Rect { x: x + PAD, y: area.y + NODE_HEADING, w: area.w - 2.0 * PAD, h: 0.0 };
            if all_agents || machine.rank.is_some() {
                inner.y = machine.draw_agents(canvas, panel, inner, if all_agents { 3 } else { 1 }) + GAP;
            }
            bottom = bottom.max(machine.draw_pods(canvas, panel, inner));
            drawn.push(panel);
        }
        for panel in drawn {
            canvas.stretch(panel, bottom + 2.0);
        }
        bottom + 2.0
    }
}

impl Band for Machines<'_> {
    fn draw(&self, level: usize, width: f32) -> Canvas {
        let mut canvas = Canvas::default();
        if self.cards.is_empty() {
            return canvas;
        }
        let area = Rect { x: 0.0, y: 0.0, w: width, h: LOW };
        if level == 0 {
            let columns = per_row(strip_width(width), if width < NARROW { 160.0 } else { 190.0 });
            let (cards, more) = limited(&self.cards, columns, Self::more);
            let mut cards: Vec<&Card> = cards.into_iter().copied().collect();
            cards.extend(&more);
            band_of_chips(&mut canvas, &self.title, &cards, area, columns);
            return canvas;
        }
        let band = canvas.add(None, area, Shape::Band, &self.title);
        let inner = width - 2.0 * PAD;
        let columns = per_row(inner, MIN_PANEL).min(self.panels.len());
        let all_agents = self.cards.len() <= MAX_DETAILED && level >= self.wants.max_level;
        let rows = if all_agents { usize::MAX } else { level };
        let (mut y, mut shown) = (HEADING, 0);
        for row in self.panels.chunks(columns).take(rows) {
            y = Self::draw_row(&mut canvas, band, row, Rect { x: PAD, y, w: column_width(inner, columns, GAP), h: 0.0 }, all_agents) + GAP;
            shown += row.len();
        }
        if let Some(rest) = self.cards.get(shown..).filter(|it| !it.is_empty()) {
            let chip = canvas.add(Some(band), Rect { x: PAD, y, w: inner, h: LOW }, Shape::Chip, &Self::more(rest));
            y += LOW;
            if level > 1 && rest.len() > MAX_DETAILED {
                let nodes = rest.iter().filter_map(|it| Some((it.objects.iter().find(|id| id.kind == Kind::Node)?.clone(), it.health)));
                y = squares(&mut canvas, chip, nodes.collect(), Rect { x: 2.0 * PAD, y, w: inner - 2.0 * PAD, h: 0.0 }) + 6.0;
                canvas.stretch(chip, y);
            }
            y += GAP;
        }
        canvas.stretch(band, y + PAD - GAP);
        canvas
    }

    fn wants(&self) -> Wants {
        self.wants
    }
}

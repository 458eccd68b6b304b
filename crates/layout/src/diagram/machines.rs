//! Nodes as panels, each with a square for every pod. A node in focus also shows its kubelet and agents.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use porthole_base::i18n::thousands;
use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::phrase;
use porthole_model::component::Role;
use porthole_model::identity::WorkloadId;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::{PartId, Section};
use porthole_model::pod::Pod;

use crate::canvas::Canvas;
use crate::diagram::card::pods::of_pod;
use crate::diagram::card::{ObjectCard, nodes};
use crate::diagram::chips::{
    GAP, HEADING, LOW, NARROW, NODE_HEADING, PAD, band_of_chips, column_width, grid, group, limited, per_row, pod_part, squares,
    strip_width, words,
};
use crate::diagram::control::CORE;
use crate::diagram::fit::{Band, Wants};
use crate::diagram::focus::Focus;
use crate::diagram::on_nodes::OnNodes;
use crate::diagram::{arrivals, ghost};
use crate::geometry::Rect;
use crate::health::{Ranked, Readiness, is_serving, pod_health};
use crate::nodes::capacity::{Meter, meters};
use crate::scene::{Caption, Content, Face, Head, Health, Part, Symbol};

const MIN_PANEL: f32 = 225.0;
const MIN_AGENT: f32 = 135.0;
const MIN_VICTIM: f32 = 200.0;
const VICTIM_ROWS: usize = 5;
const MIN_NODE_CHIP: f32 = 190.0;
/// Maximum number of nodes that get a panel.
pub(super) const MAX_PANELS: usize = 60;
/// Unfolded, this many further nodes have their name. The others are squares.
pub(super) const MAX_NAMED: usize = 300;
/// Up to this many nodes, all of them can show their agents.
const MAX_DETAILED: usize = 8;
/// Maximum number of squares in one panel.
const MAX_SQUARES: usize = 250;

/// The chip that shows all nodes.
pub(super) fn all_nodes() -> PartId {
    group("nodes", "+")
}

/// A node with what runs on it.
pub(super) struct Machine {
    pub name: String,
    pub node: ObjectCard,
    /// Empty unless it belongs to the control plane.
    pub components: Vec<(Role, ObjectCard)>,
    /// The kubelet, and the pods that every node has.
    pub agents: Vec<ObjectCard>,
    pods: Vec<(ObjectRef, Health)>,
    /// Its applications by name, if its failure is the cause of the open incident.
    victims: Vec<ObjectCard>,
    meters: Vec<Meter>,
    /// The pods that could start here after a failure.
    arrivals: Vec<ObjectCard>,
    /// Its rank in the focus.
    pub rank: Option<usize>,
}

impl Machine {
    pub(crate) fn new(report: &Ranked<'_>, focus: &Focus<'_>, on_nodes: &OnNodes<'_>, name: &str) -> Self {
        let (id, listed) = (ObjectRef::node(name), report.cluster.nodes.get(name));
        let member = report.cluster.topology.control_plane.iter().find(|member| member.node == name);
        let mut components = Vec::new();
        for (role, product, _) in CORE {
            components.extend(member.and_then(|member| nodes::component(report, focus, member, (role, product))).map(|card| (role, card)));
        }
        let (mut node, pods) = (nodes::node(report, name), on_nodes.pods(name));
        let kubelet = nodes::kubelet(report, focus, &node, name);
        // The agents of a control-plane node can be folded, so its heading has the words too.
        node.brief = focus.words_for(&id).filter(|_| kubelet.brief.is_none() || member.is_some());
        if let Some(listed) = listed {
            node.details.extend(
                listed.status.as_ref().filter(|status| status.value == "Ready").map(|status| Caption::Verbatim(status.value.clone())),
            );
            // The band of the workers says what their role is, and the inspector has the address.
            let roles = listed.roles.iter().filter(|_| member.is_some()).cloned().collect::<Vec<_>>().join(",");
            let version = listed.version.as_ref().map(|version| short_version(&version.value).to_owned());
            node.details.extend((version.is_some() || !roles.is_empty()).then_some(Caption::NodeLine { ip: None, roles, version }));
        }
        if member.is_none() {
            node.count = Readiness::of(report, pods.iter().copied());
        }
        let mut others = on_nodes.agents(report, name);
        others.order_by_key(|card| (focus.rank(card).unwrap_or(usize::MAX), Reverse(card.health.max(Health::Unknown))));
        let absent = ghost::card(focus).filter(|_| focus.findings.first().is_some_and(|(root, _)| root.subject == id));
        let agents: Vec<ObjectCard> = absent.into_iter().chain([kubelet]).chain(others).collect();
        let lit = agents.iter().filter(|card| focus.request.parts.contains(&card.id));
        let rank = components.iter().map(|(_, card)| card).chain([&node]).chain(lit).filter_map(|card| focus.rank(card)).min();
        let is_cause = node.is_faulty() && focus.findings.first().is_some_and(|(root, _)| root.subject == id);
        let is_agent = |pod: &Pod| agents.iter().any(|agent| agent.objects.contains(&pod.id));
        let (mut named, pods): (Vec<&Pod>, Vec<&Pod>) =
            pods.into_iter().partition(|pod| is_cause && !is_agent(pod) && is_victim(report, pod));
        // Pods that the node has evicted no longer run there, but they are what it affects.
        let of_cause = focus.findings.first().filter(|_| is_cause).into_iter().flat_map(|(root, _)| &root.also);
        named
            .extend(of_cause.filter_map(|id| report.cluster.pods.get(id)).filter(|pod| pod.has_finished() && pod.is_well() == Some(false)));
        // The user's applications come before the add-ons.
        named.order_by_key(|pod| pod.component.is_some());
        let mut victims: Vec<ObjectCard> = named.into_iter().map(|pod| victim(report, pod)).collect();
        let described = listed.filter(|node| is_cause && report.cluster.is_lost(node)).into_iter().flat_map(|node| &node.pods);
        victims.extend(described.filter(|pod| !report.cluster.pods.contains_key(&pod.value)).map(|pod| unlisted_victim(&pod.value)));
        let mut pods: Vec<_> = pods.into_iter().map(|pod| (pod.id.clone(), pod_health(report, pod))).collect();
        pods.order_by_key(|(_, health)| Reverse(*health));
        pods.truncate(MAX_SQUARES);
        let meters = listed.map_or_default(|node| meters(report, node));
        Self { name: name.to_owned(), node, components, agents, pods, victims, meters, arrivals: arrivals::cards(focus, name), rank }
    }

    pub(crate) fn component(&self, role: Role) -> Option<&ObjectCard> {
        self.components.iter().find(|(own, _)| *own == role).map(|(_, card)| card)
    }

    /// The node and its control-plane components as one chip.
    pub(crate) fn summary(&self) -> ObjectCard {
        let cards = std::iter::once(&self.node).chain(self.components.iter().map(|(_, card)| card));
        ObjectCard::group(self.node.id.clone(), self.node.name.clone(), self.node.symbol, cards)
    }

    /// Draws the kubelet and the pods that every node has, in at most `rows` rows. Returns the lower edge.
    pub(crate) fn draw_agents(&self, canvas: &mut Canvas, band: usize, area: Rect, rows: usize, fold: Option<PartId>) -> f32 {
        let agents = &self.agents;
        // The line from a failing kubelet leaves at its right end, so it has the row to itself.
        let is_alone = rows == 1 && agents.first().is_some_and(ObjectCard::is_faulty);
        let widest = agents.iter().map(|card| card.width(card.title(), Head::Line) + PAD).fold(MIN_AGENT, f32::max);
        let fitting = |least: f32| per_row(area.w, least).min(agents.len().max(2));
        // Names are shortened only if that saves an agent from the fold.
        let columns = if fitting(widest) * rows >= agents.len() { fitting(widest) } else { fitting(MIN_AGENT) };
        let columns = if is_alone { 1 } else { columns };
        let is_fold = fold.is_some();
        let id = fold.unwrap_or_else(|| PartId::Section { of: format!("{}+", self.name), section: Section::EveryNode });
        let more = |rest: &[ObjectCard]| ObjectCard { is_fold, ..ObjectCard::more(id, rest, 0) };
        let (mut cards, more) =
            if columns * rows > 1 { limited(agents, columns * rows, more) } else { (agents.iter().take(1).collect(), None) };
        cards.extend(&more);
        grid(canvas, Some(band), &cards, Rect { h: LOW, ..area }, columns)
    }

    /// Draws the requests as bars, a square for each pod, and the pods that could arrive. Returns the lower edge, with a gap.
    pub(crate) fn draw_pods(&self, canvas: &mut Canvas, band: usize, mut area: Rect) -> f32 {
        for meter in self.meters.iter().filter(|meter| meter.resource != "pods") {
            let content = Content::Meter { label: meter.caption.clone(), permille: meter.permille };
            let part = Part { health: meter.health(), ..Part::new(group(meter.resource, &self.name), content) };
            canvas.add(Some(band), Rect { h: Face::LINE, ..area }, part);
            area.y += Face::LINE + 2.0;
        }
        if !self.victims.is_empty() {
            let columns = per_row(area.w, MIN_VICTIM);
            let id = PartId::Section { of: format!("{}+", self.name), section: Section::Workloads };
            let more = |rest: &[ObjectCard]| ObjectCard { is_fold: false, ..ObjectCard::more(id, rest, 0) };
            let (mut cards, more) = limited(&self.victims, columns * VICTIM_ROWS, more);
            cards.extend(&more);
            let w = column_width(area.w, columns, GAP);
            for row in cards.chunks(columns) {
                for (at, card) in row.iter().enumerate() {
                    card.draw_row(canvas, Some(band), Rect { x: area.x + at as f32 * (w + GAP), w, h: Face::ROW, ..area });
                }
                area.y += Face::ROW;
            }
            area.y += GAP;
        }
        let y = if self.pods.is_empty() { area.y } else { squares(canvas, band, self.pods.clone(), area) + GAP - 3.0 };
        arrivals::draw(canvas, band, &self.name, &self.arrivals, Rect { y, ..area })
    }
}

fn is_victim(report: &Ranked<'_>, pod: &Pod) -> bool {
    pod_health(report, pod) >= Health::Look || is_serving(report, pod) == Some(false)
}

/// A pod under the name of its workload, which has a card of its own.
fn victim(report: &Ranked<'_>, pod: &Pod) -> ObjectCard {
    let card = of_pod(report, Caption::Name(WorkloadId::around(pod).name().to_owned()), Symbol::Workload, pod);
    ObjectCard { id: pod_part(&pod.id, "on-node"), health: Health::Look, ..card }
}

/// A pod that only the description of its lost node names.
fn unlisted_victim(id: &ObjectRef) -> ObjectCard {
    let card = ObjectCard::new(pod_part(id, "on-node"), Caption::Name(WorkloadId::of(id).name().to_owned()), Symbol::Workload);
    ObjectCard { health: Health::Look, state: Some(words(phrase!("unreachable", "失联"))), objects: vec![id.clone()], ..card }
}

/// The version without build metadata: `v1.25.16` for `v1.25.16-12+92530656e308a8`.
pub(crate) fn short_version(version: &str) -> &str {
    version.split(['-', '+']).next().unwrap_or(version)
}

/// A band of nodes.
pub(super) struct Machines<'a> {
    /// The most important first.
    panels: Vec<Machine>,
    /// All nodes, in the same order.
    cards: Vec<&'a ObjectCard>,
    title: Part,
    /// How many nodes without a panel have their name; `None` while the band is folded.
    named: Option<usize>,
    wants: Wants,
}

impl<'a> Machines<'a> {
    /// The first `max_panels` of the nodes can get a panel.
    pub(crate) fn new(
        report: &Ranked<'_>,
        focus: &Focus<'_>,
        on_nodes: &OnNodes<'_>,
        title: Part,
        mut cards: Vec<&'a ObjectCard>,
        (max_panels, named): (usize, Option<usize>),
    ) -> Self {
        let hosts: BTreeSet<&str> =
            focus.objects.iter().filter_map(|id| Some(report.cluster.pods.get(id)?.node.as_ref()?.value.as_str())).collect();
        let is_many = cards.len() > MAX_DETAILED / 2;
        cards.sort_by_cached_key(|card| {
            let receives = focus.request.moves.iter().any(|(_, to)| to == card.title());
            let health = Reverse(card.health.max(Health::Unknown));
            (focus.rank(card).unwrap_or(usize::MAX), !focus.is_found(card), !receives, health, is_many && !hosts.contains(card.title()))
        });
        let has_panel = |card: &&&ObjectCard| {
            !focus.shows_only_faults() || card.is_faulty() || focus.rank(card).is_some() || focus.is_found(card) || named.is_some()
        };
        let panels: Vec<Machine> =
            cards.iter().take(max_panels).take_while(has_panel).map(|card| Machine::new(report, focus, on_nodes, card.title())).collect();
        let max_level = match panels.len() {
            0 => 0,
            n @ ..=MAX_DETAILED => n.div_ceil(4) + 1,
            n => n.div_ceil(4).min(4),
        };
        let forced = if named.is_some() { panels.len().max(max_level).max(1) } else { 0 };
        let lit = focus.lights(Section::ControlPlane).filter(|_| !panels.is_empty());
        let needed = panels.iter().filter_map(|panel| panel.rank).chain(lit).min().map(|rank| (1, rank));
        Self { panels, cards, title, named, wants: Wants { forced, needed, useful: max_level.min(1), max_level } }
    }

    fn more(&self, rest: &[&ObjectCard]) -> ObjectCard {
        let title = match rest.len() {
            1 => phrase!("1 more node", "另有 1 个节点"),
            n => phrase!("{n} more nodes", "另有 {n} 个节点", n = thousands(n as u64)),
        };
        ObjectCard { is_fold: self.named.is_none(), ..ObjectCard::fold(all_nodes(), title, rest.iter().copied()) }
    }

    /// Draws one row of panels. Returns the lower edge.
    fn draw_row(canvas: &mut Canvas, band: usize, row: &[Machine], area: Rect, all_agents: bool) -> f32 {
        let mut bottom = area.y + NODE_HEADING;
        let mut drawn = Vec::new();
        for (at, machine) in row.iter().enumerate() {
            let x = area.x + at as f32 * (area.w + GAP);
            let panel = canvas.add(Some(band), Rect { x, ..area }, machine.node.band());
            let mut inner = Rect { x: x + PAD, y: area.y + NODE_HEADING, w: area.w - 2.0 * PAD, h: 0.0 };
            if all_agents || machine.rank.is_some() {
                inner.y = machine.draw_agents(canvas, panel, inner, if all_agents { 3 } else { 1 }, None) + GAP;
            }
            bottom = bottom.max(machine.draw_pods(canvas, panel, inner));
            drawn.push(panel);
        }
        for panel in drawn {
            canvas.stretch(panel, bottom + 2.0);
        }
        bottom + 2.0
    }

    /// Draws the nodes without a panel. Returns the lower edge, with a gap.
    fn draw_rest(&self, canvas: &mut Canvas, band: usize, rest: &[&ObjectCard], mut area: Rect, has_squares: bool) -> f32 {
        let (named, rest) = rest.split_at(rest.len().min(self.named.unwrap_or(0)));
        if !named.is_empty() {
            let widest = named.iter().map(|card| card.width(card.title(), Head::Line)).fold(MIN_NODE_CHIP, f32::max);
            area.y = grid(canvas, Some(band), named, area, per_row(area.w, widest)) + GAP;
        }
        if rest.is_empty() {
            return area.y;
        }
        let chip = canvas.add(Some(band), area, self.more(rest).chip());
        if !has_squares || rest.len() <= MAX_DETAILED {
            return area.bottom() + GAP;
        }
        let nodes = rest.iter().filter_map(|card| Some((card.objects.iter().find(|id| id.kind == Kind::Node)?.clone(), card.health)));
        let bottom =
            squares(canvas, chip, nodes.collect(), Rect { x: area.x + PAD, y: area.bottom(), w: area.w - 2.0 * PAD, h: 0.0 }) + 6.0;
        canvas.stretch(chip, bottom);
        bottom + GAP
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
            let columns = per_row(strip_width(width), if width < NARROW { 160.0 } else { MIN_NODE_CHIP });
            let (cards, more) = limited(&self.cards, if self.panels.is_empty() { 0 } else { columns }, |rest| self.more(rest));
            let mut cards: Vec<&ObjectCard> = cards.into_iter().copied().collect();
            cards.extend(&more);
            band_of_chips(&mut canvas, &self.title, &cards, area, columns);
            return canvas;
        }
        let band = canvas.add(None, area, self.title.clone());
        let inner = width - 2.0 * PAD;
        let columns = per_row(inner, MIN_PANEL).min(self.panels.len()).max(1);
        let all_agents = self.cards.len() <= MAX_DETAILED && level >= self.wants.max_level;
        let rows = if all_agents { usize::MAX } else { level };
        let (mut y, mut shown) = (HEADING, 0);
        for row in self.panels.chunks(columns).take(rows) {
            y = Self::draw_row(&mut canvas, band, row, Rect { x: PAD, y, w: column_width(inner, columns, GAP), h: 0.0 }, all_agents) + GAP;
            shown += row.len();
        }
        let rest = self.cards.get(shown..).unwrap_or_default();
        y = self.draw_rest(&mut canvas, band, rest, Rect { x: PAD, y, w: inner, h: LOW }, level > 1 || self.named.is_some());
        canvas.stretch(band, y + PAD - GAP);
        canvas
    }

    fn wants(&self) -> Wants {
        self.wants
    }
}

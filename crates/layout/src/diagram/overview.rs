//! The cluster level. Each role has its place: the control plane above, traffic at the left, the namespaces in the middle, monitoring
//! at the right, and network, storage and nodes below. A small cluster or a narrow room has no side columns, so all add-ons are below.
//! Around an incident, `unfolded` gives the middle to its namespace instead.

pub(super) mod areas;
mod column;
mod components;
mod grid;
mod namespaces;
mod nodes;
pub(super) mod scale;
pub(super) mod shelf;
mod tile;
mod unfolded;

use porthole_base::i18n::Text;
use porthole_base::text;
use porthole_model::component::Role;
use porthole_model::part::PartId;

use self::areas::{Area, Place};
use self::column::Column;
use self::components::Components;
use self::namespaces::Namespaces;
use self::scale::Scale;
use self::shelf::Shelf;
use self::unfolded::{BelowArrow, Lines, Others};
use crate::canvas::Canvas;
use crate::diagram::card::ObjectCard;
use crate::diagram::chips::{GAP, group, words};
use crate::diagram::control::ControlPlane;
use crate::diagram::fit::{Band, MARGIN, MAX_ZOOM};
use crate::diagram::focus::Focus;
use crate::diagram::map::{Inventory, Map};
use crate::diagram::on_nodes::OnNodes;
use crate::diagram::wires::{Wire, connect};
use crate::diagram::{Line, Survey, ghost, incident_lines, make_ids_unique, stacked};
use crate::geometry::{Point, Rect, Size};
use crate::health::Ranked;
use crate::scene::{Caption, Health, Scene, Symbol};

/// Up to this many add-ons, one band is clearer than a place for each role.
const MAX_IN_ONE_BAND: usize = 8;
const MAX_LISTED_NODES: usize = 24;
/// The rows of add-ons in the place of the namespaces.
const CENTRAL_ROWS: usize = 4;
const MIN_WIDTH_WITH_COLUMNS: f32 = 780.0;
/// A diagram is enlarged only if this much width remains for its layout.
const MIN_ENLARGED_WIDTH: f32 = 1000.0;
/// The rows of add-ons and of nodes at the bottom, the richest first, with the height that they must leave to a crowded upper part.
const BOTTOMS: [(usize, usize, f32); 8] = [
    (40, 15, f32::INFINITY),
    (4, 7, f32::INFINITY),
    (4, 4, f32::INFINITY),
    (4, 2, 700.0),
    (3, 1, 520.0),
    (2, 1, 480.0),
    (2, 0, 450.0),
    (1, 1, 450.0),
];

/// The band of namespaces.
pub(super) fn middle() -> PartId {
    group("namespaces", "")
}

/// The chip for what an area has no room for. Opening one lifts the limit on the diagram's height.
fn fold(area: &str) -> PartId {
    group("rest", area)
}

pub(super) fn is_fold(chip: &PartId) -> bool {
    matches!(chip, PartId::Group { by, .. } if by == "rest")
}

/// A connection that holds in general, and that the text does not confirm.
fn known(from: &PartId, to: &PartId, purpose: Text) -> Wire {
    Wire { purpose: Some(words(purpose.phrase())), ..Wire::new(from, to, Health::Unknown) }
}

fn labelled(from: &PartId, to: &PartId, label: Text) -> Wire {
    Wire { label: Some(words(label.phrase())), ..known(from, to, label) }
}

/// The contents of the cluster level, for any room.
pub(super) struct Overview {
    components: Components,
    areas: Vec<Area>,
    /// The namespace or product of the open incident.
    map: Option<Map>,
    namespaces: Namespaces,
    /// The cause, if it is absent.
    ghost: Option<ObjectCard>,
    nodes: Shelf,
    /// The number of nodes, if only their agents show it.
    estimate: Option<Caption>,
    close: Line,
    note: Line,
}

/// Whether a frame has the pod network or DNS. The cluster's other services rely on those, and not the reverse.
fn has_basic_service(scene: &Scene, frame: Rect) -> bool {
    let mut basic = scene
        .parts
        .iter()
        .filter(|part| part.face().is_some_and(|face| matches!(face.symbol, Symbol::Role(Role::Cni | Role::Dns | Role::KubeProxy))));
    basic.any(|part| (frame.y..frame.bottom()).contains(&part.rect.y))
}

impl Overview {
    pub(crate) fn new(report: &Ranked<'_>, survey: &Survey, inventory: &Inventory, focus: &Focus<'_>) -> Self {
        let control = ControlPlane::new(report, focus, &OnNodes::new(report, survey));
        let products = areas::products(inventory);
        let owners = tile::owners(inventory, &products);
        let map = unfolded::map(report, inventory, &owners, focus);
        let on_map = map.as_ref().map_or(&[][..], |map| &map.members);
        let elsewhere: Vec<_> = (0..).zip(&products).map(|(at, product)| product.filter(|_| on_map.binary_search(&at).is_err())).collect();
        let workloads = areas::by_product(inventory, &elsewhere);
        let nodes = nodes::shelf(report, survey, focus);
        let needs_control = control.is_needed(focus) || map.as_ref().is_some_and(|map| !map.wires.is_empty());
        Self {
            components: Components::new(report, control.strip(), &workloads, needs_control),
            areas: areas::gather(&workloads),
            namespaces: Namespaces::new(tile::gather(&report.cluster, inventory, &owners, on_map, focus), map.is_some()),
            map,
            ghost: ghost::card(focus),
            estimate: nodes::estimate(inventory, &products).filter(|_| nodes.cards.is_empty()),
            nodes,
            close: Line::close(focus.request),
            note: if focus.request.height > 0 { Line::note(report, focus) } else { Line(None) },
        }
    }

    pub(crate) fn draw(&self, report: &Ranked<'_>, focus: &Focus<'_>, room: Size) -> Scene {
        // The places of the roles leave the control plane no room for the words of a fault.
        let has_rows = self.map.is_some()
            || self.ghost.is_some() && self.namespaces.is_empty()
            || focus.shows_only_faults()
            || self.components.has_fault();
        let (mut scene, mut wires) = if has_rows { self.in_rows(focus, room) } else { self.fitted(room) };
        incident_lines::add(report, focus, &mut scene, &mut wires);
        connect(&mut scene, wires);
        scene
    }

    /// The add-ons of these areas, after an absent cause.
    fn services(&self, areas: &[&Area]) -> Shelf {
        let mut shelf = areas::shelf(areas, self.estimate.clone());
        shelf.cards.splice(..0, self.ghost.clone());
        shelf
    }

    /// Bands across the whole width, of which the map gets its room first.
    fn in_rows(&self, focus: &Focus<'_>, room: Size) -> (Scene, Vec<Wire>) {
        let (mut control, mut services) = (self.components.shelf(), self.services(&self.areas.iter().collect::<Vec<_>>()));
        let is_relied_on = areas::is_relied_on(&services);
        focus.fold_healthy(&mut control.cards, "control-plane");
        focus.fold_healthy(&mut services.cards, "services");
        let has_only_add_ons = self.map.is_none() && self.namespaces.is_empty() && !services.cards.is_empty();
        if has_only_add_ons {
            services.title.id = middle();
        }
        let is_opened = self.close.0.is_some() || room.h.is_infinite();
        let [above, below, nodes] = [&control, &services, &self.nodes].map(|shelf| Lines { shelf, is_opened });
        let others = Others { namespaces: &self.namespaces, is_opened };
        let mut applications: Vec<&dyn Band> = self.map.iter().map(|map| map as &dyn Band).collect();
        applications.extend((!has_only_add_ons).then_some(&others as &dyn Band));
        let (first, below) = (applications.first().map(|first| BelowArrow(*first)), BelowArrow(&below));
        let mut bands: Vec<&dyn Band> = vec![&self.close, &above];
        match first.as_ref().filter(|_| !control.cards.is_empty()) {
            Some(first) => bands.extend([first as &dyn Band].into_iter().chain(applications.iter().skip(1).copied())),
            None => bands.extend(&applications),
        }
        bands.extend([&below as &dyn Band, &nodes, &self.note]);
        let scene = stacked(&bands, room);
        // An arrow must not seem to lead to a card that is above or below the frame.
        let rect_of = |id: &PartId| scene.parts.iter().find(|part| part.id == *id).map(|part| part.rect);
        let frame = self.map.as_ref().map_or_else(middle, |map| map.id().clone());
        let (own, whole) = (rect_of(&frame).unwrap_or_default(), rect_of(&middle()).unwrap_or_default());
        let mut wires = self.map.as_ref().map_or_default(|map| map.wires.clone());
        if wires.is_empty() && own.y <= whole.y {
            wires.push(labelled(&Components::id(), &frame, text!("runs", "运行")));
        }
        if has_only_add_ons || !is_relied_on {
            return (scene, wires);
        }
        if rect_of(&self.namespaces.id()).is_some() {
            wires.push(labelled(&self.namespaces.id(), &services.title.id, text!("rely on", "依赖")));
        } else if own.bottom() >= whole.bottom() && !has_basic_service(&scene, own) {
            wires.push(labelled(&frame, &services.title.id, text!("relies on", "依赖")));
        }
        (scene, wires)
    }

    /// Workloads are cards if all of them fit, and otherwise rows. A large room shows more before it shows anything larger.
    fn fitted(&self, room: Size) -> (Scene, Vec<Wire>) {
        let may_enlarge = room.h.is_finite() && !self.namespaces.is_crowded();
        let zooms = [MAX_ZOOM, 1.15].into_iter().filter(|zoom| may_enlarge && room.w / zoom >= MIN_ENLARGED_WIDTH);
        let enlarged: Vec<Size> = zooms.map(|zoom| Size { w: room.w / zoom, h: room.h / zoom }).collect();
        let has_few_add_ons = self.areas.iter().map(|area| area.cards.len()).sum::<usize>() <= MAX_IN_ONE_BAND;
        let arrangements: &[bool] = if has_few_add_ons && !self.namespaces.is_empty() { &[false, true] } else { &[true] };
        let is_whole = |(scene, _): &(Scene, Vec<Wire>)| !scene.parts.iter().any(|part| is_fold(&part.id));
        // The cards of the workloads must not displace nodes that could all be shown.
        let has_nodes = |(scene, _): &(Scene, Vec<Wire>)| {
            self.nodes.cards.len() > MAX_LISTED_NODES || scene.parts.iter().all(|part| part.id != self.nodes.fold)
        };
        for scale in Scale::OF_CARDS.into_iter().filter(|_| self.namespaces.has_cards()) {
            for room in enlarged.iter().chain([&room]) {
                let mut drawn = arrangements.iter().filter_map(|has_sides| self.arranged(*room, scale, *has_sides));
                if let Some(found) = drawn.find(|found| is_whole(found) && has_nodes(found)) {
                    return found;
                }
            }
        }
        let dense = |room: Size| self.arranged(room, Scale::DENSE, true);
        enlarged.into_iter().filter_map(dense).find(is_whole).or_else(|| dense(room)).unwrap_or_default()
    }

    /// `None` if the cards do not fit. Rows always do.
    fn arranged(&self, room: Size, scale: Scale, has_sides: bool) -> Option<(Scene, Vec<Wire>)> {
        let width = (room.w - 2.0 * MARGIN).floor();
        let height = if self.close.0.is_some() { f32::INFINITY } else { (room.h - 2.0 * MARGIN).floor() };
        let has_sides = has_sides && width >= MIN_WIDTH_WITH_COLUMNS;
        let placed = |place: Place| -> Vec<&Area> {
            self.areas.iter().filter(|area| place == if has_sides { area.place } else { Place::Below }).collect()
        };
        let [mut left, mut right] = [Place::Left, Place::Right].map(|place| Column { areas: placed(place), scale });
        let (mut central, mut below) = (Vec::new(), placed(Place::Below));
        if self.namespaces.is_empty() {
            central.extend(left.areas.drain(..).chain(right.areas.drain(..)));
            if central.is_empty() {
                central = std::mem::take(&mut below);
            }
        }
        let below = self.services(&below);
        let (x, w) = (left.width(), width - left.width() - right.width());
        let has_cards = scale != Scale::DENSE && !self.namespaces.is_empty();
        let (cards, ends) = if has_cards {
            self.namespaces.as_cards(scale, w)
        } else {
            let rows = if height.is_finite() { CENTRAL_ROWS } else { central.iter().map(|area| area.cards.len()).sum() };
            (areas::instead_of_namespaces(&central).draw(rows, width, scale), vec![middle()])
        };
        let head_height = if self.components.is_empty() { -scale.arrow } else { Components::height(w, scale) };
        let top = head_height + scale.arrow;
        let needed = top + if has_cards { cards.bottom() } else { self.namespaces.wanted_height(w).max(cards.bottom()) };
        let wanted = needed.max(left.wanted_height()).max(right.wanted_height());
        let bottom = self.bottom(&below, Size { w: width, h: height - scale.arrow }, wanted, scale);
        let spare = height - scale.arrow - bottom.bottom() - wanted;
        if scale != Scale::DENSE && spare < 0.0 {
            return None;
        }
        let limit = height - scale.arrow - bottom.bottom();

        let (mut upper, mut wires) = (Canvas::default(), Vec::new());
        self.components.draw(&mut upper, &mut wires, x, w, scale);
        left.draw(&mut upper, &mut wires, 0.0, head_height, limit);
        right.draw(&mut upper, &mut wires, width - scale.column, head_height, limit);
        if cards.bottom() > 0.0 {
            upper.absorb(cards, Point { x, y: top });
        } else {
            self.namespaces.draw(&mut upper, Rect { x, y: top, w, h: limit - top });
        }
        for end in &ends {
            wires.push(labelled(&Components::id(), end, text!("runs", "运行")));
            if areas::is_relied_on(&below) {
                let label = if *end == middle() { text!("rely on", "依赖") } else { text!("relies on", "依赖") };
                wires.push(labelled(end, &below.title.id, label));
            }
        }

        let mut content = self.close.draw(0, width);
        append(&mut content, upper, GAP);
        append(&mut content, bottom, scale.arrow);
        let used = content.bottom() + 2.0 * MARGIN;
        let size = Size { w: room.w, h: if room.h.is_finite() { room.h.max(used) } else { used } };
        let mut canvas = Canvas::default();
        canvas.absorb(content, Point { x: MARGIN, y: MARGIN });
        let mut scene = Scene { size, ..canvas.finish() };
        make_ids_unique(&mut scene);
        Some((scene, wires))
    }

    /// The add-ons, the nodes and the note, in as much detail as leaves the `wanted` height above them.
    fn bottom(&self, add_ons: &Shelf, room: Size, wanted: f32, scale: Scale) -> Canvas {
        let draw = |add_on_rows: usize, node_rows: usize| {
            let mut canvas = add_ons.draw(add_on_rows, room.w, scale);
            append(&mut canvas, self.nodes.draw(node_rows, room.w, scale), scale.down);
            append(&mut canvas, self.note.draw(0, room.w), scale.down);
            canvas
        };
        for (add_on_rows, node_rows, enough) in BOTTOMS {
            let canvas = draw(add_on_rows, node_rows);
            if room.h - canvas.bottom() >= if scale == Scale::DENSE { wanted.min(enough) } else { wanted } {
                return canvas;
            }
        }
        draw(1, 0)
    }
}

fn append(canvas: &mut Canvas, below: Canvas, gap: f32) {
    let bottom = canvas.bottom();
    canvas.absorb(below, Point { x: 0.0, y: if bottom > 0.0 { bottom + gap } else { 0.0 } });
}

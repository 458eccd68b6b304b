//! The cluster level. Each role has its place: the control plane above, traffic at the left, the namespaces in the middle, monitoring
//! at the right, and network, storage and nodes below. A narrow room has no side columns, so all add-ons are below.

pub(super) mod areas;
pub(super) mod block;
mod column;
mod head;
mod namespaces;
mod nodes;
pub(super) mod shelf;
mod tile;

use self::areas::{Area, Place};
use self::column::Column;
use self::head::Head;
use self::namespaces::Namespaces;
use self::shelf::Shelf;
use crate::base::i18n::Text;
use crate::layout::canvas::Canvas;
use crate::layout::diagram::chips::{GAP, group, words};
use crate::layout::diagram::control::ControlPlane;
use crate::layout::diagram::fit::{Band, MARGIN, MAX_ZOOM};
use crate::layout::diagram::focus::Focus;
use crate::layout::diagram::machines::OnNodes;
use crate::layout::diagram::map::inventory::Inventory;
use crate::layout::diagram::wires::{Wire, connect};
use crate::layout::diagram::{Line, Survey, incident_lines, make_ids_unique};
use crate::layout::geometry::{Point, Rect, Size};
use crate::layout::health::Ranked;
use crate::layout::scene::{Caption, Health, Scene};
use crate::model::part::PartId;
use crate::text;

/// The length of an arrow between two areas.
const ARROW: f32 = 24.0;
/// The rows of add-ons in the place of the namespaces.
const CENTRAL_ROWS: usize = 4;
const COLUMN_WIDTH: f32 = 188.0;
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

/// The contents of the cluster level, for any room.
pub(super) struct Overview {
    head: Head,
    areas: Vec<Area>,
    namespaces: Namespaces,
    nodes: Shelf,
    /// The number of nodes, if only their agents show it.
    estimate: Option<Caption>,
    close: Line,
    note: Line,
}

impl Overview {
    pub fn new(report: &Ranked<'_>, survey: &Survey, inventory: &Inventory, focus: &Focus<'_>) -> Self {
        let control = ControlPlane::new(report, focus, &mut OnNodes::new(report, survey, &[]));
        let products = areas::products(inventory);
        let workloads = areas::by_product(inventory, &products);
        let nodes = nodes::shelf(report, survey, focus);
        Self {
            head: Head::new(report, control.strip(), &workloads),
            areas: areas::gather(&workloads),
            namespaces: Namespaces::new(tile::gather(&report.cluster, inventory, &products, focus)),
            estimate: nodes::estimate(inventory, &products).filter(|_| nodes.blocks.is_empty()),
            nodes,
            close: Line::close(focus.request),
            note: if focus.request.height > 0 { Line::note(report, focus) } else { Line(None) },
        }
    }

    /// A large room shows more before it shows anything larger.
    pub fn draw(&self, report: &Ranked<'_>, focus: &Focus<'_>, room: Size) -> Scene {
        let may_enlarge = room.h.is_finite() && !self.namespaces.is_crowded();
        let zooms = [MAX_ZOOM, 1.15].into_iter().filter(|zoom| may_enlarge && room.w / zoom >= MIN_ENLARGED_WIDTH);
        let mut enlarged = zooms.map(|zoom| self.fitted(Size { w: room.w / zoom, h: room.h / zoom }));
        let has_fold = |scene: &Scene| scene.parts.iter().any(|part| is_fold(&part.id));
        let (mut scene, mut wires) = enlarged.find(|(scene, _)| !has_fold(scene)).unwrap_or_else(|| self.fitted(room));
        incident_lines::add(report, focus, &mut scene, &mut wires);
        connect(&mut scene, wires);
        scene
    }

    fn fitted(&self, room: Size) -> (Scene, Vec<Wire>) {
        let width = (room.w - 2.0 * MARGIN).floor();
        let height = if self.close.0.is_some() { f32::INFINITY } else { (room.h - 2.0 * MARGIN).floor() };
        let placed = |place: Place| -> Vec<&Area> {
            let place_of = |area: &Area| if width < MIN_WIDTH_WITH_COLUMNS { Place::Below } else { area.place };
            self.areas.iter().filter(|area| place_of(area) == place).collect()
        };
        let (mut left, mut right) = (Column(placed(Place::Left)), Column(placed(Place::Right)));
        let central: Vec<&Area> = if self.namespaces.is_empty() { left.0.drain(..).chain(right.0.drain(..)).collect() } else { Vec::new() };
        let add_ons = areas::instead_of_namespaces(&central)
            .draw(if height.is_finite() { CENTRAL_ROWS } else { central.iter().map(|area| area.blocks.len()).sum() }, width);
        let below = areas::shelf(&placed(Place::Below), self.estimate.clone());
        let (x, w) = (left.width(), width - left.width() - right.width());
        let top = if self.head.is_empty() { 0.0 } else { Head::height(w) + ARROW };
        let wanted = (top + self.namespaces.wanted_height(w).max(add_ons.bottom())).max(left.wanted_height()).max(right.wanted_height());
        let bottom = self.bottom(&below, Size { w: width, h: height - ARROW }, wanted);
        let limit = height - ARROW - bottom.bottom();

        let (mut upper, mut wires) = (Canvas::default(), Vec::new());
        self.head.draw(&mut upper, &mut wires, x, w);
        left.draw(&mut upper, &mut wires, 0.0, Head::height(w), limit);
        right.draw(&mut upper, &mut wires, width - COLUMN_WIDTH, Head::height(w), limit);
        if central.is_empty() {
            self.namespaces.draw(&mut upper, Rect { x, y: top, w, h: limit - top });
        } else {
            upper.absorb(add_ons, Point { x, y: top });
        }
        let labelled = |from: &PartId, to: &PartId, label: Text| Wire { label: Some(words(label.phrase())), ..known(from, to, label) };
        wires.push(labelled(&Head::id(), &middle(), text!("runs", "运行")));
        wires.push(labelled(&middle(), &below.title.id, text!("rely on", "依赖")));

        let mut content = self.close.draw(0, width);
        append(&mut content, upper, GAP);
        append(&mut content, bottom, ARROW);
        let used = content.bottom() + 2.0 * MARGIN;
        let size = Size { w: room.w, h: if room.h.is_finite() { room.h.max(used) } else { used } };
        let mut canvas = Canvas::default();
        canvas.absorb(content, Point { x: MARGIN, y: MARGIN + ((size.h - used) / 3.0).floor() });
        let mut scene = Scene { size, ..canvas.finish() };
        make_ids_unique(&mut scene);
        (scene, wires)
    }

    /// The add-ons, the nodes and the note, in as much detail as leaves the `wanted` height above them.
    fn bottom(&self, add_ons: &Shelf, room: Size, wanted: f32) -> Canvas {
        let draw = |add_on_rows: usize, node_rows: usize| {
            let mut canvas = add_ons.draw(add_on_rows, room.w);
            append(&mut canvas, self.nodes.draw(node_rows, room.w), GAP);
            append(&mut canvas, self.note.draw(0, room.w), GAP);
            canvas
        };
        for (add_on_rows, node_rows, enough) in BOTTOMS {
            let canvas = draw(add_on_rows, node_rows);
            if room.h - canvas.bottom() >= wanted.min(enough) {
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

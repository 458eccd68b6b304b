//! Turns the wanted connections into lines, and finds room for their labels.

use porthole_base::order::SharedSort;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;

use crate::diagram::chips::{SMALL, group, heading_rect, remark_rect};
use crate::diagram::router::Router;
use crate::geometry::{Point, Rect};
use crate::measure::{HEAVY, caption_ems};
use crate::scene::{Caption, Content, Edge, Health, Part, Scene};

/// Maximum number of routed lines in one diagram.
const MAX_WIRES: usize = 120;
const LABEL_HEIGHT: f32 = 16.0;
/// Room for the cross on a broken line.
const CROSS: f32 = 11.0;
/// Where a label can be along a stretch, the best first.
const SHARES: [f32; 5] = [0.5, 0.25, 0.75, 0.1, 0.9];

/// A connection before it has a route.
#[derive(Clone, Debug)]
pub(super) struct Wire {
    pub from: PartId,
    pub to: PartId,
    pub health: Health,
    pub label: Option<Caption>,
    pub purpose: Option<Caption>,
    pub route: Route,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Route {
    /// The shortest route around the other parts.
    Free,
    /// From the endpoint down past the heading of a node.
    FanOut,
    /// Above the card between its ends.
    Over,
}

impl Wire {
    pub(crate) fn new(from: &PartId, to: &PartId, health: Health) -> Self {
        Self { from: from.clone(), to: to.clone(), health, label: None, purpose: None, route: Route::Free }
    }

    /// Whether it runs between these two parts, in either direction.
    pub(crate) fn joins(&self, one: &PartId, other: &PartId) -> bool {
        self.from == *one && self.to == *other || self.from == *other && self.to == *one
    }
}

/// The part that stands for an object: its own, else a chip outside the nodes, else the smallest.
pub(super) fn part_of<'a>(scene: &'a Scene, object: &ObjectRef) -> Option<&'a Part> {
    let holders = scene.parts.iter().filter(|it| it.objects.contains(object));
    holders.min_by_key(|it| (!it.is(object), matches!(it.id, PartId::Group { .. } | PartId::Section { .. }), it.objects.len()))
}

/// Adds a line for each wire whose ends were drawn.
pub(super) fn connect(scene: &mut Scene, mut wires: Vec<Wire>) {
    let obstacle = |it: &Part| if it.is_area() { heading_rect(it) } else { it.rect };
    let mut taken: Vec<Rect> = scene.parts.iter().map(obstacle).collect();
    taken.extend(scene.parts.iter().filter(|it| it.is_band()).filter_map(cells_rect));
    taken.extend(scene.parts.iter().filter(|it| it.is_band() && it.parent.is_none()).filter_map(|it| remark_rect(scene, it)));
    let limit = scene.edges.len() + MAX_WIRES;
    let mut router = Router::new(taken.clone(), scene.size);
    scene.parts.iter().filter(|it| it.is_area()).for_each(|it| router.avoid_border(it.rect));
    let rect_of = |id: &PartId| scene.parts.iter().find(|it| it.id == *id).map(|it| it.rect);
    // Straight lines come first, so that the others go around them.
    wires.sort_by_cached_key(|it| {
        let is_straight = rect_of(&it.from).zip(rect_of(&it.to)).is_some_and(|(from, to)| router.straight(from, to).is_some());
        (!is_straight, it.health != Health::Broken)
    });
    for wire in wires {
        let rect = |id: &PartId| scene.parts.iter().find(|it| it.id == *id).map(|it| it.rect);
        let is_new = scene.edges.iter().all(|it| it.from != wire.from || it.to != wire.to);
        let Some((from, to)) = rect(&wire.from).zip(rect(&wire.to)).filter(|_| is_new && wire.from != wire.to) else { continue };
        let points = match wire.route {
            Route::Free => router.route(from, to),
            Route::FanOut => Some(fan_out(from, to)),
            Route::Over => Some(over(from, to)),
        };
        let Some(points) = points.filter(|_| scene.edges.len() < limit) else { continue };
        let Wire { from, to, health, label, purpose, .. } = wire;
        scene.edges.push(Edge { from, to, points, health, label, purpose });
    }
    let whole = Rect { x: 0.0, y: 0.0, w: scene.size.w, h: scene.size.h };
    let lines: Vec<Rect> = scene.edges.iter().flat_map(covered_by).collect();
    for (at, edge) in scene.edges.iter().enumerate() {
        let Some(label) = &edge.label else { continue };
        let width = (caption_ems(label) * SMALL * HEAVY + 6.0).ceil();
        let is_free = |it: &Rect| whole.contains(*it) && taken.iter().all(|other| !other.overlaps(*it));
        let beside: Vec<Rect> = places_beside(&edge.points, width).into_iter().filter(is_free).collect();
        let clear = beside.iter().copied().find(|it| lines.iter().all(|line| !line.overlaps(*it)));
        // Without such a place, a label is easier to attribute on its own line than across another.
        let on_line = || places_on(&edge.points, width).into_iter().find(is_free);
        let Some(rect) = clear.or_else(on_line).or(beside.first().copied()) else { continue };
        // A path across another arrow of the same route would read as that arrow's.
        let mut siblings = scene.edges.iter().filter(|other| other.from == edge.from && other.to != edge.to).flat_map(covered_by);
        if matches!(label, Caption::Verbatim(_)) && edge.is_reference() && siblings.any(|line| line.overlaps(rect)) {
            continue;
        }
        taken.push(rect);
        scene.parts.push(Part { rect, health: edge.health, ..Part::new(group("label", &at.to_string()), Content::Label(label.clone())) });
    }
}

fn cells_rect(part: &Part) -> Option<Rect> {
    let cells = part.cells.as_ref()?;
    let columns = cells.of.len().min(cells.columns as usize);
    Some(Rect { x: cells.at.x, y: cells.at.y, w: columns as f32 * cells.pitch, h: cells.height() })
}

/// Down from the endpoint, across above the nodes, and down past the right end of the node's heading.
fn fan_out(endpoint: Rect, api_server: Rect) -> Vec<Point> {
    let x = api_server.right() - 8.0;
    let (top, bus, exit) = (endpoint.bottom(), endpoint.bottom() + 11.0, endpoint.x + 24.0);
    let corners = match x {
        _ if x < endpoint.x + 8.0 => vec![(exit, top), (exit, bus), (x, bus)],
        _ if x <= endpoint.right() - 8.0 => vec![(x, top)],
        _ if x < endpoint.right() + 20.0 => vec![(endpoint.right() - 24.0, top), (endpoint.right() - 24.0, bus), (x, bus)],
        _ => vec![(endpoint.right(), endpoint.center().y), (x, endpoint.center().y)],
    };
    corners.into_iter().chain([(x, api_server.y)]).map(|(x, y)| Point { x, y }).collect()
}

/// Up from the right end of a card, where no heading is, and down into the middle of another in its row.
fn over(from: Rect, to: Rect) -> Vec<Point> {
    let (start, end, top) = (from.right() - 24.0, to.center().x, from.y - 16.0);
    [(start, from.y), (start, top), (end, top), (end, to.y)].map(|(x, y)| Point { x, y }).into()
}

/// The straight stretches of a line, the longest first.
fn stretches(points: &[Point]) -> Vec<(Point, Point)> {
    let mut all: Vec<(Point, Point)> = points.iter().copied().zip(points.iter().copied().skip(1)).collect();
    let length = |(a, b): &(Point, Point)| (a.x - b.x).abs() + (a.y - b.y).abs();
    all.order_by(|a, b| length(b).total_cmp(&length(a)));
    all
}

/// The areas of a line and of its cross, which a label should leave visible.
pub(super) fn covered_by(edge: &Edge) -> Vec<Rect> {
    let around = |a: Point, b: Point, by: f32| Rect {
        x: a.x.min(b.x) - by,
        y: a.y.min(b.y) - by,
        w: (a.x - b.x).abs() + 2.0 * by,
        h: (a.y - b.y).abs() + 2.0 * by,
    };
    let all = stretches(&edge.points);
    let cross = all.first().filter(|_| edge.health == Health::Broken).map(|(a, b)| along(*a, *b, 0.5));
    all.iter().map(|(a, b)| around(*a, *b, 1.0)).chain(cross.map(|it| around(it, it, 6.0))).collect()
}

fn along(from: Point, to: Point, share: f32) -> Point {
    Point { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share }
}

/// Places beside a line for a label of this width, the best first.
fn places_beside(points: &[Point], w: f32) -> Vec<Rect> {
    let h = LABEL_HEIGHT;
    let mut places = Vec::new();
    for (from, to) in stretches(points) {
        for Point { x, y } in SHARES.map(|share| along(from, to, share)) {
            if (from.x - to.x).abs() < 0.5 {
                // The numbers of steps are at the left.
                places.extend([x + CROSS, x - CROSS - w].map(|left| Rect { x: left, y: y - h / 2.0, w, h }));
            } else {
                places.extend([y - h - 8.0, y + 8.0, y - h - 3.0, y + 3.0].map(|top| Rect { x: x - w / 2.0, y: top, w, h }));
            }
        }
    }
    places
}

/// Places on the horizontal stretches of a line, for a gap that is too narrow for a label beside it.
fn places_on(points: &[Point], w: f32) -> Vec<Rect> {
    let mut places = Vec::new();
    for (from, to) in stretches(points) {
        let starts = SHARES.map(|share| along(from, to, share));
        let all = starts.map(|it| Rect { x: it.x + CROSS, y: it.y - LABEL_HEIGHT / 2.0, w, h: LABEL_HEIGHT });
        places.extend(all.into_iter().filter(|it| it.right() < from.x.max(to.x) - CROSS));
    }
    places
}

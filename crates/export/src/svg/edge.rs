//! Paints edges: rounded corners or curves, an arrowhead, and a cross on a broken edge.

use porthole_base::i18n::Lang;
use porthole_layout::geometry::{Point, Rect};
use porthole_layout::measure::{DETAIL, caption_ems};
use porthole_layout::scene::{Caption, Edge, Health, Scene};
use porthole_model::part::PartId;

use crate::captions::caption_text;
use crate::svg::parts::{classes, health_class};
use crate::svg::shapes::{n, path, rect, text, text_to};
use crate::svg::tree::{Svg, svg};

const CORNER: f32 = 10.0;
const CURVE_SAMPLES: u8 = 16;

/// Paints an edge. `emphasis` is an extra CSS class for a highlighted or dimmed one.
pub fn edge_in(scene: &Scene, edge: &Edge, emphasis: &'static str, lang: Lang) -> Svg {
    let joins_ring = edge.to == PartId::Quorum;
    let end = edge.points.last().copied().unwrap_or_default();
    svg![
        Svg::group(svg![
            path("dg-edge-line", if is_curved(&edge.points) { curve(&edge.points) } else { route(&edge.points) }),
            (!joins_ring)
                .then(|| path("dg-edge-arrow", arrow(&edge.points, end, if edge.is_reference() { (8.0, 4.0) } else { (9.0, 5.0) }))),
            (edge.health == Health::Broken && !joins_ring).then(|| cross(if scene.is_fitted() {
                longest_middle(&edge.points)
            } else {
                middle(&edge.points)
            })),
            edge.label.as_ref().filter(|_| !scene.is_fitted()).map(|label| labelled(label, &edge.points, end, lang))
        ])
        .with("class", classes(&["dg-edge", if edge.is_reference() { "dg-reference" } else { "" }, health_class(edge.health), emphasis]))
    ]
}

fn is_curved(points: &[Point]) -> bool {
    points.windows(2).any(|pair| matches!(pair, [a, b] if a.x != b.x && a.y != b.y))
}

/// The four points of a Bézier curve for each stretch: an S that begins and ends in the direction of the first stretch.
fn bends(points: &[Point]) -> impl Iterator<Item = [Point; 4]> {
    let is_flat = matches!(points, [first, second, ..] if first.y == second.y);
    points.iter().zip(points.iter().skip(1)).map(move |(&from, &to)| {
        let (x, y) = (f32::midpoint(from.x, to.x), f32::midpoint(from.y, to.y));
        if is_flat { [from, Point { x, ..from }, Point { x, ..to }, to] } else { [from, Point { y, ..from }, Point { y, ..to }, to] }
    })
}

fn curve(points: &[Point]) -> String {
    let Some(first) = points.first() else { return String::new() };
    let step = |[_, rest @ ..]: [Point; 4]| format!("C{}", rest.map(|point| format!("{} {}", n(point.x), n(point.y))).join(" "));
    format!("M{} {}", n(first.x), n(first.y)) + &bends(points).map(step).collect::<String>()
}

/// Points along the line as it is painted, so close together that straight lines between them follow it.
pub(crate) fn painted_points(points: &[Point]) -> Vec<Point> {
    if !is_curved(points) {
        return points.to_vec();
    }
    let mut painted = Vec::new();
    for [from, first, second, to] in bends(points) {
        for sample in 0..=CURVE_SAMPLES {
            let done = f32::from(sample) / f32::from(CURVE_SAMPLES);
            let left = 1.0 - done;
            let mix = |of: fn(Point) -> f32| {
                left.powi(3) * of(from) + 3.0 * left * done * (left * of(first) + done * of(second)) + done.powi(3) * of(to)
            };
            painted.push(Point { x: mix(|point| point.x), y: mix(|point| point.y) });
        }
    }
    painted
}

/// A path through the points, with rounded corners.
fn route(points: &[Point]) -> String {
    let step = |(i, at): (usize, &Point)| {
        let before = i.checked_sub(1).and_then(|j| points.get(j));
        match (before, points.get(i + 1)) {
            (None, _) => format!("M{} {}", n(at.x), n(at.y)),
            (Some(_), None) => format!("L{} {}", n(at.x), n(at.y)),
            (Some(a), Some(b)) => {
                let (from, to) = (toward(*at, *a), toward(*at, *b));
                format!("L{} {}Q{} {} {} {}", n(from.x), n(from.y), n(at.x), n(at.y), n(to.x), n(to.y))
            }
        }
    };
    points.iter().enumerate().map(step).collect()
}

/// The point where a rounded corner starts: `CORNER` from `at`, but at most halfway to `other`.
fn toward(at: Point, other: Point) -> Point {
    let length = ((other.x - at.x).abs() + (other.y - at.y).abs()).max(0.01);
    let part = CORNER.min(length / 2.0) / length;
    Point { x: at.x + (other.x - at.x) * part, y: at.y + (other.y - at.y) * part }
}

/// An arrowhead of this length and half width.
fn arrow(points: &[Point], end: Point, (length, wing): (f32, f32)) -> String {
    let from = points.iter().rev().nth(1).copied().unwrap_or_default();
    let (dx, dy) = ((end.x - from.x).signum(), (end.y - from.y).signum());
    if (end.x - from.x).abs() > (end.y - from.y).abs() {
        format!("M{} {}l{} {}v{}z", n(end.x), n(end.y), n(-length * dx), n(-wing), n(2.0 * wing))
    } else {
        format!("M{} {}l{} {}h{}z", n(end.x), n(end.y), n(-wing), n(-length * dy), n(2.0 * wing))
    }
}

/// The midpoint of the longest vertical segment, or of the first segment if none is vertical.
fn middle(points: &[Point]) -> Point {
    let upright = |pair: &&[Point]| matches!(pair, [a, b] if (a.x - b.x).abs() < 0.1);
    let length = |pair: &&[Point]| if let [a, b] = pair { (b.y - a.y).abs() } else { 0.0 };
    let stretch = points.windows(2).filter(upright).max_by(|a, b| length(a).total_cmp(&length(b))).or_else(|| points.windows(2).next());
    match stretch {
        Some([a, b]) => Point { x: f32::midpoint(a.x, b.x), y: f32::midpoint(a.y, b.y) },
        _ => Point::default(),
    }
}

/// The midpoint of the longest segment.
fn longest_middle(points: &[Point]) -> Point {
    let length = |(a, b): &(&Point, &Point)| (a.x - b.x).abs() + (a.y - b.y).abs();
    let longest = points.iter().zip(points.iter().skip(1)).max_by(|a, b| length(a).total_cmp(&length(b)));
    longest.map_or_default(|(a, b)| Point { x: f32::midpoint(a.x, b.x), y: f32::midpoint(a.y, b.y) })
}

fn cross(at: Point) -> Svg {
    svg![
        path("dg-cross-ground", format!("M{} {}m-6 0a6 6 0 1 0 12 0a6 6 0 1 0 -12 0z", n(at.x), n(at.y))),
        path("dg-cross", format!("M{} {}l8 8m0-8l-8 8", n(at.x - 4.0), n(at.y - 4.0)))
    ]
}

/// The label in a scene that is not fitted. A fitted one has a part for each label.
fn labelled(label: &Caption, points: &[Point], end: Point, lang: Lang) -> Svg {
    match points {
        // An edge that ends horizontally has its label above the end.
        [from, .., before, _] if (from.y - before.y).abs() > 0.1 && (before.y - end.y).abs() < 0.1 => ending(label, end, lang),
        [from, _] if (from.y - end.y).abs() < 0.1 => ending(label, end, lang),
        points => worded(label, middle(points), lang),
    }
}

fn ending(label: &Caption, end: Point, lang: Lang) -> Svg {
    text_to("dg-edge-word dg-mono", end.x - 13.0, end.y - 6.0, caption_text(label, lang))
}

fn worded(label: &Caption, at: Point, lang: Lang) -> Svg {
    let words = caption_text(label, lang);
    let class = if matches!(label, Caption::Verbatim(_)) { "dg-edge-word dg-mono" } else { "dg-edge-word" };
    let w = caption_ems(label) * DETAIL;
    svg![
        rect("dg-edge-ground", Rect { x: at.x + 10.0, y: at.y - 9.0, w: w + 8.0, h: 18.0 }, 5.0),
        text(class, at.x + 14.0, at.y + 4.0, words)
    ]
}

//! Overlays on the diagram: the tooltip, step numbers, pinned names, and pointers to off-screen faults.

use porthole_base::i18n::Lang;
use porthole_base::phrase;
use porthole_base::visible::reveal_for_page;
use porthole_explain::purpose::purpose;
use porthole_export::captions::title_text;
use porthole_export::edge_purposes::line;
use porthole_export::picture::chain::{RADIUS, arrows, number, numbers};
use porthole_export::picture::locate::Located;
use porthole_export::svg::decimal::tenths;
use porthole_export::svg::labels::{health, label};
use porthole_export::svg::shapes::{circle, n, path, text_at};
use porthole_layout::geometry::{Point, Rect};
use porthole_layout::scene::{Content, Part, Scene};
use porthole_layout::steps::Step;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;
use yew::prelude::*;

use crate::ui::diagram::beyond::{Beyond, beyond, is_fault};
use crate::ui::diagram::camera::Camera;
use crate::ui::diagram::nodes::nodes;
use crate::ui::diagram::steer::Direction;

/// The offset at which most of a lane's name has scrolled out of view.
const NAME_END: f32 = 110.0;

/// Maximum number of broken nodes that get a label when the scene is zoomed out.
const MAX_NAMED_NODES: usize = 6;
/// Below this scale, the name in a tile is unreadable.
const MIN_READABLE_SCALE: f32 = 0.8;
/// Space reserved for a label at the right edge of the viewport, in pixels.
const NAME_WIDTH: f32 = 130.0;
/// The height of a tooltip with four lines, and its distance from the part.
const TOOLTIP_HEIGHT: f32 = 92.0;

/// What is under the pointer.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum PointerTarget {
    /// A part, or a square in it.
    Part(Located),
    /// An edge, by index.
    Line(usize),
}

/// The tooltip: the name and purpose of a part, or the purpose of an edge.
pub(crate) fn tooltip(scene: &Scene, under: PointerTarget, place: Point, lang: Lang) -> Html {
    let words = match under {
        PointerTarget::Line(at) => scene.edges.get(at).and_then(|it| line(scene, it, lang)),
        PointerTarget::Part(at) => scene.parts.get(at.part).map(|part| {
            let of = at.cell.and_then(|cell| part.cells.as_ref()?.of.get(cell));
            of.map_or_else(
                || label(scene, part, lang),
                |(object, rank)| {
                    let name = reveal_for_page(&ObjectRef::path(object.namespace.as_deref(), &object.name));
                    format!("{name}, {}", health(*rank).get(lang))
                },
            )
        }),
    };
    let part = if let PointerTarget::Part(Located { part, cell: None }) = under { scene.parts.get(part) } else { None };
    let purpose = part.and_then(|it| purpose(&it.id, it.component())).map(|it| it.sentence);
    html! {
        <div class="dg-tip" aria-hidden="true" style={format!("--x:{}px;top:{}px", tenths(place.x + 14.0), tenths(place.y + 14.0))}>
            { words }
            if let Some(it) = purpose { <span class="dg-tip-purpose">{ it.get(lang).replace('`', "") }</span> }
        </div>
    }
}

/// Where the tooltip of a part goes: below it, or above it near the lower edge of the window.
pub(super) fn tooltip_place(rect: Rect, camera: Camera) -> Point {
    let (top, bottom) = ((rect.y - camera.corner.y) * camera.scale, (rect.bottom() - camera.corner.y) * camera.scale);
    let y = if bottom + TOOLTIP_HEIGHT > camera.window.h { top - TOOLTIP_HEIGHT } else { bottom - 8.0 };
    Point { x: (rect.x - camera.corner.x) * camera.scale - 14.0, y }
}

/// Pins the names of timeline lanes to the left edge once they have scrolled out of view.
pub(crate) fn lane_names(scene: &Scene, camera: Camera, lang: Lang) -> Html {
    let hidden = |it: &&Part| matches!(it.content, Content::Lane { .. }) && it.rect.x + NAME_END < camera.corner.x && camera.sees(it.rect);
    let name = |it: &Part| {
        let top = (it.rect.y - camera.corner.y) * camera.scale;
        html! { <span class="dg-stuck" style={format!("top:{}px", tenths(top))}>{ title_text(it, lang) }</span> }
    };
    html! { <div aria-hidden="true">{ for scene.parts.iter().filter(hidden).map(name) }</div> }
}

/// The numbered steps of an incident, with arrows from causes to effects. Screen readers get the same from the incident column.
pub(crate) fn chain(scene: &Scene, steps: &[Step], places: &[(usize, Located)], camera: Camera) -> Html {
    if places.is_empty() {
        return Html::default();
    }
    let at = numbers(scene, places, camera.corner, camera.scale);
    // The architecture already has edges.
    let arrows = if scene.is_fitted() { Vec::new() } else { arrows(steps, places) };
    let arrow = |(from, to): (usize, usize)| Some(path("dg-chain-line", curve(*at.get(from)?, *at.get(to)?)?));
    let marker = |((step, _), at): (&(usize, Located), &Point)| {
        html! {
            <>
                { nodes(circle(if *step == 0 { "dg-step is-cause" } else { "dg-step" }, at.x, at.y, RADIUS)) }
                { nodes(text_at("dg-step-number", at.x, at.y + 4.5, number(places, *step).unwrap_or_default().to_string())) }
            </>
        }
    };
    html! { <svg class="dg-chain" aria-hidden="true">{ for arrows.into_iter().filter_map(arrow).map(nodes) }{ for places.iter().zip(&at).map(marker) }</svg> }
}

/// The path of a curved arrow between two numbers; `None` if they are too close.
fn curve(from: Point, to: Point) -> Option<String> {
    let (dx, dy) = (to.x - from.x, to.y - from.y);
    let length = (dx * dx + dy * dy).sqrt();
    if length < RADIUS * 2.6 {
        return None;
    }
    let bend = (length * 0.18).min(60.0);
    let middle = Point { x: from.x + dx / 2.0 - dy / length * bend, y: from.y + dy / 2.0 + dx / length * bend };
    // Both ends stop at the border of their number.
    let off = |at: Point, by: f32| {
        let (x, y) = (middle.x - at.x, middle.y - at.y);
        let far = (x * x + y * y).sqrt().max(0.1);
        (Point { x: at.x + x / far * by, y: at.y + y / far * by }, x / far, y / far)
    };
    let ((start, ..), (end, x, y)) = (off(from, RADIUS), off(to, RADIUS + 2.0));
    let wing = |side: f32| (n(end.x + x * 9.0 - y * 5.0 * side), n(end.y + y * 9.0 + x * 5.0 * side));
    let (left, right) = (wing(1.0), wing(-1.0));
    Some(format!(
        "M{} {}Q{} {} {ex} {ey}M{} {}L{ex} {ey}L{} {}",
        n(start.x),
        n(start.y),
        n(middle.x),
        n(middle.y),
        left.0,
        left.1,
        right.0,
        right.1,
        ex = n(end.x),
        ey = n(end.y)
    ))
}

/// Labels for broken nodes whose tiles are too small to show a name. Clicking one selects the node.
pub(crate) fn fault_names(scene: &Scene, camera: Camera, lang: Lang, on_pick: &Callback<usize>) -> Html {
    if camera.scale >= MIN_READABLE_SCALE || scene.is_fitted() {
        return Html::default();
    }
    let broken = |(_, it): &(usize, &Part)| is_fault(it) && matches!(it.id, PartId::Node(_)) && camera.sees(it.rect);
    let name = |(at, it): (usize, &Part)| {
        let left = ((it.rect.x - camera.corner.x) * camera.scale).min(camera.window.w - NAME_WIDTH);
        let top = (it.rect.bottom() - camera.corner.y) * camera.scale + 2.0;
        let on_pick = on_pick.clone();
        html! {
            <button type="button" class="dg-named" style={format!("left:{}px;top:{}px", tenths(left), tenths(top))}
                onclick={Callback::from(move |_: MouseEvent| on_pick.emit(at))}>{ title_text(it, lang) }</button>
        }
    };
    html! { { for scene.parts.iter().enumerate().filter(broken).take(MAX_NAMED_NODES).map(name) } }
}

/// A button on each side that has off-screen faults, with their count. Clicking it selects the nearest.
pub(crate) fn beyond_marks(scene: &Scene, camera: Camera, lang: Lang, on_pick: &Callback<usize>) -> Html {
    let mark = |it: Beyond| {
        let (class, sign) = match it.side {
            Direction::Left => ("is-left", "◀"),
            Direction::Right => ("is-right", "▶"),
            Direction::Up => ("is-up", "▲"),
            Direction::Down => ("is-down", "▼"),
        };
        let words = phrase!("{n} broken ‹part|parts› in this direction", "该方向还有 {n} 处故障", n = it.count);
        let on_pick = on_pick.clone();
        html! {
            <button type="button" class={classes!("dg-beyond", class)} title={words.get(lang).to_owned()} aria-label={words.get(lang).to_owned()}
                onclick={Callback::from(move |_: MouseEvent| on_pick.emit(it.nearest))}>{ sign }{ " " }{ it.count }</button>
        }
    };
    html! { { for beyond(scene, camera).into_iter().map(mark) } }
}

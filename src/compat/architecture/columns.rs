//! Rows of nodes drawn in detail, with their components aligned. Edges are drawn in `routes`.

use crate::layout::architecture::flow::{self, GAP, HIGH};
use crate::layout::architecture::plan::Column;
use crate::layout::canvas::Canvas;
use crate::layout::card::Card;
use crate::layout::geometry::Rect;
use crate::layout::measure::{NODE_NAME, caption_ems, details_width};
use crate::layout::scene::{Caption, Shape};
use crate::model::component::Role;
use crate::model::part::Section;

/// Space between columns, wide enough for the edges that run there.
pub const BETWEEN: f32 = 36.0;
/// Space inside a node's border.
pub const PAD: f32 = 14.0;
/// Distance from an API server to its etcd.
const DROP: f32 = 46.0;
const HEADING: f32 = 58.0;
const TITLE_H: f32 = 24.0;
const ABOVE_SECTION: f32 = 14.0;
/// Room below etcd for the quorum gauge and the lines to it.
const GAUGE_ROOM: f32 = 24.0 + GAUGE_H + 18.0;
/// Height of the quorum gauge.
pub const GAUGE_H: f32 = 58.0;

/// Indices of the parts that edges connect, for one column.
#[derive(Default)]
pub struct Drawn {
    pub group: usize,
    pub api_server: Option<usize>,
    pub etcd: Option<usize>,
}

/// One row of columns.
#[derive(Default)]
pub struct Row {
    pub columns: Vec<Drawn>,
    pub bottom: f32,
    /// The position for a gauge below etcd, if room was requested.
    pub gauge_y: f32,
}

/// Width needed by the widest of these columns.
pub fn width<'a>(columns: impl Iterator<Item = &'a Column>) -> f32 {
    columns.map(needed).fold(300.0, f32::max).min(430.0).ceil()
}

fn needed(column: &Column) -> f32 {
    let heading = |it: &Caption| caption_ems(it);
    let mut captions = column.node.captions.iter();
    let name = captions.next().map_or(0.0, heading) * NODE_NAME;
    let first = 40.0 + name + column.node.captions.get(1).map_or(0.0, |it| caption_ems(it) * 13.0);
    let second = 26.0 + details_width(column.node.captions.get(2..).unwrap_or_default());
    let cards = column.control_plane.iter().map(|(_, it)| it).chain(&column.every_node).chain(&column.workloads);
    let widest = cards.map(flow::two_line_width).fold(0.0, f32::max);
    let others = column.control_plane.iter().filter(|(role, _)| !is_stacked(*role)).map(|(_, it)| flow::one_line_width(it));
    2.0 * PAD + first.max(second).max(widest).max(others.filter(|it| *it < 330.0).fold(0.0, f32::max))
}

fn is_stacked(role: Role) -> bool {
    matches!(role, Role::ApiServer | Role::Etcd)
}

/// Draws columns side by side from `x`, `y`. Each is `span` times `w` wide, with its sections side by side, to use the width left by
/// fewer nodes.
pub fn draw(canvas: &mut Canvas, columns: &[Column], (x, y, w): (f32, f32, f32), span: usize, gauge: bool) -> Row {
    let inner = w - 2.0 * PAD;
    let pitch = w + BETWEEN;
    let whole = pitch * span as f32 - BETWEEN;
    let mut row = Row::default();
    for (i, column) in columns.iter().enumerate() {
        let rect = Rect { x: x + i as f32 * (whole + BETWEEN), y, w: whole, h: HEADING };
        let group = canvas.add(None, rect, Shape::Group, &column.node);
        row.columns.push(Drawn { group, ..Drawn::default() });
    }
    let decides = columns.iter().any(|it| !it.control_plane.is_empty());
    let first = y + HEADING + if decides { 0.0 } else { ABOVE_SECTION };
    let mut above = decides.then(|| control_plane(canvas, columns, &mut row, y + HEADING, inner, gauge));
    let mut bottom = above.unwrap_or(y + HEADING);
    let mut track = 0;
    for section in [Section::EveryNode, Section::Workloads] {
        if columns.iter().all(|it| flowing_cards(it, section).is_empty()) {
            continue;
        }
        if above.is_some() && track + 1 < span {
            track += 1;
            above = None;
        }
        let top = above.map_or(first, |it| it + ABOVE_SECTION);
        let end = flowing(canvas, columns, &row, section, (PAD + track as f32 * pitch, top, inner));
        above = Some(end);
        bottom = bottom.max(end);
    }
    row.bottom = bottom + PAD;
    for drawn in &row.columns {
        canvas.stretch(drawn.group, row.bottom);
    }
    row
}

/// The largest number of sections in these columns.
pub fn sections(columns: &[Column]) -> usize {
    let of = |it: &Column| [!it.control_plane.is_empty(), !it.every_node.is_empty(), !it.workloads.is_empty()];
    columns.iter().map(|it| of(it).into_iter().filter(|is| *is).count()).max().unwrap_or(1)
}

fn flowing_cards(column: &Column, section: Section) -> &[Card] {
    if section == Section::EveryNode { &column.every_node } else { &column.workloads }
}

/// The API server, etcd below it, then the rest, each aligned across all columns.
fn control_plane(canvas: &mut Canvas, columns: &[Column], row: &mut Row, y: f32, inner: f32, gauge: bool) -> f32 {
    let find = |column: &Column, role: Role| column.control_plane.iter().find(|(it, _)| *it == role).map(|(_, card)| card.clone());
    let any = |role: Role| columns.iter().any(|it| find(it, role).is_some());
    let rest_h = |role: Role| columns.iter().filter_map(|it| find(it, role)).map(|it| flow::height(&it, inner)).fold(0.0, f32::max);
    let api_y = y + TITLE_H;
    let etcd_y = if any(Role::ApiServer) { api_y + HIGH + DROP } else { api_y };
    let after = if any(Role::Etcd) { etcd_y + HIGH } else { etcd_y - DROP };
    row.gauge_y = after + 24.0;
    let mut slots = vec![(Role::ApiServer, api_y, HIGH), (Role::Etcd, etcd_y, HIGH)];
    let mut next = after + if gauge { GAUGE_ROOM } else { GAP };
    for role in [Role::Scheduler, Role::ControllerManager].into_iter().filter(|role| any(*role)) {
        slots.push((role, next, rest_h(role)));
        next += rest_h(role) + GAP;
    }
    let bottom = next - GAP;
    for (column, drawn) in columns.iter().zip(&mut row.columns) {
        let Some(group) = canvas.part(drawn.group).map(|it| it.rect) else { continue };
        if column.control_plane.is_empty() {
            continue;
        }
        let area = Rect { x: group.x + PAD, y, w: inner, h: bottom - y };
        canvas.stretch(drawn.group, bottom);
        let parent = canvas.section(drawn.group, area, &column.name, Section::ControlPlane, None);
        for (role, top, h) in &slots {
            let Some(card) = find(column, *role) else { continue };
            let index = canvas.add(Some(parent), Rect { y: *top, h: *h, ..area }, Shape::Card, &card);
            match role {
                Role::ApiServer => drawn.api_server = Some(index),
                Role::Etcd => drawn.etcd = Some(index),
                _ => {}
            }
        }
    }
    bottom
}

/// A titled section with cards in rows, aligned across all columns, from `x` inside the column; returns the lowest edge.
fn flowing(canvas: &mut Canvas, columns: &[Column], row: &Row, section: Section, (x, y, inner): (f32, f32, f32)) -> f32 {
    let mut bottom = y;
    for (column, drawn) in columns.iter().zip(&row.columns) {
        let cards = flowing_cards(column, section);
        let Some(group) = canvas.part(drawn.group).map(|it| it.rect) else { continue };
        if cards.is_empty() {
            continue;
        }
        let x = group.x + x;
        let (rects, end) = flow::rows(cards, x, y + TITLE_H, inner);
        let remark = cards.iter().any(|it| it.captions.contains(&Caption::PlacedByCounting)).then_some(Caption::PlacedByCounting);
        let parent = canvas.section(drawn.group, Rect { x, y, w: inner, h: end - y }, &column.name, section, remark);
        for (card, rect) in cards.iter().zip(rects) {
            canvas.add(Some(parent), rect, Shape::Card, card);
        }
        bottom = bottom.max(end);
    }
    bottom
}

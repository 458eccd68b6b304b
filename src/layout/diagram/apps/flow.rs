//! Draws an open namespace: its flows in lanes, and below them the single workloads and the folded rest.

use crate::base::i18n::Text;
use crate::layout::canvas::Canvas;
use crate::layout::card::Card;
use crate::layout::diagram::apps::namespaces::Namespace;
use crate::layout::diagram::apps::row::Row;
use crate::layout::diagram::apps::{details, order};
use crate::layout::diagram::chips::{
    GAP, HEADING, HIGH, NARROW, PAD, SMALL, column_width, folded, grid, group, height_with_fields, more_width, per_row, words,
};
use crate::layout::geometry::Rect;
use crate::layout::measure::caption_ems;
use crate::layout::scene::{Caption, Shape};
use crate::{phrase, text};

const LANES: [Text; 4] = [text!("Entry", "入口"), text!("Service", "Service"), text!("Workload", "工作负载"), text!("Depends on", "依赖")];
/// Room for the arrows between lanes, and on a phone between the cards of a flow.
const LANE_GAP: f32 = 44.0;
const ARROW: f32 = 22.0;
/// Room for the calls that run between rows.
const ROW_GAP: f32 = 22.0;
/// The row gap with room for a label beside each call.
const WIDE_ROW_GAP: f32 = 38.0;
const MAX_CARD: f32 = 420.0;
const CALLOUT_HEIGHT: f32 = 50.0;

/// Draws a namespace in about `lines` lines, from `top` on. Returns the lower edge.
/// From a `detail` of 1 on, the cards show their fields, and each further step adds a spare card to each row.
pub(super) fn draw(canvas: &mut Canvas, namespace: &Namespace, lines: usize, detail: usize, top: f32, width: f32) -> f32 {
    let name = &namespace.name;
    let title =
        if name.is_empty() { phrase!("Applications", "应用") } else { phrase!("Namespace {name}", "命名空间 {name}", name = name) };
    let remark = namespace.chip.captions.get(1).filter(|it| !matches!(it, Caption::Fold(_))).cloned();
    let card = Card::new(namespace.chip.id.clone(), std::iter::once(words(title)).chain(remark).collect());
    let band = canvas.add(None, Rect { x: 0.0, y: top, w: width, h: 0.0 }, Shape::Band, &card);
    let mut area = Rect { x: PAD, y: top + HEADING, w: width - 2.0 * PAD, h: HIGH };

    let columns = per_row(area.w, 230.0);
    let mut cells = 0;
    let fits = |row: &&Row| {
        cells += if row.is_flow() { columns } else { 1 };
        cells <= lines * columns
    };
    let is_detailed = detail > 0;
    let detailed: Vec<Row> = if is_detailed { namespace.rows.iter().map(|it| it.with_spare(detail - 1)).collect() } else { Vec::new() };
    let shown: Vec<&Row> = if is_detailed { detailed.iter().collect() } else { namespace.rows.iter().take_while(fits).collect() };
    // Beside flows, a few single workloads look best in the same lanes.
    let is_aligned = is_detailed || shown.iter().any(|it| it.is_flow()) && shown.iter().filter(|it| !it.is_flow()).count() <= 2;
    let (mut flows, singles): (Vec<&Row>, Vec<&Row>) = shown.into_iter().partition(|it| is_aligned || it.is_flow());
    let rest = namespace.rows.get(flows.len() + singles.len()..).unwrap_or_default();
    if !rest.is_empty() {
        let more = folded(group("workloads", name), phrase!("{n} more", "另有 {n} 个", n = rest.len()), rest.iter().flat_map(Row::cards));
        let w = more_width(width);
        canvas.add(Some(band), Rect { x: width - PAD - w, y: top + 5.0, w, h: 26.0 }, Shape::Chip, &more);
        // The titles of the lanes leave room for it.
        area.y += if flows.is_empty() || width < NARROW { GAP + 2.0 } else { 0.0 };
    }
    // Requests enter at the top.
    flows.sort_by_key(|it| (it.rank.is_none(), it.lanes.first().is_none_or(Vec::is_empty)));
    order::shorten_calls(&mut flows);
    if !flows.is_empty() {
        area.y = ROW_GAP
            + if width < NARROW {
                downwards(canvas, band, &flows, area, is_detailed)
            } else {
                across(canvas, band, name, &flows, area, is_detailed)
            };
    }
    let cards: Vec<&Card> = singles.iter().flat_map(|it| it.cards()).collect();
    if !cards.is_empty() {
        // Two or three workloads get wide chips, which show their whole state.
        area.y = grid(canvas, Some(band), &cards, area, columns.min(cards.len().max(2))) + GAP;
    }
    let bottom = area.y - if cards.is_empty() { ROW_GAP } else { GAP } + PAD;
    canvas.stretch(band, bottom);
    bottom
}

/// Flows from left to right, in the lanes that any of them uses. Returns the lower edge.
fn across(canvas: &mut Canvas, band: usize, namespace: &str, flows: &[&Row], area: Rect, is_detailed: bool) -> f32 {
    let is_used = |lane: &usize| flows.iter().any(|row| row.lanes.get(*lane).is_some_and(|it| !it.is_empty()));
    let lanes: Vec<usize> = (0..LANES.len()).filter(is_used).collect();
    let w = column_width(area.w, lanes.len(), LANE_GAP).min(MAX_CARD);
    let pitch = ((area.w - w) / lanes.len().saturating_sub(1).max(1) as f32).min(w + 3.0 * LANE_GAP).floor();
    let unused = (area.w - w - lanes.len().saturating_sub(1) as f32 * pitch).max(0.0);
    let (left, row_gap) = if is_detailed { (area.x + (unused / 2.0).floor(), WIDE_ROW_GAP) } else { (area.x, ROW_GAP) };
    let x_of = |place: usize| left + place as f32 * pitch;
    for (place, name) in lanes.iter().filter_map(|it| LANES.get(*it)).enumerate() {
        let title = words(name.phrase());
        let rect = Rect { x: x_of(place), y: area.y + 3.0, w: (caption_ems(&title) * SMALL + 6.0).min(w), h: 16.0 };
        canvas.add(Some(band), rect, Shape::Section, &Card::new(group("lane", &format!("{namespace}/{place}")), vec![title]));
    }
    let mut y = area.y + 22.0;
    for row in flows {
        let mut bottom = y;
        for (place, cards) in lanes.iter().filter_map(|it| row.lanes.get(*it)).enumerate() {
            let mut top = y;
            for card in cards {
                let end = draw_card(canvas, band, row, card, Rect { x: x_of(place), y: top, w, h: HIGH }, is_detailed);
                bottom = bottom.max(end);
                top = end + ROW_GAP;
            }
        }
        if let Some(callout) = &row.callout {
            // Below the arrow that leaves the holder of the broken reference.
            let holds = |lane: &usize| {
                row.lanes.get(*lane).is_some_and(|cards| cards.iter().any(|it| it.objects.first() == callout.objects.first()))
            };
            let middle = x_of(lanes.iter().position(holds).unwrap_or(0)) + f32::midpoint(w, pitch);
            let text = callout.captions.chunks(2).map(|line| line.iter().map(caption_ems).sum::<f32>()).fold(0.0, f32::max);
            let w = (text * 13.5 + 70.0).max(280.0).min(area.w).floor();
            let x = (middle - w / 2.0).min(area.right() - w).max(area.x).floor();
            bottom = draw_callout(canvas, band, callout, Rect { x, y: bottom + GAP, w, h: CALLOUT_HEIGHT });
        }
        y = bottom + row_gap;
    }
    y - row_gap
}

/// Flows from top to bottom, for a phone. Returns the lower edge.
fn downwards(canvas: &mut Canvas, band: usize, flows: &[&Row], area: Rect, is_detailed: bool) -> f32 {
    let mut y = area.y;
    for row in flows {
        for cards in row.lanes.iter().filter(|it| !it.is_empty()) {
            let w = column_width(area.w, cards.len().min(2), GAP);
            let mut bottom = y;
            for (at, card) in cards.iter().take(2).enumerate() {
                let rect = Rect { x: area.x + at as f32 * (w + GAP), y, w, h: HIGH };
                bottom = bottom.max(draw_card(canvas, band, row, card, rect, is_detailed));
            }
            y = bottom + ARROW;
        }
        if let Some(callout) = &row.callout {
            y = draw_callout(canvas, band, callout, Rect { y: y - ARROW + GAP, h: CALLOUT_HEIGHT, ..area }) + ARROW;
        }
    }
    y - ARROW
}

/// Draws a card of a row, which grows downwards if it shows its fields. Returns the lower edge.
fn draw_card(canvas: &mut Canvas, band: usize, row: &Row, card: &Card, mut rect: Rect, is_detailed: bool) -> f32 {
    if let Some(fields) = row.fields.get(&card.id).filter(|_| is_detailed) {
        let lines = details::lines(fields, rect.w);
        rect.h = height_with_fields(lines.len());
        let captions = card.captions.iter().cloned().chain(lines).collect();
        canvas.add(Some(band), rect, Shape::Chip, &Card { captions, ..card.clone() });
    } else {
        canvas.add(Some(band), rect, Shape::Chip, card);
    }
    rect.bottom()
}

fn draw_callout(canvas: &mut Canvas, band: usize, callout: &Card, rect: Rect) -> f32 {
    canvas.add(Some(band), rect, Shape::Callout, &Card { objects: Vec::new(), ..callout.clone() });
    rect.bottom()
}

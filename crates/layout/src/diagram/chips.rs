//! The sizes of chips and bands, rows of chips, and the chip that stands for the folded rest.

use porthole_base::i18n::Phrase;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;

use crate::canvas::Canvas;
use crate::diagram::card::ObjectCard;
use crate::geometry::{Point, Rect};
use crate::measure::{BOLD, caption_ems};
use crate::scene::{Caption, Cells, Content, Health, Part, Scene};

/// Height of a chip with one line.
pub const LOW: f32 = 32.0;
/// Height of a chip with two lines.
pub const HIGH: f32 = 46.0;
/// Font size of everything but titles.
pub const SMALL: f32 = 12.0;
pub(super) const GAP: f32 = 8.0;
pub const PAD: f32 = 10.0;
/// Height of a band's heading.
pub(super) const HEADING: f32 = 30.0;
/// The distance from a band's side to its title.
const TITLE_INSET: f32 = 14.0;
/// A band up to this height has its title beside its chips.
pub(super) const MAX_STRIP: f32 = 56.0;
/// Height of a namespace's heading on the cluster level.
pub const TILE_HEADING: f32 = 30.0;
/// Height of a node's heading, which has two lines.
pub const NODE_HEADING: f32 = 50.0;
/// Width of a heading beside the chips of its band.
const HEADING_BESIDE: f32 = 140.0;
/// Below this width, chips go below their heading and flows run downwards.
pub(super) const NARROW: f32 = 560.0;

pub(super) fn words(phrase: Phrase) -> Caption {
    Caption::Words(phrase)
}

pub fn group(by: &str, name: &str) -> PartId {
    PartId::Group { by: by.to_owned(), name: name.to_owned() }
}

/// The id of a part that is no object. Selecting it explains the pod or the workload `id`.
pub(super) fn pod_part(id: &ObjectRef, name: &str) -> PartId {
    group("pod", &[id.kind.name(), id.namespace.as_deref().unwrap_or_default(), &id.name, name].join("/"))
}

/// How many chips of at least `min` fit into a row.
#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a small whole number, at least 1")]
pub(super) fn per_row(width: f32, min: f32) -> usize {
    ((width + GAP) / (min + GAP)).floor().max(1.0) as usize
}

/// The width of each of `columns` chips in a row.
pub(super) fn column_width(width: f32, columns: usize, gap: f32) -> f32 {
    ((width + gap) / columns.max(1) as f32 - gap).floor()
}

/// Draws chips in rows, from the upper left of `area`. A row with a fault has room for its reason. Returns the lower edge.
pub(super) fn grid(canvas: &mut Canvas, parent: Option<usize>, cards: &[&ObjectCard], area: Rect, columns: usize) -> f32 {
    let w = column_width(area.w, columns, GAP);
    let mut y = area.y;
    for row in cards.chunks(columns.max(1)) {
        let h = if row.iter().any(|card| card.is_faulty() && !card.is_fold) { HIGH } else { area.h };
        for (at, card) in row.iter().enumerate() {
            canvas.add(parent, Rect { x: area.x + at as f32 * (w + GAP), y, w, h }, card.chip());
        }
        y += h + GAP;
    }
    if cards.is_empty() { y } else { y - GAP }
}

/// The first `limit` cards. If there are more, the last place goes to the chip that `fold` makes of the rest.
pub(super) fn limited<T>(cards: &[T], limit: usize, fold: impl FnOnce(&[T]) -> ObjectCard) -> (Vec<&T>, Option<ObjectCard>) {
    if cards.len() <= limit {
        return (cards.iter().collect(), None);
    }
    let (shown, rest) = cards.split_at(limit.saturating_sub(1));
    (shown.iter().collect(), Some(fold(rest)))
}

/// Draws a band that holds only chips. A single row has the heading beside it.
pub(super) fn band_of_chips(canvas: &mut Canvas, title: &Part, cards: &[&ObjectCard], area: Rect, columns: usize) -> usize {
    let band = canvas.add(None, area, title.clone());
    let beside = area.w >= NARROW && cards.len() <= columns;
    let margin = if cards.iter().any(|card| card.is_faulty() && !card.is_fold) { (MAX_STRIP - HIGH) / 2.0 } else { GAP };
    let (left, top) = if beside { (HEADING_BESIDE, margin) } else { (PAD, HEADING) };
    let inner = Rect { x: area.x + left, y: area.y + top, w: area.w - left - PAD, h: area.h };
    let bottom = grid(canvas, Some(band), cards, inner, columns);
    canvas.stretch(band, bottom + if beside { margin } else { PAD });
    band
}

/// The width that [`band_of_chips`] leaves for one row of low chips.
pub(super) fn strip_width(width: f32) -> f32 {
    width - PAD - if width >= NARROW { HEADING_BESIDE } else { PAD }
}

/// Adds a square for each object to a part, in rows from the upper left of `area`. Returns the lower edge.
pub(super) fn squares(canvas: &mut Canvas, part: usize, of: Vec<(ObjectRef, Health)>, area: Rect) -> f32 {
    let rows_at = |pitch: f32| of.len().div_ceil(per_row(area.w - GAP, pitch - GAP));
    let pitch = [15.0, 10.0, 7.0].into_iter().find(|pitch| rows_at(*pitch) as f32 * pitch <= 45.0).unwrap_or(5.0);
    let columns = u32::try_from(per_row(area.w - GAP, pitch - GAP)).unwrap_or(1);
    let cells = Cells { at: Point { x: area.x, y: area.y }, columns, pitch, of };
    let bottom = area.y + cells.height();
    canvas.set_cells(part, cells);
    bottom
}

/// The width of the chip for the folded workloads, at the right end of a namespace's heading.
pub(super) fn more_width(band: f32) -> f32 {
    if band < NARROW { 125.0 } else { 200.0 }
}

/// Where the heading of a band is. Lines go around it.
pub fn heading_rect(band: &Part) -> Rect {
    let Rect { x, y, w, h } = band.rect;
    if matches!(band.id, PartId::Node(_)) {
        // The line to the API server comes down at the right.
        return Rect { x: x + PAD, y: y + 6.0, w: w - PAD - 26.0, h: NODE_HEADING - 14.0 };
    }
    if let Some(frame) = band.frame() {
        let words = if frame.has_heading { frame.heading_height() - 12.0 } else { 0.0 };
        return Rect { x: x + TITLE_INSET, y: y + 6.0, w: w - TITLE_INSET - PAD, h: words };
    }
    if band.is_tile() {
        return Rect { x: x + PAD, y: y + 6.0, w: w - 2.0 * PAD, h: TILE_HEADING - 12.0 };
    }
    if h <= MAX_STRIP + 0.5 {
        return Rect { x: x + TITLE_INSET, y: y + h / 2.0 - 9.0, w: HEADING_BESIDE - TITLE_INSET - 2.0, h: 18.0 };
    }
    let title = band.texts().map_or(0.0, |heading| caption_ems(&heading.name) * BOLD + PAD);
    Rect { x: x + TITLE_INSET, y: y + 7.0, w: title.min(w - 2.0 * TITLE_INSET), h: 18.0 }
}

/// Where the line of a band's heading ends: at the band's side, or before a folded chip that shares the line.
pub fn heading_end(scene: &Scene, band: &Part) -> f32 {
    let line = Rect { x: band.rect.x, w: band.rect.w, ..heading_rect(band) };
    let chips =
        scene.parts.iter().filter(|other| matches!(other.content, Content::Card(..) | Content::Chip(_)) && other.rect.overlaps(line));
    chips.map(|chip| chip.rect.x - GAP / 2.0).fold(line.right() - TITLE_INSET, f32::min)
}

/// Where the remarks of a band are, at the right end of its heading.
pub(super) fn remark_rect(scene: &Scene, band: &Part) -> Option<Rect> {
    let (title, end) = (heading_rect(band), heading_end(scene, band));
    let text: f32 = band.texts()?.remarks().map(|remark| caption_ems(&remark) * SMALL + PAD).sum();
    let w = text.min(end - title.right());
    (w > 0.0).then_some(Rect { x: end - w, w, ..title })
}

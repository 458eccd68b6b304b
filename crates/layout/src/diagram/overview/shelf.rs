//! A band across the cluster level, with rows of equal cards.

use porthole_model::part::PartId;

use crate::canvas::Canvas;
use crate::diagram::card::ObjectCard;
use crate::diagram::chips::{GAP, HIGH, MAX_STRIP, NARROW, PAD, SMALL, column_width, strip_width};
use crate::diagram::overview::scale::Scale;
use crate::geometry::Rect;
use crate::measure::{BOLD, caption_ems};
use crate::scene::{Face, Head, Part};

/// The limits for a card of one line.
const MIN_LINE_WIDTH: f32 = 140.0;
const MAX_STRIP_CARD: f32 = 280.0;
/// The room for a title beside the cards.
const MAX_STRIP_TITLE: f32 = 124.0;
/// Fewer cards than this do not grow to fill their row.
const MIN_COLUMNS: usize = 2;

pub(in crate::diagram) struct Shelf {
    pub title: Part,
    pub cards: Vec<ObjectCard>,
    /// The id of the chip for the cards without room.
    pub fold: PartId,
}

impl Shelf {
    /// With 0 `rows`, one row shows each card in one line.
    pub(crate) fn draw(&self, rows: usize, width: f32, scale: Scale) -> Canvas {
        let mut canvas = Canvas::default();
        if self.cards.is_empty() {
            return canvas;
        }
        let band = canvas.add(None, Rect { x: 0.0, y: 0.0, w: width, h: 0.0 }, self.title.clone());
        if rows == 0 && self.draw_strip(&mut canvas, band, width) {
            return canvas;
        }
        let (columns, gap) = self.columns(rows, width, scale);
        let (shown, rest) = self.cards.split_at(self.cards.len().min(columns * rows.max(1)));
        let w = column_width(width - 2.0 * scale.pad, columns, gap);
        let mut y = scale.heading;
        for line in shown.chunks(columns) {
            let head = ObjectCard::shared_head(line, if rows == 0 { Head::Line } else { scale.head }, w);
            y += ObjectCard::draw_line(&mut canvas, band, line, Rect { x: scale.pad, y, w, h: 0.0 }, head, gap) + scale.down;
        }
        canvas.stretch(band, y - scale.down + scale.pad);
        if !rest.is_empty() {
            draw_in_heading(&mut canvas, band, &ObjectCard::more(self.fold.clone(), rest, 0));
        }
        canvas
    }

    /// Draws all cards beside the title. Returns `false` if they do not fit.
    fn draw_strip(&self, canvas: &mut Canvas, band: usize, width: f32) -> bool {
        let w = column_width(strip_width(width), self.cards.len(), GAP).min(MAX_STRIP_CARD);
        if width < NARROW || w < MIN_LINE_WIDTH {
            return false;
        }
        let head = ObjectCard::shared_head(&self.cards, Head::Line, w);
        let h = ObjectCard::line_height(&self.cards, head, w).max(Face::SMALL + 4.0);
        let has_short_title = self.title.texts().is_some_and(|title| caption_ems(&title.name) * BOLD <= MAX_STRIP_TITLE);
        let fits = h <= HIGH && has_short_title;
        if fits {
            let margin = ((MAX_STRIP - h) / 2.0).min(GAP);
            ObjectCard::draw_line(canvas, band, &self.cards, Rect { x: width - PAD - strip_width(width), y: margin, w, h }, head, GAP);
            canvas.stretch(band, h + 2.0 * margin);
        }
        fits
    }

    /// The number of columns and their gap. They are those of the other bands, unless closer ones save a row.
    fn columns(&self, rows: usize, width: f32, scale: Scale) -> (usize, f32) {
        let (count, shared) = (self.cards.len(), scale.columns(width));
        let close = Scale { across: scale.down, min_width: scale.min_width.min(Head::MIN_TALL_WIDTH), ..scale };
        let most = close.columns(width);
        if scale.across > GAP && count.div_ceil(shared) <= count.div_ceil(most) {
            return (shared, scale.across);
        }
        let shown = count.min(most * rows.max(1));
        (shown.div_ceil(shown.div_ceil(most)).max(MIN_COLUMNS).min(most), close.across)
    }
}

/// Draws a folded card at the right end of a band's heading.
pub(super) fn draw_in_heading(canvas: &mut Canvas, band: usize, card: &ObjectCard) {
    let Some(area) = canvas.part(band).map(|part| part.rect) else { return };
    let w = ((caption_ems(&card.name) + card.state.as_ref().map_or(0.0, |state| caption_ems(state) + 1.0)) * SMALL + 52.0).ceil();
    card.draw_row(canvas, Some(band), Rect { x: area.right() - PAD - w, y: area.y + 4.0, w, h: Face::ROW });
}

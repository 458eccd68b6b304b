//! Paints the frame around a step or another incident, and the letter of that incident.

use porthole_base::i18n::Lang;
use porthole_base::visible::reveal_for_page;
use porthole_layout::diagram::chips::{SMALL, heading_rect};
use porthole_layout::geometry::Point;
use porthole_layout::measure::{HEAVY, ems};
use porthole_layout::scene::{Face, Format, Frame, FrameRole, Part};

use crate::svg::chip::fit;
use crate::svg::shapes::{circle, rect, text, text_at};
use crate::svg::tree::{Svg, svg};

pub(super) fn frame(part: &Part, frame: &Frame, lang: Lang) -> Svg {
    let line = heading_rect(part);
    let words = reveal_for_page(frame.words.get(lang));
    let is_large = frame.role != FrameRole::OtherIncident && ems(&words) * Face::REASON_EM <= line.w;
    let title = if is_large {
        text("dg-reason", line.x, line.y + 17.0, words)
    } else {
        text("dg-reason is-small", line.x, line.y + 16.0, fit(&words, line.w, SMALL * HEAVY))
    };
    let remark = frame
        .remark
        .as_ref()
        .map(|remark| text("dg-detail", line.x, line.y + 34.0, fit(&reveal_for_page(remark.get(lang)), line.w, SMALL)));
    svg![rect("dg-outline", part.rect, 13.0), frame.has_heading.then(|| svg![title, remark])]
}

/// It has the place that the number of a step would have.
pub(super) fn letter_of(part: &Part) -> Svg {
    let is_row = part.face().is_some_and(|face| face.format == Format::Row);
    let at = if is_row { Point { x: part.rect.x + 14.0, y: part.rect.center().y } } else { Point { x: part.rect.x, y: part.rect.y } };
    part.letter.map(|own| letter(own, at)).into()
}

pub(crate) fn letter(letter: char, at: Point) -> Svg {
    Svg::group(svg![circle("dg-letter", at.x, at.y, 9.5), text_at("dg-letter-sign", at.x, at.y + 4.2, letter.to_string())])
}

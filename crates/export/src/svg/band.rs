//! The areas of the diagram, the two ends of a broken reference, and the labels of lines.

use porthole_base::i18n::Lang;
use porthole_base::visible::reveal_for_page;
use porthole_layout::diagram::chips::{SMALL, heading_end, heading_rect};
use porthole_layout::geometry::Rect;
use porthole_layout::measure::{BOLD, ems};
use porthole_layout::scene::{Caption, Mismatch, Part, Scene, Texts};
use porthole_model::part::PartId;

use crate::captions::{caption_text, remark_texts};
use crate::svg::cells::cells;
use crate::svg::chip::{fit, fit_name, fitting, sign};
use crate::svg::face::{ready_dot, reason};
use crate::svg::shapes::{rect, text, text_at, text_to};
use crate::svg::tree::{Svg, svg};

pub(super) fn band(scene: &Scene, part: &Part, texts: &Texts, lang: Lang) -> Svg {
    let at = heading_rect(part);
    let (title, details) = (caption_text(&texts.name, lang), remark_texts(texts, lang));
    let heading = if matches!(part.id, PartId::Node(_)) {
        svg![
            sign(part, at.x + 10.0, at.y + 10.0),
            ready_dot(part, at.y + 10.0),
            text("dg-title", at.x + 26.0, at.y + 14.5, fit_name(&title, at.w - 22.0, BOLD)),
            reason(part, at.x, at.y + 36.0, 1, lang),
            fitting(&details, at.w + 8.0).filter(|_| part.reason().is_none()).map(|it| text("dg-detail", at.x, at.y + 34.0, it))
        ]
    } else {
        heading(Rect { w: heading_end(scene, part) - at.x, ..at }, &title, &details)
    };
    let class = if matches!(part.id, PartId::Node(_)) { "dg-area dg-node" } else { "dg-area" };
    svg![rect(class, part.rect, 14.0), heading, part.cells.iter().map(cells).collect::<Svg>()]
}

/// The title at the left of a line, and the remarks that fit at its right.
pub(super) fn heading(line: Rect, title: &str, remarks: &[String]) -> Svg {
    let (title, baseline) = (fit(title, line.w, BOLD), line.y + 13.5);
    let end = line.x + ems(&title) * BOLD;
    let room = line.right() - end - 10.0;
    svg![
        text("dg-band-title", line.x, baseline, title),
        fitting(remarks, room).map(|words| text_to("dg-detail dg-band-remark", line.right(), baseline, words))
    ]
}

/// Two lines, each with a label and a value: what the reference expects, and what exists.
pub(super) fn callout(part: &Part, mismatch: &Mismatch, lang: Lang) -> Svg {
    let r = part.rect;
    let [asks, has] = mismatch.ends().map(|end| end.label.get(lang));
    let [asked, found] = &mismatch.ends().map(|end| reveal_for_page(&end.value));
    let x = r.x + 16.0 + ems(asks).max(ems(has)) * SMALL;
    let line = |y: f32, label: &str, class: &'static str, value: &str| {
        svg![text("dg-detail", r.x + 8.0, y, label.to_owned()), text(class, x, y, fit_name(value, r.right() - x - 8.0, BOLD))]
    };
    svg![rect("dg-box", r, 5.0), line(r.y + 18.0, asks, "dg-title dg-asked", asked), line(r.y + 36.0, has, "dg-title dg-found", found)]
}

pub(super) fn label(part: &Part, words: &Caption, lang: Lang) -> Svg {
    let middle = part.rect.center();
    text_at("dg-line-label", middle.x, middle.y + 4.2, caption_text(words, lang))
}

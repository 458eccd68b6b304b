//! Paints areas: nodes, the cluster services, and the titled rows inside them.

use crate::base::i18n::Lang;
use crate::base::strings::truncate;
use crate::export::captions::caption_text;
use crate::export::svg::decimal::hundredths;
use crate::export::svg::shapes::{n, path, rect, text, text_to};
use crate::export::svg::tree::{Svg, svg};
use crate::export::svg::{icon, tile};
use crate::layout::measure::{SHOWN_CHARS, ems, mono_ems};
use crate::layout::nodes::captions::{SIGN, heavy};
use crate::layout::nodes::level::heading_font;
use crate::layout::scene::{Caption, Cells, Part};

pub fn group(part: &Part, lang: Lang) -> Svg {
    if let Some(Caption::Fold(folded)) = part.captions.last() {
        return folding(part, *folded, lang);
    }
    let r = part.rect;
    if let Some(cells) = &part.cells {
        return of_many(part, cells, lang);
    }
    let Some(name @ Caption::Name(_)) = part.captions.first() else { return titled(part, lang) };
    let status = part.captions.iter().find_map(|it| matches!(it, Caption::Verbatim(_)).then(|| caption_text(it, lang)));
    let line = part.captions.iter().find(|it| matches!(it, Caption::NodeLine { .. })).map(|it| caption_text(it, lang));
    svg![
        rect("dg-area", r, 16.0),
        icon::state(part.health, part.presence, r.x + 22.0, r.y + 23.0),
        text("dg-node-name", r.x + 38.0, r.y + 28.0, truncate(&caption_text(name, lang), SHOWN_CHARS)),
        line.map(|line| text("dg-node-line", r.x + 14.0, r.y + 48.0, line)),
        status.map(|status| text_to("dg-node-status", r.right() - 14.0, r.y + 28.0, status))
    ]
}

/// An area with a one-line heading and its own squares.
fn of_many(part: &Part, cells: &Cells, lang: Lang) -> Svg {
    let r = part.rect;
    let high = cells.at.y - r.y;
    let font = heading_font(high);
    let large = font > 20.0;
    let of_text = matches!(part.captions.first(), Some(Caption::Name(_)));
    let name_class = match (of_text, large) {
        (true, false) => "dg-many-name",
        (true, true) => "dg-many-name is-large",
        (false, false) => "dg-many-title",
        (false, true) => "dg-many-title is-large",
    };
    let remark_class = if large { "dg-many-remark is-large" } else { "dg-many-remark" };
    let name = part.captions.first().map(|it| caption_text(it, lang)).unwrap_or_default();
    let wide = if of_text { mono_ems(&name) } else { ems(&name) };
    let (x, baseline) = (r.x + font * SIGN, r.y + high / 2.0 + font * 0.35);
    svg![
        rect("dg-area", r, 14.0),
        Svg::group(icon::state(part.health, part.presence, 0.0, 0.0))
            .with("transform", format!("translate({} {}) scale({})", n(r.x + font * 1.5), n(r.y + high / 2.0), hundredths(font / 15.0))),
        text(name_class, x, baseline, name),
        part.captions.get(1).map(|remark| text(
            remark_class,
            x + wide * font * part.captions.first().map_or(1.0, heavy) + font * 0.8,
            baseline,
            caption_text(remark, lang)
        )),
        tile::cells(cells)
    ]
}

/// A foldable area: a chevron, its name, and a line of details.
fn folding(part: &Part, folded: bool, lang: Lang) -> Svg {
    let r = part.rect;
    let name = part.captions.first().map(|it| truncate(&caption_text(it, lang), SHOWN_CHARS)).unwrap_or_default();
    let line = part.captions.iter().skip(1).filter(|it| !matches!(it, Caption::Fold(_))).map(|it| caption_text(it, lang));
    let (x, y) = (n(r.x + 16.0), r.y + 23.0);
    let sign = if folded { format!("M{x} {}l5 5-5 5", n(y - 5.0)) } else { format!("M{} {}l5 5 5-5", n(r.x + 13.0), n(y - 2.5)) };
    svg![
        rect("dg-area", r, 14.0),
        path("dg-fold", sign),
        icon::state(part.health, part.presence, r.x + 40.0, y),
        text("dg-node-name", r.x + 56.0, r.y + 28.0, name),
        text("dg-node-line", r.x + 56.0, r.y + 46.0, line.collect::<Vec<_>>().join(" · "))
    ]
}

fn titled(part: &Part, lang: Lang) -> Svg {
    svg![rect("dg-area", part.rect, 16.0), heading(part, part.rect.x + 14.0, part.rect.y + 23.0, lang)]
}

/// Paints the title of a row.
pub fn section(part: &Part, lang: Lang) -> Svg {
    heading(part, part.rect.x, part.rect.y + 13.0, lang)
}

fn heading(part: &Part, x: f32, y: f32, lang: Lang) -> Svg {
    let title = part.captions.first().map(|it| caption_text(it, lang)).unwrap_or_default();
    let remark = part.captions.get(1).map(|it| caption_text(it, lang));
    // Latin titles are set in letter-spaced capitals, which are wider than the measured text.
    let spread = if title.is_ascii() { 1.4 } else { 1.12 };
    let after = x + ems(&title) * 12.0 * spread + 12.0;
    svg![text("dg-heading", x, y, title), remark.map(|remark| text("dg-remark", after, y, remark))]
}

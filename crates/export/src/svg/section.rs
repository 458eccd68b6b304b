//! Paints the title of a row.

use porthole_base::i18n::Lang;
use porthole_layout::measure::ems;
use porthole_layout::scene::{Caption, Part};

use crate::captions::caption_text;
use crate::svg::shapes::text;
use crate::svg::tree::{Svg, svg};

pub(crate) fn section(part: &Part, title: &Caption, remark: Option<&Caption>, lang: Lang) -> Svg {
    let (x, y) = (part.rect.x, part.rect.y + 13.0);
    let title = caption_text(title, lang);
    let remark = remark.map(|it| caption_text(it, lang));
    // Latin titles are set in letter-spaced capitals, which are wider than the measured text.
    let spread = if title.is_ascii() { 1.4 } else { 1.12 };
    let after = x + ems(&title) * 12.0 * spread + 12.0;
    svg![text("dg-heading", x, y, title), remark.map(|remark| text("dg-remark", after, y, remark))]
}

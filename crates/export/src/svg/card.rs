//! Paints a plain box of text: a status icon, a name and details.

use porthole_base::i18n::Lang;
use porthole_base::strings::truncate;
use porthole_layout::measure::{DETAIL, ONE_LINE_CARD, SHOWN_CHARS, truncate_to_width};
use porthole_layout::scene::{Drawn, Part, Texts};

use crate::captions::{caption_text, remark_texts};
use crate::svg::cells::cells;
use crate::svg::icon;
use crate::svg::shapes::{rect, text, text_to};
use crate::svg::tree::{Svg, svg};

pub(crate) fn card(part: &Part, texts: &Texts, lang: Lang) -> Svg {
    let r = part.rect;
    let details = remark_texts(texts, lang).join(" · ");
    let low = r.h <= ONE_LINE_CARD + 0.5;
    let title = truncate(&caption_text(&texts.name, lang), SHOWN_CHARS);
    let middle = r.y + r.h / 2.0;
    // Squares go below the text.
    let centred = part.cells.is_none() && (low || details.is_empty());
    let title_y = if centred { middle + 4.5 } else { r.y + 23.0 };
    let icon_y = if centred { middle } else { r.y + 18.5 };
    let room = (r.w - 44.0) / DETAIL;
    svg![
        rect("dg-box", r, 9.0),
        icon::state(part.health, part.presence, r.x + 18.0, icon_y),
        text("dg-title", r.x + 33.0, title_y, title),
        (part.presence == Drawn::Inferred).then(|| icon::inferred(r.right() - 14.0, icon_y)),
        (!details.is_empty()).then(|| if low {
            text_to("dg-detail", r.right() - 12.0, middle + 4.0, details)
        } else {
            text("dg-detail", r.x + 33.0, r.y + 42.0, truncate_to_width(&details, room))
        }),
        part.cells.iter().map(cells).collect::<Svg>()
    ]
}

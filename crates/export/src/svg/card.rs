//! Paints a component's card: status icon, name and details.

use porthole_base::i18n::Lang;
use porthole_base::i18n::thousands;
use porthole_base::strings::truncate;
use porthole_layout::measure::{DETAIL, ONE_LINE_CARD, SHOWN_CHARS, caption_ems, ems, truncate_to_width};
use porthole_layout::scene::{Caption, Drawn, Part};

use crate::captions::caption_text;
use crate::svg::cells::cells;
use crate::svg::icon;
use crate::svg::shapes::{rect, text, text_to};
use crate::svg::tree::{Svg, svg};

pub(crate) fn card(part: &Part, lang: Lang) -> Svg {
    let r = part.rect;
    let details: Vec<&Caption> = part.captions.iter().skip(1).filter(|it| **it != Caption::PlacedByCounting).collect();
    let low = r.h <= ONE_LINE_CARD + 0.5;
    let title = part.captions.first().map_or_default(|it| truncate(&caption_text(it, lang), SHOWN_CHARS));
    let middle = r.y + r.h / 2.0;
    // Squares go below the text.
    let centred = part.cells.is_none() && (low || details.is_empty());
    let title_y = if centred { middle + 4.5 } else { r.y + 23.0 };
    let icon_y = if centred { middle } else { r.y + 18.5 };
    let room = (r.w - 44.0) / DETAIL;
    svg![
        rect("dg-box", r, 9.0),
        icon::state(part.health, part.presence, r.x + 18.0, icon_y),
        text(title_class(part), r.x + 33.0, title_y, title),
        (part.presence == Drawn::Inferred).then(|| icon::inferred(r.right() - 14.0, icon_y)),
        if low {
            beside(&details, r.right() - 12.0, middle, lang)
        } else if !details.is_empty() {
            text(
                "dg-detail",
                r.x + 33.0,
                r.y + 42.0,
                truncate_to_width(&details.iter().map(|it| caption_text(it, lang)).collect::<Vec<_>>().join(" · "), room),
            )
        } else {
            Svg::default()
        },
        part.cells.iter().map(cells).collect::<Svg>()
    ]
}

/// Names from the user's cluster are set in monospace.
fn title_class(part: &Part) -> &'static str {
    match part.captions.first() {
        Some(Caption::Name(_)) => "dg-title dg-mono",
        _ => "dg-title",
    }
}

/// The details at the right end of a low card. Restarts are shown as an icon and a number.
fn beside(details: &[&Caption], x: f32, y: f32, lang: Lang) -> Svg {
    match details {
        [only @ Caption::Restarts(count, _)] => svg![
            icon::restarts(x - caption_ems(only).min(ems(&thousands(*count))) * DETAIL - 12.0, y),
            text_to("dg-detail", x, y + 4.0, thousands(*count))
        ],
        [] => Svg::default(),
        _ => text_to("dg-detail", x, y + 4.0, details.iter().map(|it| caption_text(it, lang)).collect::<Vec<_>>().join(" · ")),
    }
}

//! Paints the standalone parts: kubectl and the API endpoint.

use porthole_base::i18n::Lang;
use porthole_base::visible::reveal_for_page;
use porthole_layout::diagram::chips::SMALL;
use porthole_layout::measure::BOLD;
use porthole_layout::scene::{Caption, Part};

use crate::captions::{caption_text, title_text};
use crate::svg::chip::{fit, fit_name};
use crate::svg::shapes::{n, path, rect, text};
use crate::svg::tree::{Svg, svg};

/// Paints the kubectl client.
pub(crate) fn client(part: &Part, name: &Caption, lang: Lang) -> Svg {
    let r = part.rect;
    let name = caption_text(name, lang);
    let middle = r.y + r.h / 2.0;
    svg![
        rect("dg-client", r, 11.0),
        path("dg-prompt", format!("M{} {}l5 5-5 5", n(r.x + 14.0), n(middle - 5.0))),
        text("dg-client-name", r.x + 30.0, middle + 5.0, name)
    ]
}

/// Paints the address that kubectl uses.
pub(crate) fn endpoint(part: &Part, is_balanced: bool, address: Option<&str>, lang: Lang) -> Svg {
    let r = part.rect;
    let address = address.map(reveal_for_page);
    let middle = r.y + r.h / 2.0;
    let kind_y = if address.is_some() { r.y + 19.0 } else { middle + 4.5 };
    let sign = if is_balanced {
        "M0 -11v16M-8 5v-4q0-5 5-5h6q5 0 5 5v4M-2.6 2.4l2.6 2.9 2.6-2.9M-10.6 2.4l2.6 2.9 2.6-2.9M5.4 2.4l2.6 2.9 2.6-2.9"
    } else {
        "M0 -10v15M-4 1l4 5 4-5"
    };
    svg![
        rect("dg-endpoint", r, 11.0),
        Svg::group(path("dg-sign-line", sign))
            .with("class", "dg-sign")
            .with("transform", format!("translate({} {})", n(r.x + 24.0), n(middle + 2.0))),
        text("dg-detail", r.x + 46.0, kind_y, fit(&title_text(part, lang), r.w - 52.0, SMALL)),
        address.map(|address| text("dg-address", r.x + 46.0, r.y + 36.0, fit_name(&address, r.w - 52.0, BOLD)))
    ]
}

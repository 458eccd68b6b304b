//! Paints the badge of a comparison or a what-if on the edge of a part.

use porthole_base::i18n::Lang;
use porthole_export::picture::mark::Mark;
use porthole_export::svg::shapes::{rect, text_at};
use porthole_layout::geometry::Rect;
use porthole_layout::measure::ems;
use porthole_layout::scene::{Content, Part};
use yew::{Html, html};

use crate::ui::diagram::nodes::nodes;
use crate::ui::widgets::severity::trend_class;

const SIZE: f32 = 12.6;
const HEIGHT: f32 = 17.0;

/// Paints the badge at the part's right corner.
pub(crate) fn mark(part: &Part, mark: &Mark, lang: Lang) -> Html {
    let words = mark.label(lang);
    let w = ems(&words) * SIZE + 16.0;
    // Chips are close together, so their badges sit just inside the top edge.
    let edge = match part.content {
        Content::Chip(_) | Content::Band(_) | Content::Card(..) => part.rect.y + 1.0,
        _ if mark.low => part.rect.bottom(),
        _ => part.rect.y,
    };
    let at = Rect { x: part.rect.right() - w - 4.0, y: edge - HEIGHT / 2.0, w, h: HEIGHT };
    html! {
        <g class={format!("dg-change {}", trend_class(mark.trend))}>
            { nodes(rect("dg-change-ground", at, HEIGHT / 2.0)) }
            { nodes(text_at("dg-change-words", at.center().x, at.y + 12.5, words)) }
        </g>
    }
}

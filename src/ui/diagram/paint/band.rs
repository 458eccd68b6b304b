//! The areas of the diagram, the two ends of a broken reference, and the labels of lines.

use yew::{Html, html};

use crate::base::i18n::Lang;
use crate::export::captions::caption_text;
use crate::layout::diagram::chips::{SMALL, heading_rect};
use crate::layout::measure::{HEAVY, ems};
use crate::layout::scene::Part;
use crate::model::part::PartId;
use crate::ui::diagram::paint::chip::{BOLD, fit, fit_name, fitting};
use crate::ui::diagram::paint::icon;
use crate::ui::diagram::paint::svg::{rect, text, text_at};
use crate::ui::diagram::paint::tile::cells;

pub(super) fn band(part: &Part, lang: Lang) -> Html {
    let at = heading_rect(part);
    let mut texts = part.captions.iter().map(|it| caption_text(it, lang));
    let (title, details): (String, Vec<String>) = (texts.next().unwrap_or_default(), texts.collect());
    let heading = if matches!(part.id, PartId::Node(_)) {
        html! {
            <>
                { icon::state(part.health, part.presence, at.x + 8.0, at.y + 10.0) }
                { text("dg-title", at.x + 21.0, at.y + 14.5, fit_name(&title, at.w - 21.0, BOLD)) }
                { for fitting(&details, at.w + 8.0).map(|it| text("dg-detail", at.x, at.y + 32.0, it)) }
            </>
        }
    } else {
        let title = fit(&title, at.w, SMALL * HEAVY);
        let x = at.x + ems(&title) * SMALL * HEAVY + 10.0;
        html! {
            <>
                { text("dg-band-title", at.x, at.y + 13.5, title) }
                { for fitting(&details, at.right() - x).map(|it| text("dg-detail", x, at.y + 13.5, it)) }
            </>
        }
    };
    html! { <>{ rect("dg-area", part.rect, 12.0) }{ heading }{ for part.cells.iter().map(cells) }</> }
}

/// Two lines, each with a label and a value: what the reference expects, and what exists.
pub(super) fn callout(part: &Part, lang: Lang) -> Html {
    let r = part.rect;
    let texts: Vec<String> = part.captions.iter().map(|it| caption_text(it, lang)).collect();
    let [asks, asked, has, found] = texts.as_slice() else { return Html::default() };
    let x = r.x + 24.0 + ems(asks).max(ems(has)) * SMALL;
    let line = |y: f32, label: &str, class: &'static str, value: &str| {
        html! { <>{ text("dg-detail", r.x + 12.0, y, label.to_owned()) }{ text(class, x, y, fit_name(value, r.right() - x - 8.0, BOLD)) }</> }
    };
    html! {
        <>
            { rect("dg-box", r, 8.0) }
            { line(r.y + 20.0, asks, "dg-title dg-asked", asked) }
            { line(r.y + 39.0, has, "dg-title dg-found", found) }
        </>
    }
}

pub(super) fn label(part: &Part, lang: Lang) -> Html {
    let middle = part.rect.center();
    html! { { for part.captions.first().map(|it| text_at("dg-line-label", middle.x, middle.y + 4.2, caption_text(it, lang))) } }
}

//! Paints the parts of the cluster level: tiles for namespaces, and rows for workloads.

use porthole_base::i18n::Lang;
use porthole_layout::diagram::chips::{SMALL, TILE_HEADING};
use porthole_layout::geometry::Rect;
use porthole_layout::measure::{BOLD, ems};
use porthole_layout::scene::{Caption, Face, Format, Health, Part, Scene, Symbol, Texts};

use crate::captions::{caption_text, remark_texts};
use crate::svg::band;
use crate::svg::cells::dots;
use crate::svg::chip::{fit, fitting};
use crate::svg::face::sign;
use crate::svg::names::name_within;
use crate::svg::shapes::{n, path, rect, text, text_to};
use crate::svg::tree::{Svg, svg};

const MIN_NAME_WIDTH: f32 = 130.0;
const MIN_REASON_WIDTH: f32 = 50.0;

pub(super) fn tile(scene: &Scene, part: &Part, texts: &Texts, lang: Lang) -> Svg {
    let is_card = |other: &Part| other.face().is_some_and(|face| face.format != Format::Row);
    if scene.parts.iter().any(|other| is_card(other) && part.rect.contains(other.rect)) {
        return frame(scene, part, texts, lang);
    }
    let heading = Rect { x: part.rect.x + 3.0, w: part.rect.w - 6.0, h: TILE_HEADING, ..part.rect };
    svg![rect("dg-area dg-namespace", part.rect, 9.0), line(scene, part, texts, heading, Symbol::Namespace, lang)]
}

/// A namespace with cards. They show its health, so the frame is neutral.
fn frame(scene: &Scene, part: &Part, texts: &Texts, lang: Lang) -> Svg {
    let is_nested = part.parent.and_then(|at| scene.parts.get(at)).is_some_and(|outer| outer.texts().is_some());
    let line = Rect { x: part.rect.x + 14.0, y: part.rect.y + 7.0, w: part.rect.w - 28.0, h: 18.0 };
    svg![
        rect(if is_nested { "dg-area dg-frame is-nested" } else { "dg-area dg-frame" }, part.rect, 14.0),
        band::heading(line, &caption_text(&texts.name, lang), &remark_texts(texts, lang))
    ]
}

pub(super) fn row(scene: &Scene, part: &Part, face: Face, texts: &Texts, lang: Lang) -> Svg {
    svg![rect("dg-row", part.rect, 5.0), line(scene, part, texts, part.rect, face.symbol, lang)]
}

pub(super) fn heading(part: &Part, title: &Caption, lang: Lang) -> Svg {
    text("dg-column-title", part.rect.x + 2.0, part.rect.y + 13.5, caption_text(title, lang))
}

/// An icon, a name, a detail if it fits, and at the right end the pods.
fn line(scene: &Scene, part: &Part, texts: &Texts, area: Rect, icon: Symbol, lang: Lang) -> Svg {
    let (x, y, right) = (area.x + 28.0, area.center().y, area.right() - 8.0);
    let count = texts.details.iter().find_map(|caption| match caption {
        Caption::PodsReady(ready, all) | Caption::ReadyOf(ready, all) => Some(format!("{ready}/{all}")),
        _ => None,
    });
    let (end, pods) = match (&part.cells, count) {
        (Some(cells), _) => (cells.at.x, dots(cells)),
        (None, Some(count)) => (right - ems(&count) * SMALL, text_to("dg-detail dg-count", right, y + 4.5, count)),
        (None, None) if part.is_fold() => (right - 2.0, path("dg-fold", format!("M{} {}l4 4-4 4", n(right - 4.0), n(y - 4.0)))),
        (None, None) => (right, Svg::default()),
    };
    let is_short = ems(&caption_text(&texts.name, lang)) * BOLD <= end - x - 8.0;
    let (class, size) = if part.is_tile() && is_short { ("dg-title", BOLD) } else { ("dg-small-name", SMALL) };
    let is_detail =
        |caption: &&Caption| !matches!(caption, Caption::PodsReady(..) | Caption::ReadyOf(..) | Caption::Port(_) | Caption::JoinedByName);
    let detail = texts.details.iter().find(is_detail).map_or_default(|caption| caption_text(caption, lang));
    let details: Vec<String> = detail.split(" · ").filter(|words| !words.is_empty()).map(str::to_owned).collect();
    // What is wrong matters more than the whole name.
    let status = details.first().filter(|_| part.health >= Health::Look).map_or(0.0, |status| ems(status) * SMALL + 9.0);
    let room = end - x - 8.0;
    let name = name_within(scene, part, if room - status >= MIN_NAME_WIDTH { room - status } else { room }, size, lang);
    let room = end - x - ems(&name) * size - 16.0;
    let shortened = || details.first().filter(|_| status > 0.0 && room >= MIN_REASON_WIDTH).map(|words| fit(words, room, SMALL));
    let detail = fitting(&details, room).or_else(shortened);
    svg![
        sign(part, icon, area.x + 14.0, y),
        text(class, x, y + 4.5, name),
        detail.map(|words| text_to("dg-detail", end - 8.0, y + 4.5, words)),
        pods
    ]
}

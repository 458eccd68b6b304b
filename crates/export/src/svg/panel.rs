//! Paints the parts of the application level: the stages of a pod's start, and panels with settings.

use porthole_base::i18n::Lang;
use porthole_base::visible::reveal_for_page;
use porthole_layout::diagram::chips::{HIGH, SMALL};
use porthole_layout::geometry::Rect;
use porthole_layout::measure::{BOLD, HEAVY, ems, wrap};
use porthole_layout::scene::{Caption, Drawn, Face, Figure, Health, Part, Setting, Texts};

use crate::captions::caption_text;
use crate::svg::chip::{fit, fit_name, fitting};
use crate::svg::face::frame;
use crate::svg::icon;
use crate::svg::shapes::{circle, n, path, rect, text, text_at};
use crate::svg::tree::{Svg, svg};

/// Where the limit is along a bar, which leaves room for what exceeds it.
const LIMIT: f32 = 0.7;
/// The width of an em in the largest words.
const LARGE_EM: f32 = 20.0 * HEAVY;

pub(super) fn stage(part: &Part, name: &Caption, lang: Lang) -> Svg {
    let (area, x, y) = (part.rect, part.rect.center().x, part.rect.y + 10.0);
    let whole = caption_text(name, lang);
    let name =
        std::iter::once(whole.as_str()).chain(whole.split(' ').next()).find(|name| ems(name) * SMALL * HEAVY <= area.w).map(str::to_owned);
    svg![
        path("dg-stage-line", format!("M{} {}h{}", n(area.x), n(y), n(area.w))),
        if part.health == Health::Unknown { circle("dg-stage-open", x, y, 6.5) } else { icon::state(part.health, Drawn::Seen, x, y) },
        name.map(|name| text_at("dg-detail dg-stage-name", x, y + 25.0, name))
    ]
}

pub(super) fn panel(part: &Part, face: Face, texts: &Texts, lang: Lang) -> Svg {
    let area = part.rect;
    let title = caption_text(&texts.name, lang);
    let details: Vec<String> = texts.details.iter().map(|detail| caption_text(detail, lang)).collect();
    let (x, room) = (area.x + Face::INDENT, area.w - face.head.beside_name(1));
    let line = area.w - Face::INDENT - 8.0;
    let detail = fitting(&details, line).or_else(|| Some(fit(details.first()?, line, SMALL)));
    let (first_line, second_line) = match Face::wrapped_name(texts, area.w) {
        Some([first, second]) => (reveal_for_page(&first), Some(reveal_for_page(&second))),
        None => (fit_name(&title, room, BOLD), None),
    };
    let (left, y) = if second_line.is_some() { (area.x + Face::PAD, area.y + Face::LINE) } else { (x, area.y) };
    let reason = part.reason().map(|words| large_words(&reveal_for_page(words.get(lang)), Rect { y: y + HIGH, ..area }));
    let top = area.y + Face::panel_head(texts, area.w);
    svg![
        frame(part, face, area.y + 16.0),
        text("dg-title", x, area.y + 20.5, first_line),
        second_line.map(|words| text("dg-title", left, y + 20.5, words)),
        detail.map(|words| text("dg-detail", left, y + 37.5, words)),
        reason,
        rows(part, &texts.settings, top, lang)
    ]
}

/// The words of a cause, in two smaller lines if one is too short for them.
fn large_words(words: &str, area: Rect) -> Svg {
    let (x, room) = (area.x + Face::PAD, area.w - 2.0 * Face::PAD);
    if ems(words) * LARGE_EM <= room {
        return text("dg-reason is-large", x, area.y + 22.0, words.to_owned());
    }
    let lines = wrap(words, room / Face::REASON_EM);
    let Some((first, rest)) = lines.split_first() else { return Svg::default() };
    let line = |y: f32, words: &str| text("dg-reason", x, area.y + y, fit(words.trim_end(), room, Face::REASON_EM));
    if rest.is_empty() { line(20.0, first) } else { svg![line(12.0, first), line(12.0 + Face::LINE, &rest.concat())] }
}

/// The failing settings on the card of a cause.
pub(super) fn callout(part: &Part, settings: &[Setting], lang: Lang) -> Svg {
    svg![rect("dg-box", part.rect, 5.0), rows(part, settings, part.rect.y, lang)]
}

/// The settings of a part, from `y` downwards.
fn rows(part: &Part, settings: &[Setting], mut y: f32, lang: Lang) -> Svg {
    let mut rows = Vec::new();
    for setting in settings {
        let h = setting.height(part.rect.w);
        if setting.is_failing && part.is_card() {
            rows.push(rect("dg-failing", Rect { x: part.rect.x + 5.0, y, w: part.rect.w - 10.0, h: h - 2.0 }, 4.0));
        }
        rows.push(row(setting, Rect { y, h, ..part.rect }, lang));
        y += h;
    }
    Svg::List(rows)
}

fn row(setting: &Setting, area: Rect, lang: Lang) -> Svg {
    let (left, indent) = (area.x + Face::PAD, setting.indent(area.w));
    let class = if setting.is_failing { "dg-field is-failing" } else { "dg-field" };
    let line = |(at, words): (usize, String)| text(class, left + indent, area.y + 15.0 + at as f32 * Face::LINE, words);
    let track = Rect {
        x: left + indent,
        y: area.bottom() - setting.figure.as_ref().map_or(0.0, Figure::height),
        w: area.w - 2.0 * Face::PAD - indent,
        h: 16.0,
    };
    svg![
        (indent > 0.0).then(|| text("dg-field dg-field-label", left, area.y + 15.0, reveal_for_page(setting.label.get(lang)))),
        setting.lines(area.w, lang).into_iter().enumerate().map(line).collect::<Svg>(),
        setting.figure.as_ref().map(|figure| match figure {
            Figure::Bar { taken, wanted, limit } => bar(*taken, *wanted, limit.get(lang), track),
            Figure::Requests(failures) => requests(failures, track),
        })
    ]
}

fn bar(taken: u32, wanted: u32, limit: &str, track: Rect) -> Svg {
    let width = |permille: u32| (track.w * LIMIT * permille as f32 / 1000.0).min(track.w);
    svg![
        rect("dg-meter-ground", Rect { w: width(1000), ..track }, 3.0),
        rect("dg-wanted", Rect { w: width(taken.saturating_add(wanted)), ..track }, 3.0),
        rect("dg-meter-bar", Rect { w: width(taken), ..track }, 3.0),
        path("dg-meter-end", format!("M{} {}v22", n(track.x + width(1000)), n(track.y - 3.0))),
        text_at("dg-field", track.x + width(1000), track.bottom() + 16.0, limit.to_owned())
    ]
}

/// A failed request is also higher, so that colour is not the only sign.
fn requests(failures: &[bool], track: Rect) -> Svg {
    let pitch = (track.w / failures.len().max(1) as f32).min(14.0);
    let mark = |(at, has_failed): (usize, &bool)| {
        let (class, h) = if *has_failed { ("dg-failed-request", track.h) } else { ("dg-cell", track.h * 0.55) };
        rect(class, Rect { x: track.x + at as f32 * pitch, y: track.bottom() - h, w: pitch * 0.75, h }, 1.5)
    };
    failures.iter().enumerate().map(mark).collect()
}

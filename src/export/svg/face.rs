//! Paints the card that every level uses: the icon of its role, its name and label, and one sign of its health.

use crate::base::i18n::Lang;
use crate::export::captions::caption_text;
use crate::export::svg::chip::{fit, fitting};
use crate::export::svg::icon;
use crate::export::svg::names::name_within;
use crate::export::svg::shapes::{circle, n, path, rect, text, text_at};
use crate::export::svg::symbols::symbol;
use crate::export::svg::tile::dots;
use crate::export::svg::tree::{Svg, svg};
use crate::layout::diagram::chips::{HIGH, SMALL};
use crate::layout::geometry::Rect;
use crate::layout::measure::{BOLD, HEAVY, ems, wrap};
use crate::layout::scene::{Caption, Face, Format, Health, Part, Scene, Symbol};

/// Room for the words before a bar.
const BAR_WORDS: f32 = 142.0;

/// The border, the icon at the height `y`, and the dot of a healthy card.
pub(super) fn frame(part: &Part, face: Face, y: f32) -> Svg {
    let area = part.rect;
    let is_outside = face.is_outside || face.symbol == Symbol::Outside;
    svg![
        rect(if is_outside { "dg-box is-outside" } else { "dg-box" }, area, 8.0),
        sign(part, face.symbol, area.x + 17.0, y),
        part.cells.is_none().then(|| ready_dot(part))
    ]
}

pub(super) fn ready_dot(part: &Part) -> Svg {
    (part.health == Health::Ok).then(|| circle("dg-ready", part.rect.right() - 3.0, part.rect.y + 3.0, 4.0)).into()
}

/// The icon of the role, with a badge for a fault.
pub(super) fn sign(part: &Part, icon: Symbol, x: f32, y: f32) -> Svg {
    svg![symbol(icon, x, y), (part.health >= Health::Look).then(|| icon::badge(part.health, x + 6.0, y + 5.0))]
}

/// The reason on the card of a cause. It is smaller where it would not fit.
pub(super) fn reason(part: &Part, x: f32, baseline: f32, lang: Lang) -> Svg {
    let Some(words) = part.reason().map(|caption| caption_text(caption, lang)) else { return Svg::default() };
    let room = part.rect.right() - x - 4.0;
    if ems(&words) * Face::REASON_EM <= room {
        text("dg-reason", x, baseline, words)
    } else {
        text("dg-reason is-small", x, baseline, fit(&words, room, SMALL * HEAVY))
    }
}

pub(super) fn card(scene: &Scene, part: &Part, face: Face, lang: Lang) -> Svg {
    let area = part.rect;
    let titles = titles(scene, part, face, lang);
    let is_alone = area.h < HIGH || part.captions.len() == 1 && part.cells.is_none() && titles.len() == 1;
    // A callout may fill the card below its head.
    let middle = if is_alone { area.y + area.h.min(HIGH) / 2.0 } else { area.y + 14.5 };
    let opens = part.captions.last() == Some(&Caption::Fold(true));
    let mut painted = vec![frame(part, face, middle)];
    painted.extend(opens.then(|| path("dg-fold", format!("M{} {}l4 4-4 4", n(area.right() - 15.0), n(middle - 4.0)))));
    let mut baseline = middle + 4.5;
    for (title, indent) in titles.into_iter().zip([Face::INDENT, Face::PAD]) {
        painted.push(text("dg-title", area.x + indent, baseline, title));
        baseline += Face::LINE;
    }
    painted.extend((!is_alone).then(|| body(part, face, baseline, lang)));
    Svg::List(painted)
}

/// A name wraps if the layout has left room for that.
fn titles(scene: &Scene, part: &Part, face: Face, lang: Lang) -> Vec<String> {
    let Some(title) = part.captions.first() else { return Vec::new() };
    let name = caption_text(title, lang);
    let lines = Face::title_lines(Face::own_name(&name, face.shared_words), part.rect.w);
    let may_wrap = face.format == Format::Card || matches!(title, Caption::Product(_));
    if may_wrap && (lines.len() == 1 || part.rect.h > HIGH) {
        lines
    } else {
        vec![name_within(scene, part, part.rect.w - Face::INDENT - 4.0, BOLD, lang)]
    }
}

/// Everything below the name, from this baseline on.
fn body(part: &Part, face: Face, mut baseline: f32, lang: Lang) -> Svg {
    let (area, mut details, mut below) = (part.rect, Vec::new(), Vec::new());
    for caption in part.captions.iter().skip(1) {
        match caption {
            Caption::Fold(_) | Caption::JoinedByName => {}
            Caption::Reason(_) | Caption::NodePort(_) | Caption::CpuRequests(_) | Caption::MemoryRequests(_) => below.push(caption),
            Caption::Port(_) if part.captions.contains(&Caption::JoinedByName) => details.push(format!("≈{}", caption_text(caption, lang))),
            _ => details.push(caption_text(caption, lang)),
        }
    }
    let left = area.x + Face::PAD;
    let right = part.cells.as_ref().map_or(area.right(), |cells| cells.at.x) - 5.0;
    let may_wrap = face.format == Format::Box && below.is_empty() && baseline + Face::LINE < area.bottom();
    let lines = detail_lines(&details, right - left, may_wrap).into_iter().zip([baseline, baseline + Face::LINE]);
    let mut painted: Vec<Svg> = lines.map(|(words, y)| text("dg-detail", left, y, words)).collect();
    painted.extend(part.cells.as_ref().map(dots));
    for caption in below {
        baseline += caption.own_line();
        painted.push(match caption {
            Caption::CpuRequests(percent) | Caption::MemoryRequests(percent) => {
                bar(caption_text(caption, lang), *percent, Rect { x: left, w: area.w - 2.0 * Face::PAD, ..area }, baseline)
            }
            Caption::NodePort(ports) => badge(&Face::badge(ports), area, baseline),
            _ => reason(part, left, baseline, lang),
        });
    }
    Svg::List(painted)
}

/// The details that fit into one line, or else the first alone.
fn detail_lines(details: &[String], room: f32, may_wrap: bool) -> Vec<String> {
    let Some(first) = details.first() else { return Vec::new() };
    if let Some(line) = fitting(details, room) {
        return vec![line];
    }
    let lines = wrap(first, room / SMALL);
    if may_wrap && lines.len() == 2 {
        lines.iter().map(|line| fit(line.trim_end(), room, SMALL)).collect()
    } else {
        vec![fit(first.split(" · ").next().unwrap_or(first), room, SMALL)]
    }
}

fn badge(words: &str, area: Rect, baseline: f32) -> Svg {
    let words = fit(words.trim_end(), area.w - 2.0 * Face::PAD - 6.0, SMALL);
    let pill = Rect { x: area.x + Face::PAD - 2.0, y: baseline - 13.0, w: ems(&words) * SMALL + 8.0, h: 17.0 };
    svg![rect("dg-meter-ground", pill, 8.5), text_at("dg-small-name", pill.center().x, baseline, words)]
}

pub(super) fn bar(words: String, percent: u32, area: Rect, baseline: f32) -> Svg {
    let ground = Rect { x: area.x + BAR_WORDS, y: baseline - 8.0, w: area.w - BAR_WORDS, h: 8.0 };
    let filled = Rect { w: ground.w * percent.min(100) as f32 / 100.0, ..ground };
    svg![
        text("dg-detail", area.x, baseline, words),
        (ground.w > 16.0).then(|| svg![rect("dg-meter-ground", ground, 3.0), rect("dg-meter-bar", filled, 3.0)])
    ]
}

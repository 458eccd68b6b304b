//! Paints tiles: a box with a name, squares and meters.

use std::fmt::Write as _;

use crate::base::i18n::Lang;
use crate::export::captions::caption_text;
use crate::export::svg::decimal::hundredths;
use crate::export::svg::icon;
use crate::export::svg::parts::health_class;
use crate::export::svg::shapes::{n, path, rect, text, text_to};
use crate::export::svg::tree::{Svg, svg};
use crate::layout::geometry::Rect;
use crate::layout::measure::METER_WORDS;
use crate::layout::nodes::captions::{is_line, is_of_meter};
use crate::layout::nodes::level::Level;
use crate::layout::scene::{Caption, Cells, Health, Part};

/// Paints a tile. The pitch of its squares determines the level of detail.
pub fn tile(part: &Part, lang: Lang) -> Svg {
    let r = part.rect;
    let level = Level::of_pitch(part.cells.as_ref().map_or(7.0, |it| it.pitch));
    let name = part.captions.first().map(|it| caption_text(it, lang)).unwrap_or_default();
    let beside = part.captions.get(1).filter(|it| level.shows_ready_count() && !is_line(it) && !is_of_meter(it)).map(|it| short(it, lang));
    let lines = part.captions.iter().filter(|it| is_line(it)).enumerate();
    let middle = r.y + level.head * if level.is_rich() { 0.56 } else { 0.52 };
    let baseline = middle + level.name * 0.35;
    svg![
        rect("dg-box", r, (level.pad * 0.9).max(2.0)),
        (level.shows_ready_count() || part.health > Health::Ok).then(|| Svg::group(icon::state(part.health, part.presence, 0.0, 0.0))
            .with(
                "transform",
                format!("translate({} {}) scale({})", n(r.x + level.sign * 0.54), n(middle), hundredths(level.sign / 28.0))
            )),
        text(size_class(&level), r.x + level.sign, baseline, name),
        lines
            .map(|(i, line)| text(
                line_class(line),
                r.x + level.pad,
                r.y + level.head + level.line * (i as f32 + 0.7),
                caption_text(line, lang)
            ))
            .collect::<Svg>(),
        beside.map(|beside| text_to(
            if is_short(part) { "dg-tile-beside is-short" } else { "dg-tile-beside" },
            r.right() - level.pad,
            baseline,
            beside
        )),
        part.cells.iter().map(cells).collect::<Svg>()
    ]
}

/// Whether some of its pods are not ready.
fn is_short(part: &Part) -> bool {
    matches!(part.captions.get(1), Some(Caption::PodsReady(ready, all)) if ready < all)
}

/// Shortens a count of ready pods to `3/4`.
fn short(caption: &Caption, lang: Lang) -> String {
    match caption {
        Caption::PodsReady(ready, all) => format!("{ready}/{all}"),
        _ => caption_text(caption, lang),
    }
}

fn line_class(caption: &Caption) -> &'static str {
    if matches!(caption, Caption::Trouble(_)) { "dg-tile-trouble" } else { "dg-tile-line" }
}

fn size_class(level: &Level) -> &'static str {
    match level.name {
        12.0.. => "dg-tile-name is-rich",
        10.0.. => "dg-tile-name",
        6.0.. => "dg-tile-name is-small",
        _ => "dg-tile-name is-tiny",
    }
}

/// Paints the squares as one path per health, so that thousands of them need only a few elements.
pub fn cells(cells: &Cells) -> Svg {
    shapes(cells, outline)
}

/// Like [`cells`], with a dot for each healthy pod.
pub(super) fn dots(cells: &Cells) -> Svg {
    shapes(cells, |path, at, rank| match rank {
        Health::Ok => *path += &format!("M{} {}a{r} {r} 0 1 0 0 .1z", n(at.right()), n(at.center().y), r = n(at.w / 2.0)),
        _ => outline(path, at, rank),
    })
}

fn shapes(cells: &Cells, outline: fn(&mut String, Rect, Health)) -> Svg {
    let ranks = [Health::Ok, Health::Unknown, Health::Look, Health::Broken];
    let of_rank = |rank: Health| {
        let mut d = String::new();
        for (i, _) in cells.of.iter().enumerate().filter(|(_, (_, health))| *health == rank) {
            outline(&mut d, cells.rect(i), rank);
        }
        (!d.is_empty()).then(|| Svg::group(path("dg-cell", d)).with("class", format!("dg-cells {}", health_class(rank))))
    };
    ranks.into_iter().filter_map(of_rank).collect()
}

/// Appends one square's outline to `path`: a square if healthy, a triangle for a warning, a diamond if broken, hollow if unknown.
fn outline(path: &mut String, at: Rect, rank: Health) {
    let w = at.w;
    // Writing to a String cannot fail.
    let _ = match rank {
        Health::Ok => write!(path, "M{} {}h{w}v{w}h-{w}z", n(at.x), n(at.y), w = n(w)),
        Health::Unknown => {
            write!(path, "M{} {}h{w}v{w}h-{w}zm{i} {i}v{s}h{s}v-{s}z", n(at.x), n(at.y), w = n(w), i = n(w * 0.25), s = n(w * 0.5))
        }
        Health::Look => write!(path, "M{} {}l{h} {w}h-{w}z", n(at.x + w / 2.0), n(at.y), h = n(w / 2.0), w = n(w)),
        Health::Broken => write!(path, "M{} {}l{h} {h}-{h} {h}-{h}-{h}z", n(at.x + w / 2.0), n(at.y - w * 0.08), h = n(w * 0.58)),
    };
}

/// Paints a labelled bar, filled to `permille`. Above 100%, a tick marks the capacity.
pub fn meter(part: &Part, permille: u32, lang: Lang) -> Svg {
    let r = part.rect;
    let words = part.captions.first().map(|it| caption_text(it, lang));
    let x = r.x + if words.is_some() { METER_WORDS } else { 0.0 };
    let ground = Rect { x, y: r.center().y - 4.0, w: r.right() - x, h: 8.0 };
    let filled = Rect { w: ground.w * (permille.min(1000) as f32 / 1000.0), ..ground };
    let end = ground.x + ground.w * 1000.0 / permille.max(1) as f32;
    svg![
        words.map(|words| text("dg-meter-words", r.x, r.center().y + 3.8, words)),
        rect("dg-meter-ground", ground, 3.0),
        (permille > 0).then(|| rect("dg-meter-bar", filled, 3.0)),
        (permille > 1000).then(|| path("dg-meter-end", format!("M{} {}v14", n(end), n(ground.y - 3.0))))
    ]
}

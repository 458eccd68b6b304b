//! Paints the timeline: lanes, events and ticks.

use porthole_base::i18n::Lang;
use porthole_base::strings::truncate;
use porthole_layout::diagram::chips::SMALL;
use porthole_layout::geometry::Rect;
use porthole_layout::measure::SHOWN_CHARS;
use porthole_layout::scene::{Caption, Drawn, Health, Part, Scene};
use porthole_layout::timeline::NAMES;

use crate::captions::caption_text;
use crate::svg::chip::fit;
use crate::svg::icon;
use crate::svg::shapes::{circle, n, path, rect, text, text_at, text_to};
use crate::svg::tree::{Svg, svg};

const MIN_LABEL_WIDTH: f32 = 40.0;

/// Paints a lane with its name.
pub(crate) fn lane(part: &Part, name: &Caption, kind: &Caption, lang: Lang) -> Svg {
    let r = part.rect;
    let (name, detail) = (caption_text(name, lang), caption_text(kind, lang));
    svg![
        rect("dg-lane-ground", r, 6.0),
        icon::state(part.health, part.presence, r.x + 16.0, r.y + 20.0),
        text("dg-lane-name dg-mono", r.x + 31.0, r.y + 17.0, truncate(&name, SHOWN_CHARS)),
        text("dg-detail", r.x + 31.0, r.y + 32.0, truncate(&detail, SHOWN_CHARS + 6))
    ]
}

/// Paints an event as a point, or as a bar with an icon at its end if it has a duration.
pub(crate) fn mark(part: &Part) -> Svg {
    let r = part.rect;
    let y = r.center().y;
    let x = r.right() - r.h / 2.0;
    let bar = Rect { y: r.y, h: r.h, x: r.x + r.h / 4.0, w: r.w - r.h / 2.0 };
    svg![
        (r.w > r.h).then(|| rect("dg-mark-form", bar, 4.0)),
        if part.health == Health::Ok { circle("dg-mark-dot", x, y, 5.0) } else { icon::state(part.health, Drawn::Seen, x, y) }
    ]
}

/// What a mark stands for: along a bar, and beside a point as far as its neighbours leave room.
pub(super) fn mark_label(scene: &Scene, part: &Part, words: &str) -> Svg {
    if part.rect.w <= part.rect.h {
        return point_label(scene, part, words).into();
    }
    let room = part.rect.w - 2.0 * part.rect.h;
    (room >= MIN_LABEL_WIDTH).then(|| text("dg-mark-label", part.rect.x + 9.0, part.rect.center().y + 4.2, fit(words, room, SMALL))).into()
}

/// Paints a vertical line with its label: centred for an axis tick, to one side for the first sign of an incident.
pub(crate) fn tick(part: &Part, label: &Caption, clock: Option<&Caption>, lang: Lang) -> Svg {
    let r = part.rect;
    let first = caption_text(label, lang);
    if let Caption::FirstSign { before, .. } = label {
        let x = if *before { r.right() } else { r.x };
        let words =
            if *before { text_to("dg-sign-word", x - 6.0, r.y + 13.0, first) } else { text("dg-sign-word", x + 6.0, r.y + 13.0, first) };
        return svg![path("dg-sign-of", format!("M{} {}V{}", n(x), n(r.y + 2.0), n(r.bottom()))), words];
    }
    let middle = r.center().x;
    svg![
        path("dg-tick-line", format!("M{} {}V{}", n(middle), n(r.y + 32.0), n(r.bottom()))),
        text_at("dg-detail", middle, r.y + 12.0, first),
        clock.map(|clock| text_at("dg-tick-clock dg-mono", middle, r.y + 26.0, caption_text(clock, lang)))
    ]
}

/// A label is at the left of its point. The last point of a row can have it at the right.
fn point_label(scene: &Scene, point: &Part, words: &str) -> Option<Svg> {
    let (own, lane) = (point.rect, scene.parts.get(point.parent?)?.rect);
    let mut row = scene.parts.iter().filter(|other| other.parent == point.parent && other.rect.y == own.y).map(|other| other.rect);
    let left = own.x - row.clone().filter(|other| other.x < own.x).map(Rect::right).fold(lane.x + NAMES, f32::max) - 10.0;
    let right = if row.all(|other| other.x <= own.x) { lane.right() - own.right() - 10.0 } else { 0.0 };
    let y = own.center().y + 4.2;
    if left.max(right) < MIN_LABEL_WIDTH {
        return None;
    }
    Some(if right > left {
        text("dg-mark-label", own.right() + 3.0, y, fit(words, right, SMALL))
    } else {
        text_to("dg-mark-label", own.x - 3.0, y, fit(words, left, SMALL))
    })
}

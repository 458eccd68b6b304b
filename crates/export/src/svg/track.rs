//! Paints the lines in the band below a diagram: how far some pods got in their start, or the moments of an incident.

use porthole_base::i18n::Lang;
use porthole_layout::diagram::chips::SMALL;
use porthole_layout::measure::HEAVY;
use porthole_layout::scene::{Drawn, Health, Part, Passed, Texts};

use crate::captions::caption_text;
use crate::svg::chip::fit;
use crate::svg::icon;
use crate::svg::shapes::{circle, n, path, rect, text};
use crate::svg::tree::{Svg, svg};

pub(super) fn track(part: &Part, texts: &Texts, stages: &[Passed], lang: Lang) -> Svg {
    let (area, y) = (part.rect, part.rect.center().y);
    let Some((first, last)) = stages.first().zip(stages.last()) else { return Svg::default() };
    let stretch = |[from, to]: &[Passed; 2]| {
        let class = if from.health == Health::Unknown || to.health == Health::Unknown { "dg-note" } else { "dg-passed" };
        path(class, format!("M{} {}h{}", n(area.x + from.x), n(y), n(to.x - from.x)))
    };
    let dot = |stage: &Passed| match stage.health {
        Health::Ok => circle("dg-ready", area.x + stage.x, y, 3.5),
        Health::Unknown => circle("dg-stage-open", area.x + stage.x, y, 3.5),
        health => icon::state(health, Drawn::Seen, area.x + stage.x, y),
    };
    let after = area.x + last.x + 14.0;
    svg![
        rect("dg-row", area, 5.0),
        text("dg-small-name", area.x + 4.0, y + 4.2, fit(&caption_text(&texts.name, lang), first.x - 16.0, SMALL)),
        stages.array_windows().map(stretch).collect::<Svg>(),
        stages.iter().map(dot).collect::<Svg>(),
        texts.details.first().map(|status| text(
            "dg-detail",
            after,
            y + 4.2,
            fit(&caption_text(status, lang), area.right() - after, SMALL * HEAVY)
        ))
    ]
}

/// Its time above its part of the line, and what happened below.
pub(super) fn moment(part: &Part, texts: &Texts, lang: Lang) -> Svg {
    let (area, middle) = (part.rect, part.rect.center());
    let line = |class, y: f32, caption| text(class, middle.x, y, fit(&caption_text(caption, lang), area.w - 8.0, SMALL * HEAVY));
    let dot = match part.health {
        Health::Unknown => circle("dg-stage-open", middle.x, middle.y, 4.5),
        health => icon::state(health, Drawn::Seen, middle.x, middle.y),
    };
    svg![
        rect("dg-row", area, 5.0),
        path("dg-time-line", format!("M{} {}h{}", n(area.x), n(middle.y), n(area.w))),
        dot,
        texts.details.first().map(|time| line("dg-remark", middle.y - 13.0, time)),
        line("dg-detail", middle.y + 22.0, &texts.name)
    ]
}

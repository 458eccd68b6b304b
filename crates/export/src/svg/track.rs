//! Paints how far some pods got in their start.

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

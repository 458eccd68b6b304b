//! Paints the content of a part, and names its CSS classes.

use porthole_base::i18n::Lang;
use porthole_layout::scene::{Caption, Drawn, Format, Health, Part, Scene, Shape};
use porthole_model::part::PartId;

use crate::captions::caption_text;
use crate::svg::tree::{Svg, svg};
use crate::svg::{band, card, chip, face, gauge, head, overview, panel, section, timeline};

/// The children of a part's element.
pub fn content(scene: &Scene, part: &Part, lang: Lang) -> Svg {
    match part.shape {
        Shape::Section if scene.is_fitted() && matches!(part.id, PartId::Group { .. }) => overview::heading(part, lang),
        Shape::Section => section::section(part, lang),
        Shape::Card => card::card(part, lang),
        Shape::Client => head::client(part, lang),
        Shape::Endpoint => head::endpoint(part, lang),
        Shape::Gauge { members, alive, needed } => gauge::gauge(scene, part, (members, alive, needed), lang),
        Shape::Meter { permille } => {
            part.captions.iter().map(|words| face::bar(caption_text(words, lang), permille / 10, part.rect, part.rect.y + 12.0)).collect()
        }
        Shape::Lane => timeline::lane(part, lang),
        Shape::Mark => svg![timeline::mark(part), timeline::mark_label(scene, part, lang)],
        Shape::Tick => timeline::tick(part, lang),
        Shape::Band if part.is_tile() => overview::tile(scene, part, lang),
        Shape::Band => band::band(scene, part, lang),
        Shape::Chip => chip::chip(part, lang),
        Shape::Callout if matches!(part.captions.first(), Some(Caption::Setting(_))) => panel::callout(part, lang),
        Shape::Callout => band::callout(part, lang),
        Shape::Label => band::label(part, lang),
        Shape::App(face) => match face.format {
            Format::Card => face::card(scene, part, face, lang),
            Format::Panel => panel::panel(part, face, lang),
            Format::Stage => panel::stage(part, lang),
            Format::Row => overview::row(scene, part, face, lang),
        },
    }
}

pub fn health_class(health: Health) -> &'static str {
    match health {
        Health::Ok => "is-ok",
        Health::Unknown => "is-unknown",
        Health::Look => "is-look",
        Health::Broken => "is-broken",
    }
}

pub(crate) fn presence_class(presence: Drawn) -> &'static str {
    match presence {
        Drawn::Seen => "",
        Drawn::Inferred => "is-inferred",
        Drawn::Absent => "is-absent",
        Drawn::NotShown => "is-not-shown",
    }
}

/// Whether a shape is painted below the edges.
pub fn is_ground(shape: Shape) -> bool {
    matches!(shape, Shape::Band | Shape::Section | Shape::Lane | Shape::Tick)
}

pub(crate) fn shape_class(shape: Shape) -> &'static str {
    match shape {
        Shape::Section => "dg-section",
        Shape::Card => "dg-card",
        Shape::Client => "dg-is-client",
        Shape::Endpoint => "dg-is-endpoint",
        Shape::Gauge { .. } => "dg-gauge",
        Shape::Meter { .. } => "dg-meter",
        Shape::Lane => "dg-lane",
        Shape::Mark => "dg-mark",
        Shape::Tick => "dg-tick",
        Shape::Band => "dg-group dg-band",
        Shape::Chip => "dg-card dg-chip",
        Shape::Callout => "dg-callout",
        Shape::Label => "dg-label",
        Shape::App(_) => "dg-card dg-app",
    }
}

/// Joins class names, without the empty ones.
pub(crate) fn classes(names: &[&str]) -> String {
    names.iter().copied().filter(|it| !it.is_empty()).collect::<Vec<_>>().join(" ")
}

/// The classes for the shape, health and presence of a part.
pub fn part_classes(part: &Part) -> String {
    classes(&["dg-part", shape_class(part.shape), health_class(part.health), presence_class(part.presence)])
}

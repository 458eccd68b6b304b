//! Paints the content of a part, and names its CSS classes.

use porthole_base::i18n::Lang;
use porthole_layout::scene::{Callout, Content, Drawn, Format, Health, Part, Scene};
use porthole_model::part::PartId;

use crate::captions::caption_text;
use crate::svg::shapes::rect;
use crate::svg::tree::{Svg, svg};
use crate::svg::{band, card, chip, face, frame, gauge, head, overview, panel, section, timeline, track};

/// The children of a part's element.
pub fn content(scene: &Scene, part: &Part, lang: Lang) -> Svg {
    let painted = match &part.content {
        Content::Frame(own) => frame::frame(part, own, lang),
        Content::Moment(texts) => track::moment(part, texts, lang),
        Content::Track(texts, stages) => track::track(part, texts, stages, lang),
        Content::Card(face, texts) => match face.format {
            Format::Card => face::card(scene, part, *face, texts, lang),
            Format::Panel => panel::panel(part, *face, texts, lang),
            Format::Stage => panel::stage(part, &texts.name, lang),
            Format::Row => overview::row(scene, part, *face, texts, lang),
        },
        Content::Chip(texts) => chip::chip(part, texts, lang),
        Content::Band(None) => rect("dg-holder", part.rect, 0.0).with("fill", "none"),
        Content::Band(Some(heading)) if part.is_tile() => overview::tile(scene, part, heading, lang),
        Content::Band(Some(heading)) => band::band(scene, part, heading, lang),
        Content::Section { title, .. } if scene.is_fitted() && matches!(part.id, PartId::Group { .. }) => {
            overview::heading(part, title, lang)
        }
        Content::Section { title, remark } => section::section(part, title, remark.as_ref(), lang),
        Content::Note(texts) => card::card(part, texts, lang),
        Content::Client(texts) => head::client(part, &texts.name, lang),
        Content::Endpoint { is_balanced, address } => head::endpoint(part, *is_balanced, address.as_deref(), lang),
        Content::Gauge(quorum) => gauge::gauge(scene, part, quorum, lang),
        Content::Meter { label, permille } => face::bar(caption_text(label, lang), permille / 10, part.rect, part.rect.y + 12.0),
        Content::Callout(Callout::Mismatch(mismatch)) => band::callout(part, mismatch, lang),
        Content::Callout(Callout::Settings(settings)) => panel::callout(part, settings, lang),
        Content::Label(label) => band::label(part, label, lang),
        Content::Lane { name, kind } => timeline::lane(part, name, kind, lang),
        Content::Mark(texts) => svg![timeline::mark(part), timeline::mark_label(scene, part, &caption_text(&texts.name, lang))],
        Content::Tick { label, clock } => timeline::tick(part, label, clock.as_ref(), lang),
        Content::Hidden => Svg::default(),
    };
    if part.letter.is_some() { svg![painted, frame::letter_of(part)] } else { painted }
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

fn content_class(content: &Content) -> &'static str {
    match content {
        Content::Section { .. } => "dg-section",
        Content::Note(_) => "dg-card",
        Content::Client(_) => "dg-is-client",
        Content::Endpoint { .. } => "dg-is-endpoint",
        Content::Gauge(_) => "dg-gauge",
        Content::Meter { .. } => "dg-meter",
        Content::Lane { .. } => "dg-lane",
        Content::Mark(_) => "dg-mark",
        Content::Tick { .. } => "dg-tick",
        Content::Band(_) => "dg-group dg-band",
        Content::Frame(_) => "dg-step-frame",
        Content::Track(..) => "dg-track",
        Content::Moment(_) => "dg-moment",
        Content::Chip(_) => "dg-card dg-chip",
        Content::Callout(_) => "dg-callout",
        Content::Label(_) => "dg-label",
        Content::Card(..) => "dg-card dg-app",
        Content::Hidden => "",
    }
}

/// Joins class names, without the empty ones.
pub(crate) fn classes(names: &[&str]) -> String {
    names.iter().copied().filter(|it| !it.is_empty()).collect::<Vec<_>>().join(" ")
}

/// The classes for the content, health and presence of a part.
pub fn part_classes(part: &Part) -> String {
    classes(&["dg-part", content_class(&part.content), health_class(part.health), presence_class(part.presence)])
}

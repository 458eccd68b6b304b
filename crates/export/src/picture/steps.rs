//! The numbers of an incident's steps in formats that have no markers.

use porthole_base::i18n::Lang;
use porthole_base::text;
use porthole_layout::diagram::{DiagramRequest, diagram_request, draw};
use porthole_layout::request::LayoutRequest;
use porthole_layout::scene::Scene;
use porthole_layout::steps::{Step, steps};
use porthole_session::report::Report;

use crate::captions::caption_text;
use crate::mermaid::mermaid;
use crate::picture::chain::{number, places};

/// Gives the parts the numbers of their steps, for formats without markers.
pub(crate) fn number_parts(scene: &mut Scene, steps: &[Step]) {
    let places = places(scene, steps);
    for (step, place) in &places {
        if let Some(part) = scene.parts.get_mut(place.part) {
            part.steps.push(number(&places, *step));
        }
    }
}

/// A number in a circle, or a dash for a step without one. Unicode has those up to 20.
pub(crate) fn circled(number: Option<usize>) -> String {
    let Some(number) = number else { return "–".to_owned() };
    ('①'..='⑳').nth(number.saturating_sub(1)).map_or_else(|| number.to_string(), String::from)
}

/// The end of a Markdown report: the parts that the first incident touches, as a Mermaid chart. Empty without an incident.
pub fn markdown_map(report: &Report, lang: Lang) -> String {
    if report.diagnosis.incidents.is_empty() {
        return String::new();
    }
    let mut scene = draw(report, &DiagramRequest { only_focus: true, ..diagram_request(&LayoutRequest::default()) });
    number_parts(&mut scene, &steps(&report.diagnosis, 0));
    let title = text!("Diagram of the first incident", "首个故障的架构图").get(lang);
    // The chart escapes every backtick, so it cannot end the code block.
    format!("\n## {title}\n\n```mermaid\n{}```\n", mermaid(&scene, &|it| caption_text(it, lang), lang))
}

//! The printed result: the diagram, every incident with its evidence, and the notes. It is rendered only while printing.

use porthole_diagnose::result::incident::Incident;
use porthole_export::picture::chain::places;
use porthole_export::words;
use porthole_layout::geometry::Point;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::context::fetch_lines::want_lines;
use crate::ui::diagram::camera::Camera;
use crate::ui::diagram::file::scene_elements;
use crate::ui::diagram::legend::legend;
use crate::ui::diagram::overlay::chain;
use crate::ui::diagram::sheet::Sheet;
use crate::ui::incidents::card::printed_incident;
use crate::ui::incidents::strings as incidents;
use crate::ui::lesson::sheet::sheet;
use crate::ui::shell::strings as page;
use crate::ui::state::view::View;
use crate::ui::widgets::prose::prose;
use crate::ui::widgets::severity::severity_mark;

/// The printout; nothing unless the browser is printing.
pub(crate) fn handout(app: &App) -> Html {
    let Some(analysis) = app.state.analysis.clone().filter(|it| app.state.printing && it.summary.understood()) else {
        return Html::default();
    };
    if app.state.view == View::Lesson {
        return sheet(app);
    }
    let diagnosis = &analysis.summary.diagnosis;
    let scene = app.state.scene().unwrap_or_else(|| Sheet(analysis.scene.clone()));
    let (_, notes) = diagnosis.of_no_incident();
    let fact = |it: &porthole_explain::overview::Fact| html! { <div><dt>{ app.p(&it.label) }</dt><dd>{ app.p(&it.value) }</dd></div> };
    html! {
        <article key="handout" class="handout">
            <h1>{ app.t(page::RESULT) }{ " " }{ &analysis.summary.called }</h1>
            <dl class="handout-facts">{ for analysis.summary.facts.iter().map(fact) }</dl>
            if !scene.parts.is_empty() { { picture(app, &scene) } }
            if !diagnosis.incidents.is_empty() {
                <h2>{ app.p(&incidents::incident_counts(diagnosis.incidents.len(), notes.len())) }</h2>
                { for diagnosis.incidents.iter().enumerate().map(|(index, incident)| printed_incident(app, index, incident)) }
            }
            if !notes.is_empty() {
                <h2>{ app.t(incidents::NOTES) }</h2>
                <ul class="handout-notes">
                    { for notes.iter().filter_map(|index| analysis.finding(*index)).map(|it| html! { <li>{ severity_mark(app, it.severity) }{ " " }{ prose(&app.p(&it.title)) }</li> }) }
                </ul>
            }
            <p class="soft">{ "Porthole · " }{ app.p(&words::checked(&diagnosis.looked_at)) }</p>
        </article>
    }
}

/// The whole diagram, with the numbered steps of the open incident.
fn picture(app: &App, scene: &Sheet) -> Html {
    let steps = app.state.analysis.as_ref().zip(app.state.incident).map_or_default(|(analysis, incident)| analysis.chain(incident));
    let window = scene.size;
    let camera = Camera { corner: Point::default(), scale: 1.0, window };
    html! {
        <figure>
            <svg viewBox={camera.view_box()}>
                { scene_elements(scene, &camera.view_box(), app.lang()) }
                { chain(scene, &steps, &places(scene, &steps), camera) }
            </svg>
            <figcaption>{ legend(scene, app.lang()) }</figcaption>
        </figure>
    }
}

/// Fetches the lines that a printout quotes, because the browser does not wait for them when printing.
pub(crate) fn want_proofs(app: &App) {
    const MAX_FINDINGS: usize = 300;
    let Some(analysis) = app.state.analysis.clone() else { return };
    let all = analysis.summary.diagnosis.incidents.iter().flat_map(Incident::findings).take(MAX_FINDINGS);
    for span in all.filter_map(|at| analysis.finding(at)?.evidence.iter().next().map(|it| it.span)) {
        if let Some((first, _)) = analysis.lines_of(span) {
            want_lines(app, span.source.0, first, first + 1);
        }
    }
}

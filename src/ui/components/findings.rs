//! The diagnosis: the verdict, its reasons, other incidents and notes, then what could not be judged.

use yew::prelude::*;

use crate::report::SourceReport;
use crate::share::words::coverage;
use crate::ui::components::background::{has_many_unread_files, history, reasoning, unread_files};
use crate::ui::components::compared::compared;
use crate::ui::components::dismissal::dismissed;
use crate::ui::components::finding_note::finding_note;
use crate::ui::components::gaps::gaps;
use crate::ui::components::incident::{Telling, incident_card};
use crate::ui::components::overview::overview;
use crate::ui::components::secrets::secrets_card;
use crate::ui::components::shared_notice::shared_notice;
use crate::ui::components::trail::trail;
use crate::ui::components::verdict::{unexplained, verdict};
use crate::ui::components::whatif::weak_points;
use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::state::Column;
use crate::ui::state::msg::Msg;
use crate::ui::strings::incidents;

/// The verdict, and the column with its reasons. The style sheet sets the one over the whole page, the other beside the picture.
pub fn findings(app: &App) -> Html {
    let Some(analysis) = app.state.analysis.clone() else { return Html::default() };
    let diagnosis = &analysis.brief.diagnosis;
    let (posture, notes) = diagnosis.of_no_incident();
    let shown = app.state.shown_incident().map(|(at, _)| at);
    let comparing = !app.state.beside.is_empty();
    html! {
        <section key="findings" class="findings" aria-label={app.t(incidents::COLUMN)}>
            { verdict(app) }
            <div class="column reasons">
                <div class="reason">
                    if comparing { { compared(app) } }
                    { trail(app) }
                    { for shown.map(|index| incident_card(app, index, Telling::Reason)) }
                    { unexplained(app, &diagnosis.unexplained) }
                </div>
                <div class="others">
                    { for (0..diagnosis.incidents.len()).filter(|index| Some(*index) != shown).map(|index| incident_card(app, index, Telling::Headline)) }
                    { unread(app, &analysis.brief.sources) }
                    if !notes.is_empty() {
                        <h3 class="notes-heading">{ app.t(incidents::NOTES) }</h3>
                        { for notes.iter().map(|index| finding_note(app, Column::Findings, *index)) }
                    }
                    { secrets_card(app) }
                    { weak_points(app) }
                    { shared_notice(app) }
                    { gaps(app) }
                    if !posture.is_empty() {
                        <details class="gaps">
                            <summary><h3>{ icon(Glyph::Lock) }{ app.t(incidents::POSTURE) }<span class="count">{ posture.len() }</span></h3></summary>
                            <p class="soft">{ app.t(incidents::POSTURE_WHY) }</p>
                            { for posture.iter().map(|index| finding_note(app, Column::Findings, *index)) }
                        </details>
                    }
                    { dismissed(app) }
                    { overview(app) }
                    { history(app, &diagnosis.history) }
                    { unread_files(app, &analysis.brief.sources) }
                    { reasoning(app, &diagnosis.reasoning) }
                    if !comparing { { compared(app) } }
                    <p class="soft column-foot">{ app.p(&coverage(diagnosis.rules_run, &diagnosis.looked_at)) }</p>
                </div>
            </div>
        </section>
    }
}

/// Says that some of the text was not understood, and leads there.
fn unread(app: &App, sources: &[SourceReport]) -> Html {
    let is_folded = has_many_unread_files(sources);
    let issues = sources.iter().zip(0..).filter(|(source, _)| !is_folded || source.problem.is_none()).flat_map(|(source, index)| {
        source.blocks.iter().flat_map(move |block| block.issues.iter().filter(|it| !it.is_read()).map(move |issue| (index, issue.line)))
    });
    let mut issues = issues.peekable();
    let Some(&(source, line)) = issues.peek() else { return Html::default() };
    html! {
        <button type="button" class="unread" onclick={app.on(Msg::Open(source, Some((line, line))))}>
            { icon(Glyph::Look) }<span>{ app.p(&incidents::unread(issues.count())) }</span>
        </button>
    }
}

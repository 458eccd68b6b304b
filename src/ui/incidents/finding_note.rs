//! A single finding, folded to its title.

use porthole_diagnose::result::finding::Evidence;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::incidents::dismissal::dismiss;
use crate::ui::incidents::strings as incidents;
use crate::ui::state::Column;
use crate::ui::state::msg::Msg;
use crate::ui::widgets::command::steps;
use crate::ui::widgets::diff::diff;
use crate::ui::widgets::evidence::evidence_list;
use crate::ui::widgets::prose::{Seen, linked, prose};
use crate::ui::widgets::severity::{confidence_tag, severity_mark};

/// The title and, when unfolded, the reason, evidence, fix and commands. `index` is the finding's index in the report.
pub(crate) fn finding_note(app: &App, column: Column, index: usize) -> Html {
    let Some(analysis) = &app.state.analysis else { return Html::default() };
    let Some(finding) = analysis.finding(index) else { return Html::default() };
    let evidence: Vec<Evidence> = finding.evidence.iter().cloned().collect();
    // A sole finding is the answer, so it starts unfolded.
    let alone = analysis.summary.diagnosis.findings.len() == 1 && analysis.summary.diagnosis.troubled;
    // A new result folds every note, but must not hide a reason that is being typed.
    let has_form = column == Column::Findings && app.state.dismissing.as_ref().is_some_and(|(at, _)| *at == index);
    let open = has_form || app.state.unfolded.contains(&(column, index)) != alone;
    let part = analysis.explainable_part(finding).filter(|(part, _)| Some(part) != app.state.selected.as_ref());
    html! {
        <div key={index} class={classes!("note", open.then_some("is-open"))}>
            <button type="button" class="note-heading" onclick={app.on(Msg::Fold(column, index))} aria-expanded={open.to_string()}>
                { severity_mark(app, finding.severity) }
                <span>{ prose(&app.p(&finding.title)) }</span>
            </button>
            if open {
                <div class="note-body">
                    <p>{ linked(&app.p(&finding.why), &Seen::default()) }{ " " }{ confidence_tag(app, finding.confidence) }</p>
                    { evidence_list(app, &evidence, 3, true) }
                    <h4>{ app.t(incidents::FIX) }</h4>
                    <p>{ prose(&app.p(&finding.fix)) }</p>
                    { diff(app, finding) }
                    if !finding.next.is_empty() { { steps(app, &finding.next) } }
                    if column == Column::Findings { { dismiss(app, index, finding) } }
                    if let Some((part, drawn)) = part {
                        <button type="button" class="link-button" onclick={app.on(Msg::Select(Some(part)))}>
                            { icon(Glyph::Target) }{ app.t(incidents::show_label(drawn)) }
                        </button>
                    }
                </div>
            }
        </div>
    }
}

//! The two folds below the answer. The second is about the cluster if there is nothing to explain.

use porthole_base::i18n::Text;
use porthole_base::{phrase, text};
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_export::words;
use porthole_session::report::SourceReport;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::incidents::background::{history, reasoning, unread_files};
use crate::ui::incidents::card::reasons;
use crate::ui::incidents::gaps::gaps;
use crate::ui::incidents::notes::{all_errors, hardening, note_count, notes};
use crate::ui::incidents::overview::{ABOUT_CLUSTER, cluster_facts, overview};
use crate::ui::incidents::past::{further_stories, past_evidence};
use crate::ui::incidents::strings::DETAILS;
use crate::ui::incidents::trail::trail;
use crate::ui::incidents::verdict::copy_summary;

const CHECKED: Text = text!("What was checked", "检查了什么");

pub(super) fn folds(app: &App) -> Html {
    let Some(analysis) = &app.state.analysis else { return Html::default() };
    let diagnosis: &Diagnosis = &analysis.summary.diagnosis;
    let explanation = explanation(app, diagnosis);
    let has_explanation = explanation.is_some();
    html! {
        <div class="folds">
            if let Some(explanation) = explanation { { explanation } }
            { checked(app, diagnosis, &analysis.summary.sources, has_explanation) }
            if !has_explanation && !analysis.summary.facts.is_empty() {
                <details class="fold about-cluster"><summary>{ app.t(ABOUT_CLUSTER) }</summary>{ cluster_facts(app) }</details>
            }
        </div>
    }
}

fn explanation(app: &App, diagnosis: &Diagnosis) -> Option<Html> {
    if let Some((index, incident)) = app.state.shown_incident() {
        return Some(reasons(app, index, incident));
    }
    let past = diagnosis.leading_past_incident();
    let has_errors = diagnosis.incidents.is_empty() && !diagnosis.unexplained.is_empty();
    (past.is_some() || has_errors).then(|| {
        html! {
            <details class="fold incident-more">
                <summary>{ app.t(DETAILS) }</summary>
                if let Some((note, _)) = past { { past_evidence(app, note) } }
                if has_errors { { all_errors(app, &diagnosis.unexplained) } }
            </details>
        }
    })
}

fn checked(app: &App, diagnosis: &Diagnosis, sources: &[SourceReport], includes_cluster: bool) -> Html {
    let count = note_count(diagnosis);
    // An open or a past incident has the button in its own place.
    let offers_summary = diagnosis.incidents.is_empty() && diagnosis.leading_past_incident().is_none();
    html! {
        <details class="fold findings-more">
            <summary>
                { app.t(CHECKED) }
                if count > 0 { <span class="fold-count">{ app.p(&phrase!("{n} ‹note|notes›", "{n} 条其他提示", n = count)) }</span> }
            </summary>
            <p class="verdict-checked soft">{ app.p(&words::checked(&diagnosis.looked_at)) }</p>
            if offers_summary { { copy_summary(app) } }
            { notes(app, diagnosis) }
            { further_stories(app, diagnosis) }
            { trail(app) }
            { gaps(app) }
            { hardening(app, diagnosis) }
            { unread_files(app, sources) }
            { reasoning(app, &diagnosis.reasoning) }
            { history(app, &diagnosis.history) }
            if includes_cluster { { overview(app) } }
        </details>
    }
}

//! All about an incident: the fold of the open one, and a whole incident for print. The short form is in `answer.rs`.

use porthole_diagnose::result::answer::FixUrgency;
use porthole_diagnose::result::finding::Step;
use porthole_diagnose::result::incident::Incident;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::incidents::dismissal::dismiss;
use crate::ui::incidents::impact::{Rows, impact};
use crate::ui::incidents::sequence::what_happened;
use crate::ui::incidents::steps::{all_evidence, chain};
use crate::ui::incidents::verdict::{copy_summary, fix, meta};
use crate::ui::incidents::{headline_strings, strings as incidents};
use crate::ui::widgets::command::steps;
use crate::ui::widgets::fold::Fold;
use crate::ui::widgets::prose::prose;
use crate::ui::widgets::severity::{severity_class, severity_mark};

/// The fold with everything that the short answer leaves out.
pub(crate) fn reasons(app: &App, index: usize, incident: &Incident) -> Html {
    let content = {
        let app = app.clone();
        move |()| details(&app, index).unwrap_or_default()
    };
    html! {
        <div class={classes!("incident", "is-open", severity_class(incident.severity))}>
            <Fold key={index} class="fold incident-more" summary={app.t(incidents::DETAILS)} {content} />
        </div>
    }
}

fn details(app: &App, index: usize) -> Option<Html> {
    let analysis = app.state.analysis.as_ref()?;
    let incident = analysis.summary.diagnosis.incidents.get(index)?;
    let next = app.state.next_step();
    let is_shown = |step: &Step| next.first() == Some(step);
    let further: Vec<Step> = app.state.next_steps().into_iter().filter(|step| !is_shown(step)).cloned().collect();
    let has_more_fix = incident.answer.urgency != FixUrgency::Never && next.fix_of(incident).is_none_or(|fix| fix.is_cut());
    Some(html! {
        <>
            { copy_summary(app) }
            <h4>{ app.t(headline_strings::WHY) }</h4>
            { chain(app, index, incident, false) }
            { impact(app, incident, Rows::All) }
            { what_happened(app, incident) }
            if has_more_fix { { fix(app, incident) } }
            { alternatives(app, incident) }
            if !further.is_empty() {
                <h4>{ app.t(incidents::FURTHER) }</h4>
                { steps(app, &further) }
            }
            <h4>{ app.t(incidents::EVIDENCE) }</h4>
            { all_evidence(app, index, incident) }
            if let Some(root) = analysis.finding(incident.root) { { dismiss(app, incident.root, root) } }
        </>
    })
}

/// The whole incident with nothing folded.
pub(crate) fn printed_incident(app: &App, index: usize, incident: &Incident) -> Html {
    html! {
        <article key={index} class={classes!("incident", "is-open", severity_class(incident.severity))}>
            <h3 class="incident-heading">{ severity_mark(app, incident.severity) }{ " " }{ prose(&app.p(&incident.headline)) }</h3>
            { meta(app, index, incident) }
            { impact(app, incident, Rows::All) }
            <h4>{ app.t(headline_strings::WHY) }</h4>
            { chain(app, index, incident, true) }
            if !incident.settle.is_empty() {
                <h4>{ app.t(incidents::NEXT) }</h4>
                { steps(app, &incident.settle) }
            }
            { fix(app, incident) }
            { alternatives(app, incident) }
        </article>
    }
}

fn alternatives(app: &App, incident: &Incident) -> Html {
    if incident.alternatives.is_empty() {
        return Html::default();
    }
    html! {
        <>
            <h4>{ app.t(incidents::ALTERNATIVES) }</h4>
            <ul class="plain-list">{ for incident.alternatives.iter().map(|it| html! { <li>{ prose(&app.p(it)) }</li> }) }</ul>
        </>
    }
}

//! All incidents at a glance: severity, what is down and for how long. A row opens its incident.

use yew::prelude::*;

use crate::diagnose::incident::Incident;
use crate::ui::components::prose::prose;
use crate::ui::components::severity::{severity_class, severity_mark};
use crate::ui::context::App;
use crate::ui::state::msg::Msg;
use crate::ui::strings::{headline, incidents};

/// More rows would leave no room for the open incident.
const MAX_ROWS: usize = 6;

/// How many of `count` incidents have a row outside the fold.
pub const fn visible_rows(count: usize) -> usize {
    match count {
        0 | 1 => 0,
        2..=MAX_ROWS => count,
        _ => MAX_ROWS - 1,
    }
}

/// The list; nothing for a single incident.
pub fn incident_list(app: &App) -> Html {
    let Some(analysis) = &app.state.analysis else { return Html::default() };
    let all = &analysis.brief.diagnosis.incidents;
    let visible = visible_rows(all.len());
    if visible == 0 {
        return Html::default();
    }
    let rows = || all.iter().enumerate().map(|(index, incident)| row(app, index, incident));
    html! {
        <div class="incident-list">
            <p class="incident-count">{ app.p(&incidents::count(all.len())) }</p>
            <ol>{ for rows().take(visible) }</ol>
            if all.len() > visible {
                <details>
                    <summary>{ app.p(&incidents::more_incidents(all.len() - visible)) }</summary>
                    <ol>{ for rows().skip(visible) }</ol>
                </details>
            }
        </div>
    }
}

/// The open incident is an `.incident` further down, so its row is not.
fn row(app: &App, index: usize, incident: &Incident) -> Html {
    let is_open = app.state.shown_incident().is_some_and(|(at, _)| at == index);
    html! {
        <li key={index} class={if is_open { "is-current" } else { "incident" }}>
            <button type="button" class={classes!("incident-row", severity_class(incident.severity))}
                aria-current={is_open.then_some("true")} onclick={app.on(Msg::Incident(Some(index)))}>
                { severity_mark(app, incident.severity) }
                <span class="incident-title">{ prose(&app.p(&incident.headline)) }</span>
                if let Some(secs) = app.state.incident_age(index) {
                    <span class="incident-age">{ "≥ " }{ app.p(&headline::duration(secs)) }</span>
                }
            </button>
        </li>
    }
}

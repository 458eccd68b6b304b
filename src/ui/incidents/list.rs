//! All incidents at a glance: severity, what is down and for how long. A row opens its incident.

use yew::prelude::*;

use crate::diagnose::incident::Incident;
use crate::ui::context::App;
use crate::ui::incidents::{headline_strings, strings as incidents};
use crate::ui::state::msg::Msg;
use crate::ui::widgets::prose::prose;
use crate::ui::widgets::severity::{severity_class, severity_mark};

/// More rows would leave no room for the open incident.
const MAX_ROWS: usize = 6;
/// The rows in the fold at first, and how many each click adds. Every change of the page renders them, and an outage can have thousands.
const FIRST_FOLDED_ROWS: usize = 50;
const MORE_FOLDED_ROWS: usize = 500;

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
    html! {
        <div class="incident-list">
            <p class="incident-count">{ app.p(&incidents::count(all.len())) }</p>
            <ol>{ for all.iter().enumerate().take(visible).map(|(index, incident)| row(app, index, incident)) }</ol>
            if all.len() > visible {
                <details>
                    <summary>{ app.p(&incidents::more_incidents(all.len() - visible)) }</summary>
                    <FoldedRows app={app.clone()} from={visible} />
                </details>
            }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct FoldedRowsProps {
    app: App,
    /// The index of the first incident in the fold.
    from: usize,
}

#[component]
fn FoldedRows(props: &FoldedRowsProps) -> Html {
    let FoldedRowsProps { app, from } = props;
    let limit = use_state(|| FIRST_FOLDED_ROWS);
    let all = app.state.analysis.as_ref().map_or(&[][..], |it| &it.brief.diagnosis.incidents);
    let rows = all.iter().enumerate().skip(*from).take(*limit).map(|(index, incident)| row(app, index, incident));
    let left = all.len().saturating_sub(from + *limit);
    let onclick = Callback::from(move |_: MouseEvent| limit.set(*limit + MORE_FOLDED_ROWS));
    html! {
        <>
            <ol>{ for rows }</ol>
            if left > 0 { <button type="button" class="button is-quiet" {onclick}>{ app.p(&incidents::more_incidents(left)) }</button> }
        </>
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
                    <span class="incident-age">{ "≥ " }{ app.p(&headline_strings::duration(secs)) }</span>
                }
            </button>
        </li>
    }
}

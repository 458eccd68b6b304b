//! All incidents at a glance: severity, what is down and for how long. A row expands into its incident, and equal faults share one.

use std::rc::Rc;

use porthole_base::{phrase, text};
use porthole_diagnose::result::incident::Incident;
use porthole_diagnose::views::alike;
use porthole_diagnose::views::alike::Row;
use porthole_diagnose::views::namespace_filter::hidden_count;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::ids::ANSWER;
use crate::ui::incidents::{headline_strings, strings as incidents};
use crate::ui::state::msg::Msg;
use crate::ui::widgets::focus::focus;
use crate::ui::widgets::prose::prose;
use crate::ui::widgets::severity::{severity_class, severity_mark};

/// More rows would leave no room for the open incident.
const MAX_ROWS: usize = 6;
/// The rows in the fold at first, and how many each click adds. An outage can have thousands.
const FIRST_FOLDED_ROWS: usize = 50;
const MORE_FOLDED_ROWS: usize = 500;

/// How many of `count` incidents have a row outside the fold.
pub(crate) const fn visible_rows(count: usize) -> usize {
    match count {
        0 | 1 => 0,
        2..=MAX_ROWS => count,
        _ => MAX_ROWS - 1,
    }
}

/// The rows above and below the open incident. It takes the place of its own row, or follows the row that it shares with others.
pub(crate) fn rows_around_open(app: &App) -> (Html, Html) {
    let listed = app.state.listed_incidents();
    let (Some(analysis), Some((open, _)), 2..) = (&app.state.analysis, app.state.shown_incident(), listed.len()) else {
        return (Html::default(), Html::default());
    };
    let all = &analysis.summary.diagnosis.incidents;
    let rows = alike::rows_of(&analysis.summary.diagnosis, &|at| listed.binary_search(&at).is_ok());
    let (visible, folded) = rows.split_at(visible_rows(rows.len()).max(1).min(rows.len()));
    let folded: Vec<usize> = folded.iter().flat_map(|row| row.incidents.iter().copied()).collect();
    let place = visible.iter().position(|row| row.incidents.contains(&open));
    let (above, below) = visible.split_at(place.map_or(visible.len(), |at| at + 1));
    let (folded_above, folded_below) = if place.is_some() { (Vec::new(), folded) } else { (folded, Vec::new()) };
    let count_below = below.iter().map(|row| row.incidents.len()).sum::<usize>() + folded_below.len();
    let list = |rows: &[Row], folded: Vec<usize>| {
        let rows: Vec<Html> = rows.iter().filter(|row| row.incidents != [open]).map(|row| row_or_group(app, all, row)).collect();
        html! {
            <>
                if !rows.is_empty() { <ol>{ for rows }</ol> }
                if !folded.is_empty() {
                    <details>
                        <summary>{ app.p(&incidents::more_incidents(folded.len())) }</summary>
                        <FoldedRows app={app.clone()} incidents={folded} />
                    </details>
                }
            </>
        }
    };
    let upper = html! {
        <div class="incident-list">
            <p class="incident-total">
                <span class="incident-count">{ app.p(&incidents::count(listed.len())) }</span>
                if count_below > 0 { { " · " }{ app.p(&phrase!("{n} more below", "下方还有 {n} 起", n = count_below)) } }
            </p>
            { list(above, folded_above) }
        </div>
    };
    (upper, html! { if count_below > 0 { <div class="incident-list">{ list(below, folded_below) }</div> } })
}

/// Counts the incidents that the namespace filter hides, unless the headline does.
pub(super) fn hidden_notice(app: &App) -> Html {
    let count = app.state.hidden_incidents();
    html! {
        if count > 0 {
            <p class="hidden-incidents">
                if app.state.shown_incident().is_some() { { app.p(&hidden_count(count)) }{ " · " } }
                <button type="button" class="link-button" onclick={app.on(Msg::Namespace(None))}>{ app.t(text!("Show all incidents", "显示全部故障")) }</button>
            </p>
        }
    }
}

fn row_or_group(app: &App, all: &[Incident], Row { incidents, group }: &Row) -> Html {
    let Some((index, first)) = incidents.first().and_then(|at| Some((*at, all.get(*at)?))) else { return Html::default() };
    let Some(group) = group else { return row(app, index) };
    html! {
        <li key={index}>
            <details class="incident-group">
                <summary>
                    { letter(app, index) }{ severity_mark(app, first.severity) }{ " " }{ prose(&app.p(&group.title)) }
                    <span class="soft">{ prose(&app.p(&group.shared)) }</span>
                </summary>
                <FoldedRows app={app.clone()} incidents={incidents.clone()} />
            </details>
        </li>
    }
}

/// The letter that an incident has in the diagram while another one is open.
fn letter(app: &App, index: usize) -> Html {
    let letter = app.state.analysis.as_ref().and_then(|analysis| analysis.letter_of(index));
    html! { if let Some(letter) = letter { <span class="incident-letter" data-letter={letter.to_string()} /> } }
}

#[derive(PartialEq, Properties)]
struct FoldedRowsProps {
    app: App,
    /// The indices of the incidents in the fold.
    incidents: Vec<usize>,
}

#[component]
fn FoldedRows(props: &FoldedRowsProps) -> Html {
    let FoldedRowsProps { app, incidents: folded } = props;
    let limit = use_state(|| FIRST_FOLDED_ROWS);
    let rows = folded.iter().take(*limit).map(|index| row(app, *index));
    let left = folded.len().saturating_sub(*limit);
    let onclick = Callback::from(move |_: MouseEvent| limit.set(*limit + MORE_FOLDED_ROWS));
    html! {
        <>
            <ol>{ for rows }</ol>
            if left > 0 { <button type="button" class="button is-quiet" {onclick}>{ app.p(&incidents::more_incidents(left)) }</button> }
        </>
    }
}

fn row(app: &App, index: usize) -> Html {
    let is_open = app.state.shown_incident().is_some_and(|(at, _)| at == index);
    html! { <IncidentRow key={index} app={app.clone()} {index} {is_open} /> }
}

#[derive(Properties)]
struct IncidentRowProps {
    app: App,
    index: usize,
    is_open: bool,
}

/// Compares only what a row shows, so that a change of the diagram does not render hundreds of rows again.
impl PartialEq for IncidentRowProps {
    fn eq(&self, other: &Self) -> bool {
        let shown = |row: &Self| (row.app.state.analysis.as_ref().map(Rc::as_ptr), row.app.lang(), row.index, row.is_open);
        shown(self) == shown(other)
    }
}

/// The open incident has a row only inside a fold.
#[component]
fn IncidentRow(props: &IncidentRowProps) -> Html {
    let (app, index, is_open) = (&props.app, props.index, props.is_open);
    let Some(incident) = app.state.analysis.as_ref().and_then(|analysis| analysis.summary.diagnosis.incidents.get(index)) else {
        return Html::default();
    };
    // The clicked row disappears, so the focus moves to the answer first.
    let onclick = app.on_with(move |_: MouseEvent| {
        focus(ANSWER);
        Msg::Incident(Some(index))
    });
    html! {
        <li class={if is_open { "is-current" } else { "incident" }}>
            <button type="button" class={classes!("incident-row", severity_class(incident.severity))}
                aria-current={is_open.then_some("true")} {onclick}>
                if !is_open { { letter(app, index) } }
                { severity_mark(app, incident.severity) }
                <span class="incident-title">{ prose(&app.p(&incident.headline)) }</span>
                if let Some(secs) = app.state.incident_age(index) {
                    <span class="incident-age">{ "≥ " }{ app.p(&headline_strings::duration(secs)) }</span>
                }
            </button>
        </li>
    }
}

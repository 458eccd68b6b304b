//! The impact of an incident, what is at risk, and what still works.

use porthole_base::i18n::{Phrase, Text};
use porthole_diagnose::result::incident::Incident;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::incidents::strings as incidents;
use crate::ui::widgets::prose::prose;

/// Which sentences of each row to show.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Rows {
    /// The most important ones, for the verdict.
    First,
    /// Those that the verdict leaves out.
    Rest,
    /// All of them, for print.
    All,
}

/// A label with at least one sentence.
pub(crate) struct Row {
    class: &'static str,
    label: Text,
    /// The sentences, the most important first.
    pub phrases: Vec<Phrase>,
}

impl Row {
    pub(super) fn is_hit(&self) -> bool {
        self.label == incidents::HIT
    }
}

/// The rows that have something to say.
pub(crate) fn impact_rows(incident: &Incident, which: Rows) -> Vec<Row> {
    let row = |class: &'static str, label: Text, all: &[Phrase], first: usize| {
        let (skip, take) = match which {
            Rows::First => (0, first),
            Rows::Rest => (first, all.len()),
            Rows::All => (0, all.len()),
        };
        Row { class, label, phrases: all.iter().skip(skip).take(take).cloned().collect() }
    };
    // The title of an outage may already say who notices.
    let is_in_title = which != Rows::All && incident.answer.short_impact.is_none();
    let rows = [
        row("is-hit", incidents::HIT, &incident.answer.impact, usize::from(!is_in_title)),
        row("is-risk", incidents::RISK, &incident.at_risk, 1),
        row("is-working", incidents::WORKS, &incident.still_works, 0),
    ];
    rows.into_iter().filter(|it| !it.phrases.is_empty()).collect()
}

/// The rows as a list; nothing if there are none.
pub(crate) fn impact(app: &App, incident: &Incident, which: Rows) -> Html {
    let numbers = if which == Rows::Rest { Vec::new() } else { number(app, incident).into_iter().collect() };
    impact_list(app, &impact_rows(incident, which), &numbers, which)
}

pub(super) fn impact_list(app: &App, rows: &[Row], numbers: &[usize], which: Rows) -> Html {
    if rows.is_empty() {
        return Html::default();
    }
    html! {
        <dl class={classes!("impact", (which == Rows::First).then_some("verdict-impact"))}>
            { for rows.iter().map(|row| html! {
                <div class={row.class}>
                    <dt>
                        { app.t(row.label) }
                        { for numbers.iter().filter(|_| row.is_hit()).map(|number| html! {
                            <span class="impact-number" aria-hidden="true" data-number={number.to_string()} />
                        }) }
                    </dt>
                    { for row.phrases.iter().map(|it| html! { <dd>{ prose(&app.p(it)) }</dd> }) }
                </div>
            }) }
        </dl>
    }
}

/// The number of the affected callers and routes, which are the last step.
fn number(app: &App, incident: &Incident) -> Option<usize> {
    let analysis = app.state.analysis.as_ref()?;
    let at = analysis.summary.diagnosis.incidents.iter().position(|other| other.root == incident.root)?;
    *app.state.step_numbers(at).get(incident.answer.effects.len() + 1)?
}

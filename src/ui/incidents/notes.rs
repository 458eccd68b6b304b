//! Findings outside any incident: notes grouped by rule, hardening advice, and errors that no rule explains.

use yew::prelude::*;

use crate::diagnose::diagnosis::Diagnosis;
use crate::diagnose::finding::Finding;
use crate::diagnose::unexplained::Unexplained;
use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::incidents::finding_note::finding_note;
use crate::ui::incidents::{strings as incidents, verdict_strings};
use crate::ui::state::Column;
use crate::ui::widgets::command::steps;
use crate::ui::widgets::evidence::{evidence_line, proof};
use crate::ui::widgets::prose::prose;
use crate::ui::widgets::severity::severity_mark;

/// How many unexplained errors are quoted outside the fold.
const MAX_QUOTED: usize = 3;

/// The notes, in one folded line. Next to an incident, unexplained errors are among them.
pub fn notes(app: &App, diagnosis: &Diagnosis) -> Html {
    let (_, notes) = diagnosis.notes();
    let errors: &[Unexplained] = if diagnosis.incidents.is_empty() { &[] } else { &diagnosis.unexplained };
    let count = notes.len() + errors.len();
    if count == 0 {
        return Html::default();
    }
    // Without an incident, a single note is the answer.
    let is_answer = diagnosis.troubled && diagnosis.incidents.is_empty() && count == 1;
    html! {
        <details class="fold notes" open={is_answer}>
            <summary>{ app.t(incidents::NOTES) }<span class="count">{ count }</span></summary>
            { by_rule(app, diagnosis, &notes) }
            if !errors.is_empty() {
                <section class="unexplained">{ errors_heading(app, errors) }{ for errors.iter().map(|it| error(app, it)) }</section>
            }
        </details>
    }
}

/// The findings about hardening, folded.
pub fn hardening(app: &App, diagnosis: &Diagnosis) -> Html {
    let (posture, _) = diagnosis.of_no_incident();
    if posture.is_empty() {
        return Html::default();
    }
    html! {
        <details class="gaps">
            <summary><h3>{ icon(Glyph::Lock) }{ app.t(incidents::POSTURE) }<span class="count">{ posture.len() }</span></h3></summary>
            <p class="soft">{ app.t(incidents::POSTURE_WHY) }</p>
            { by_rule(app, diagnosis, &posture) }
        </details>
    }
}

/// The findings at these indices, with one line for each rule, in the order of the report.
fn by_rule(app: &App, diagnosis: &Diagnosis, indices: &[usize]) -> Html {
    let mut groups: Vec<(&Finding, Vec<usize>)> = Vec::new();
    for (index, finding) in indices.iter().filter_map(|index| Some((*index, diagnosis.findings.get(*index)?))) {
        match groups.iter_mut().find(|(first, _)| first.rule == finding.rule) {
            Some((_, members)) => members.push(index),
            None => groups.push((finding, vec![index])),
        }
    }
    groups.iter().map(|(first, members)| group(app, first, members)).collect()
}

fn group(app: &App, first: &Finding, members: &[usize]) -> Html {
    let all: Html = members.iter().map(|index| finding_note(app, Column::Findings, *index)).collect();
    if members.len() < 2 {
        return all;
    }
    html! {
        <details class="note-group">
            <summary>
                { severity_mark(app, first.severity) }
                <span>
                    { prose(&app.p(&first.title)) }{ " " }
                    <span class="count">{ app.p(&incidents::more_notes(members.len() - 1)) }</span>
                </span>
            </summary>
            { all }
        </details>
    }
}

/// The errors that no rule explains, for a text without incidents.
pub fn unexplained(app: &App, all: &[Unexplained]) -> Html {
    if all.is_empty() {
        return Html::default();
    }
    let quote = |it: &Unexplained| {
        html! {
            <div class="unexplained-quote">
                <p>{ app.p(&it.subject_and_count()) }</p>
                { proof(app, std::slice::from_ref(&it.evidence)) }
            </div>
        }
    };
    html! {
        <section class="unexplained">
            { errors_heading(app, all) }
            { for all.iter().take(MAX_QUOTED).map(quote) }
            <details class="incident-more">
                <summary>{ app.t(incidents::DETAILS) }</summary>
                { for all.iter().map(|it| error(app, it)) }
            </details>
        </section>
    }
}

fn errors_heading(app: &App, all: &[Unexplained]) -> Html {
    html! { <h3 class="notes-heading">{ app.t(verdict_strings::LIST) }<span class="count">{ all.len() }</span></h3> }
}

fn error(app: &App, it: &Unexplained) -> Html {
    html! {
        <div class="note is-open">
            <div class="note-body">
                <p>{ app.p(&it.subject_and_count()) }</p>
                { evidence_line(app, &it.evidence, false) }
                { steps(app, &it.next) }
            </div>
        </div>
    }
}

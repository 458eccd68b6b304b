//! Findings outside any incident: notes grouped by rule, hardening advice, and errors that no rule explains.

use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_diagnose::result::finding::Finding;
use porthole_diagnose::result::unexplained::Unexplained;
use porthole_export::words::UNEXPLAINED;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::incidents::finding_note::finding_note;
use crate::ui::incidents::strings as incidents;
use crate::ui::state::Column;
use crate::ui::widgets::command::steps;
use crate::ui::widgets::evidence::{evidence_line, proof};
use crate::ui::widgets::prose::prose;
use crate::ui::widgets::severity::severity_mark;

/// How many unexplained errors are quoted outside the fold.
const MAX_QUOTED: usize = 3;

/// Next to an incident, unexplained errors are among the notes.
fn errors_among_notes(diagnosis: &Diagnosis) -> &[Unexplained] {
    if diagnosis.incidents.is_empty() { &[] } else { &diagnosis.unexplained }
}

pub(super) fn note_count(diagnosis: &Diagnosis) -> usize {
    diagnosis.notes().1.len() + errors_among_notes(diagnosis).len()
}

/// The notes, each folded to its title; nothing if there are none.
pub(crate) fn notes(app: &App, diagnosis: &Diagnosis) -> Html {
    let (_, notes) = diagnosis.notes();
    html! {
        <>
            if !notes.is_empty() {
                <section class="fold-part notes">
                    <h3>{ app.t(incidents::NOTES) }<span class="count">{ notes.len() }</span></h3>
                    { by_rule(app, diagnosis, &notes) }
                </section>
            }
            { all_errors(app, errors_among_notes(diagnosis)) }
        </>
    }
}

/// The findings about hardening.
pub(crate) fn hardening(app: &App, diagnosis: &Diagnosis) -> Html {
    let (posture, _) = diagnosis.of_no_incident();
    if posture.is_empty() {
        return Html::default();
    }
    html! {
        <section class="fold-part">
            <h3>{ app.t(incidents::POSTURE) }<span class="count">{ posture.len() }</span></h3>
            <p class="soft">{ app.t(incidents::POSTURE_WHY) }</p>
            { by_rule(app, diagnosis, &posture) }
        </section>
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

/// The first errors that no rule explains, for a text without incidents.
pub(crate) fn unexplained(app: &App, all: &[Unexplained]) -> Html {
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
    html! { <div class="unexplained">{ for all.iter().take(MAX_QUOTED).map(quote) }</div> }
}

/// Every error that no rule explains, with its commands.
pub(super) fn all_errors(app: &App, all: &[Unexplained]) -> Html {
    html! {
        if !all.is_empty() {
            <section class="fold-part unexplained">
                <h3>{ app.t(UNEXPLAINED) }<span class="count">{ all.len() }</span></h3>
                { for all.iter().map(|it| error(app, it)) }
            </section>
        }
    }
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

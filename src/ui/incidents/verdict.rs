//! The top of the open incident's card: what is wrong, since when, the impact, and the fix or the next command.

use yew::prelude::*;

use crate::base::i18n::Phrase;
use crate::diagnose::finding::Step;
use crate::diagnose::incident::Incident;
use crate::diagnose::verdict::Verdict;
use crate::export::fix_parts::{FixPart, fix_parts};
use crate::export::words::{CHECKS, coverage};
use crate::export::wrap::columns;
use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::ids::incident_heading;
use crate::ui::incidents::impact::{Rows, impact, impact_rows};
use crate::ui::incidents::list::visible_rows;
use crate::ui::incidents::reply::reply;
use crate::ui::incidents::{headline_strings, strings as incidents};
use crate::ui::share::export::copies_summary;
use crate::ui::shell::strings as page;
use crate::ui::widgets::command::{command_line, steps};
use crate::ui::widgets::diff::hunks_of;
use crate::ui::widgets::prose::prose;
use crate::ui::widgets::severity::{confidence_text, severity_class, severity_mark, severity_text};

/// The columns of a headline that fit into two lines. A longer one is split, or gets a smaller font.
const LONG_HEADLINE: usize = 60;
/// Characters in a line of the column, in a wide font: of prose, and of the headline or a command.
const PROSE_COLUMNS: usize = 36;
const WIDE_COLUMNS: usize = 25;
/// Lines of text that fit into the first screen of a laptop, apart from labels and spacing.
const MAX_LINES: usize = 26;
/// Identifies the summary among the things that can be copied.
const COPIED: &str = "summary";

/// The verdict on the open incident, or on the whole text if there is none.
pub fn verdict(app: &App) -> Html {
    let Some(headline) = app.state.headline() else { return Html::default() };
    let shown = app.state.shown_incident();
    let (tone, mark) = match (headline.severity, headline.verdict) {
        (Some(severity), _) => (severity_class(severity), severity_mark(app, severity)),
        (None, Verdict::Healthy) => ("is-ok", icon(Glyph::Ok)),
        _ => ("is-unknown", icon(Glyph::Unknown)),
    };
    let step = app.state.next_steps().first().copied();
    let crowded = shown.is_some_and(|(_, incident)| is_crowded(app, incident, step));
    let checked = app.state.analysis.as_ref().map(|analysis| &analysis.brief.diagnosis).filter(|_| headline.verdict == Verdict::Healthy);
    let title = app.p(&headline.title);
    let (lead, rest) = split_title(&title);
    let long = (columns(lead) > LONG_HEADLINE).then_some("is-long");
    html! {
        <div class={classes!("verdict-card", tone, shown.is_some().then_some("has-reasons"), crowded.then_some("is-crowded"))}>
            <div class="verdict-title">
                { mark }
                <h3 id={incident_heading(shown.map_or(0, |(at, _)| at))} class={classes!(long)}>
                    { prose(lead) }
                    if !rest.is_empty() { <span class="verdict-reason">{ prose(rest) }</span> }
                </h3>
            </div>
            if let Some((index, incident)) = shown { { meta(app, index, incident) } }
            if let Some(why) = headline.why { <p class="verdict-why">{ prose(app.t(why)) }</p> }
            if let Some(checked) = checked { <p class="verdict-checked soft">{ app.p(&coverage(checked.rules_run, &checked.looked_at)) }</p> }
            if let Some((_, incident)) = shown { { impact(app, incident, Rows::First) } }
            { next(app, step) }
            if shown.is_none() { { copy_summary(app) } }
        </div>
    }
}

/// Splits a long title after the fault, so that the reason follows in plain type. A name alone before a colon is not the fault.
fn split_title(title: &str) -> (&str, &str) {
    let ends = [": ", "：", ", but ", "，但"]
        .into_iter()
        .flat_map(|mark| title.match_indices(mark).map(|(at, mark)| at + mark.trim_end_matches("but ").trim_end_matches('但').len()));
    let is_whole = |at: &usize| {
        let lead = title.get(..*at).unwrap_or_default();
        let states_fault =
            lead.split_whitespace().count() > 4 || lead.chars().filter(|it| !it.is_ascii()).count() > 6 || lead.contains(" is ");
        states_fault && lead.matches('`').count().is_multiple_of(2)
    };
    ends.filter(is_whole).min().filter(|_| columns(title) > LONG_HEADLINE).and_then(|at| title.split_at_checked(at)).unwrap_or((title, ""))
}

/// Whether the impact would push the command out of a laptop's first screen. The style sheet then shows the command first.
fn is_crowded(app: &App, incident: &Incident, step: Option<&Step>) -> bool {
    let lines = |phrase: &Phrase| phrase.en.len() / PROSE_COLUMNS + 1;
    let rows = impact_rows(app, incident, Rows::First);
    let impact: usize = rows.iter().flat_map(|row| &row.phrases).map(lines).sum();
    let root = app.state.analysis.as_ref().and_then(|it| it.finding(incident.root));
    let command = match step.filter(|_| !app.state.is_proved()) {
        Some(step) => step.command.len().div_ceil(WIDE_COLUMNS) + lines(&step.purpose),
        None => root.map_or(0, |it| lines(&it.fix) + 2 + 4 * it.edits().len()),
    };
    let list = app.state.analysis.as_ref().map_or(0, |it| visible_rows(it.brief.diagnosis.incidents.len()));
    let notice = if app.state.shared_by.is_some() { 5 } else { 0 };
    notice + list * 5 / 2 + incident.headline.en.len().div_ceil(WIDE_COLUMNS) + impact + command > MAX_LINES
}

/// `Critical · likely · for at least 12 min`.
pub fn meta(app: &App, index: usize, incident: &Incident) -> Html {
    html! {
        <p class="verdict-meta">
            { app.t(severity_text(incident.severity)) }{ " · " }{ app.t(confidence_text(incident.confidence)) }
            if let Some(secs) = app.state.incident_age(index) { { " · " }{ app.p(&headline_strings::lasting(secs)) } }
        </p>
    }
}

/// Copies a few lines for the incident channel.
pub fn copy_summary(app: &App) -> Html {
    let copied = app.state.copied.as_deref() == Some(COPIED);
    html! {
        <button type="button" class="link-button verdict-copy" onclick={copies_summary(app, COPIED)}>
            { icon(if copied { Glyph::Ok } else { Glyph::Copy }) }
            <span aria-live="polite">{ app.t(if copied { page::COPIED } else { headline_strings::COPY_SUMMARY }) }</span>
        </button>
    }
}

/// The next command with the field for its output. Once the cause is proved or no command is left, the fix comes first.
fn next(app: &App, step: Option<&Step>) -> Html {
    let check = |step: &Step| html! { <>{ steps(app, std::slice::from_ref(step)) }{ reply(app, step) }</> };
    match (step, app.state.shown_incident()) {
        (Some(step), _) if !app.state.is_proved() => {
            html! { <div class="verdict-next"><h4>{ app.t(incidents::NEXT) }</h4>{ check(step) }</div> }
        }
        (_, Some((_, incident))) => html! {
            <div class="verdict-next is-fix">
                { fix(app, incident) }
                if let Some(step) = step { <details class="verdict-checks"><summary>{ app.t(CHECKS) }</summary>{ check(step) }</details> }
            </div>
        },
        _ => Html::default(),
    }
}

/// The fix for the root cause: its diff, then its sentences with each command in full.
pub fn fix(app: &App, incident: &Incident) -> Html {
    let Some(root) = app.state.analysis.as_ref().and_then(|it| it.finding(incident.root)) else { return Html::default() };
    let text = app.p(&root.fix);
    let part = |part: FixPart<'_>| match part {
        FixPart::Prose(text) => html! { <p>{ prose(text) }</p> },
        FixPart::Command { line, makes_changes } => html! {
            <div class="fix-command">
                { command_line(app, line) }
                if makes_changes { <span class="tag is-look">{ icon(Glyph::Look) }{ app.t(incidents::CHANGES) }</span> }
            </div>
        },
    };
    html! {
        <>
            <h4>{ app.t(incidents::FIX) }</h4>
            { hunks_of(app, root) }
            { for fix_parts(&text).into_iter().map(part) }
        </>
    }
}

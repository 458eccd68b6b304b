//! The verdict: a card with the headline, and its answer below.

use porthole_base::i18n::Text;
use porthole_base::{phrase, text};
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_diagnose::result::headline::Subject;
use porthole_diagnose::result::incident::Incident;
use porthole_diagnose::result::verdict::Verdict;
use porthole_export::words::label;
use porthole_export::wrap::columns;
use porthole_session::report::excerpt::is_excerpt;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::ids::{ANSWER, incident_heading};
use crate::ui::incidents::answer::{fix_section, incident_answer, note_answer};
use crate::ui::incidents::cause_card::cause_card;
use crate::ui::incidents::headline_strings;
use crate::ui::incidents::next_step::next_step;
use crate::ui::incidents::notes::unexplained;
use crate::ui::incidents::past::{open_check, story};
use crate::ui::incidents::short_steps::short_steps;
use crate::ui::share::assistant::hand_over;
use crate::ui::share::export::copies_summary;
use crate::ui::shell::strings as page;
use crate::ui::state::headline::Headline;
use crate::ui::widgets::evidence::evidence_line;
use crate::ui::widgets::prose::prose;
use crate::ui::widgets::severity::{severity_class, severity_text};

/// The columns of a headline that fit into two lines. A longer one is split, or gets a smaller font.
const LONG_HEADLINE: usize = 60;
const NO_LOGS: Text = text!("No logs were pasted.", "没有粘贴日志。");
/// Identifies the summary among the things that can be copied.
const COPIED: &str = "summary";

/// The verdict on the open incident, or on the whole text if there is none.
pub(crate) fn verdict(app: &App) -> Html {
    let (Some(analysis), Some(headline)) = (&app.state.analysis, app.state.headline()) else { return Html::default() };
    let summary = &analysis.summary;
    let shown = app.state.shown_incident();
    let past = summary.diagnosis.leading_past_incident().filter(|_| shown.is_none());
    let is_all_clear = headline.verdict == Verdict::Healthy && past.is_none();
    // Ready pods can still fail their requests, so the card is not green.
    let is_only_ready = is_all_clear && summary.search.lacks_logs;
    let tone = match (headline.severity, headline.verdict) {
        (Some(_), _) if past.is_some() => "is-look",
        (Some(severity), _) => severity_class(severity),
        (None, Verdict::Healthy) if !is_only_ready => "is-ok",
        _ => "is-unknown",
    };
    let why = if is_only_ready { Some(NO_LOGS) } else { headline.why.filter(|_| past.is_none()) };
    let ready = if is_all_clear && !is_excerpt(&summary.sources) { summary.search.pod_count.ready } else { 0 };
    let title = app.p(&headline.title);
    let (lead, rest) = split_title(&title);
    let (breaks, other_effects) = shown.map_or_default(|(index, incident)| short_steps(app, index, incident));
    let long = (columns(lead) > LONG_HEADLINE).then_some("is-long");
    html! {
        <div class={classes!("verdict-answer", tone)} id={ANSWER} tabindex="-1">
            <div class={classes!("verdict-card", tone)}>
                <div class="verdict-title">
                    <h3 id={incident_heading(shown.map_or(0, |(at, _)| at))} class={classes!(long)}>
                        { prose(lead) }
                        if !rest.is_empty() { <span class="verdict-reason">{ prose(rest) }</span> }
                    </h3>
                </div>
                if let Some((index, incident)) = shown { { meta(app, index, incident) } }
                { breaks }
                if let Some(why) = why {
                    <p class="verdict-why">
                        if ready > 0 { { app.p(&phrase!("{n} ‹pod is|pods are› ready. {why}", "{n} 个 Pod 已就绪。{why}", n = ready, why = why.phrase())) } }
                        else { { prose(app.t(why)) } }
                    </p>
                }
                if let Some((_, answer)) = past { { open_check(app, answer) } }
            </div>
            <div class="verdict-body">
                if let Some((_, incident)) = shown {
                    { cause_card(app) }
                    { incident_answer(app, incident) }
                    { other_effects }
                } else {
                    { without_incident(app, &summary.diagnosis, &headline) }
                }
            </div>
        </div>
    }
}

fn without_incident(app: &App, diagnosis: &Diagnosis, headline: &Headline) -> Html {
    let subject = diagnosis.subject();
    let past = if let Subject::Past(_, answer) = subject { Some(answer) } else { None };
    html! {
        <>
            if let Some(answer) = past { { story(app, answer) } }
            if let Subject::Note(note) = subject { { note_answer(app, note) } }
            if !diagnosis.unjudged.is_empty() { <div class="unexplained">{ for diagnosis.unjudged.iter().map(|line| evidence_line(app, line, false)) }</div> }
            if diagnosis.incidents.is_empty() { { unexplained(app, &diagnosis.unexplained) } }
            if let Some(change) = diagnosis.last_change.as_ref().filter(|_| past.is_none()) { <p class="last-change">{ prose(&app.p(change)) }</p> }
            if past.is_some() { { copy_summary(app) } } else { { next_step(app, &app.state.next_step(), &[], headline.verdict == Verdict::Healthy) } }
            if past.is_none() && headline.verdict != Verdict::Healthy { { hand_over(app) } }
        </>
    }
}

/// Splits a long title after the fault, so that the reason follows in plain type. A name alone before a colon is not the fault.
pub(super) fn split_title(title: &str) -> (&str, &str) {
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

/// `Critical · likely · for at least 12 min`.
pub(crate) fn meta(app: &App, index: usize, incident: &Incident) -> Html {
    html! {
        <p class="verdict-meta">
            { app.t(severity_text(incident.severity)) }
            { " · " }{ app.t(label(incident.answer.label)) }
            if let Some(secs) = app.state.incident_age(index) { { " · " }<span class="verdict-age">{ app.p(&headline_strings::lasting(secs)) }</span> }
        </p>
    }
}

/// Copies a few lines for the incident channel.
pub(crate) fn copy_summary(app: &App) -> Html {
    let copied = app.state.copied.as_deref() == Some(COPIED);
    html! {
        <button type="button" class="link-button verdict-copy" onclick={copies_summary(app, None, COPIED)}>
            { icon(if copied { Glyph::Ok } else { Glyph::Copy }) }
            <span aria-live="polite">{ app.t(if copied { page::COPIED } else { headline_strings::COPY_SUMMARY }) }</span>
        </button>
    }
}

/// The whole fix for the root cause.
pub(crate) fn fix(app: &App, incident: &Incident) -> Html {
    let Some(root) = app.state.analysis.as_ref().and_then(|it| it.finding(incident.root)) else { return Html::default() };
    fix_section(app, root, incident.answer.fix.lines(app.state.lang), false)
}

//! The story of an incident that is no longer open: what happened, what shows that it is over, and the check that is still needed.

use porthole_base::phrase;
use porthole_diagnose::result::answer::Answer;
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_diagnose::result::finding::{Evidence, Finding};
use porthole_export::past_incident::{Section, sections};
use porthole_export::words::EARLIER;
use porthole_session::next_step::NextStep;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::incidents::headline_strings::duration;
use crate::ui::incidents::next_step::next_step;
use crate::ui::state::headline::MIN_AGE_SECS;
use crate::ui::widgets::evidence::{evidence_list, quoted};
use crate::ui::widgets::prose::prose;

const LINES_SHOWN: usize = 6;
/// Further stories are only counted.
const MAX_STORIES: usize = 20;

/// How long it lasted, or else what is still missing and the commands that would show it.
pub(super) fn open_check(app: &App, answer: &Answer) -> Html {
    let (past, check) = (&answer.recovery, &answer.check);
    html! {
        <>
            if let Some(secs) = past.lasted_secs.filter(|secs| *secs >= MIN_AGE_SECS) {
                <p class="verdict-why">{ app.p(&phrase!("It lasted at least {time}.", "故障至少持续了 {time}。", time = duration(secs))) }</p>
            }
            { for past.missing.iter().map(|sentence| html! { <p class="verdict-facts">{ prose(&app.p(sentence)) }</p> }) }
            if !check.open.is_empty() { { next_step(app, &NextStep::Check(&check.open), &check.answered, false) } }
        </>
    }
}

pub(super) fn story(app: &App, answer: &Answer) -> Html {
    let section = |section: Section<'_>| {
        html! {
            <div class="past-part">
                <h4>{ app.t(section.label) }</h4>
                { for section.sentences.iter().map(|sentence| html! {
                    <p class={classes!(section.is_proof.then_some("past-proof"))}>
                        if section.is_proof { { icon(Glyph::Ok) } }<span>{ prose(&app.p(sentence)) }</span>
                    </p>
                }) }
                if !section.is_proof { { for section.lines.iter().map(|line| quoted(app, line)) } }
            </div>
        }
    };
    html! { <div class="past">{ for sections(answer).into_iter().skip(usize::from(!answer.recovery.missing.is_empty())).map(section) }</div> }
}

/// The explanation of the fault, and the lines from before and after its repair.
pub(super) fn past_evidence(app: &App, note: &Finding) -> Html {
    let lines: Vec<Evidence> = note.evidence.iter().cloned().collect();
    html! { <><p>{ prose(&app.p(&note.why)) }</p>{ evidence_list(app, &lines, LINES_SHOWN, true) }</> }
}

/// The stories that the headline is not about.
pub(super) fn further_stories(app: &App, diagnosis: &Diagnosis) -> Html {
    let count = diagnosis.further_past_incidents().count();
    html! {
        if count > 0 {
            <section class="fold-part earlier">
                <h3>{ app.t(EARLIER) }<span class="count">{ count }</span></h3>
                { for diagnosis.further_past_incidents().take(MAX_STORIES).map(|(note, answer)| html! {
                    <div class="earlier-story">
                        <h4>{ prose(&app.p(&answer.headline)) }</h4>
                        { open_check(app, answer) }
                        { story(app, answer) }
                        { past_evidence(app, note) }
                    </div>
                }) }
            </section>
        }
    }
}

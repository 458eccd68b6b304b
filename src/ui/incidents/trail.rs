//! The results of all further outputs, the newest first, each with its evidence.

use porthole_base::i18n::Text;
use porthole_base::visible::reveal_for_page;
use porthole_diagnose::recovery::follow_up::{Answer, Round};
use porthole_diagnose::recovery::outcome::Outcome;
use porthole_export::words::ALREADY_CHECKED;
use porthole_session::report::excerpt::typed_command;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::incidents::receipt::what_changed;
use crate::ui::incidents::{answer_strings, headline_strings};
use crate::ui::widgets::evidence::evidence_line;
use crate::ui::widgets::prose::prose;

/// The results; nothing before the second paste.
pub(crate) fn trail(app: &App) -> Html {
    let Some(summary) = app.state.analysis.as_ref().map(|analysis| &analysis.summary) else { return Html::default() };
    let result = |round: &Round| {
        let source = summary.sources.get(round.source as usize);
        let name = source.map(|source| source.blocks.iter().find_map(typed_command).unwrap_or(&source.name));
        html! {
            <>
                <p class="trail-line">{ prose(&app.p(&what_changed(summary, round))) }<code>{ reveal_for_page(name.unwrap_or_default()) }</code></p>
                { evidence(app, round) }
            </>
        }
    };
    html! {
        if !summary.rounds.is_empty() {
            <section class="fold-part trail"><h3>{ app.t(headline_strings::TRAIL) }</h3>{ for summary.rounds.iter().rev().map(result) }</section>
        }
    }
}

/// Whether the user answered a question. That is a statement, not evidence.
const fn is_by_hand(answer: &Answer) -> bool {
    matches!(answer.outcome, Outcome::Seen | Outcome::Unseen)
}

/// The CSS class and label of an outcome.
fn sign(outcome: Outcome) -> (&'static str, Text) {
    match outcome {
        Outcome::Confirmed => ("is-broken", headline_strings::CONFIRMED),
        Outcome::Explained => ("is-look", headline_strings::EXPLAINED),
        Outcome::Refuted => ("is-ok", headline_strings::REFUTED),
        Outcome::Resolved => ("is-ok", headline_strings::RECOVERED),
        Outcome::New => ("is-broken", headline_strings::FOUND),
        Outcome::Narrowed => ("is-look", answer_strings::NARROWED),
        Outcome::Unchanged => ("is-info", answer_strings::CHECKED),
        Outcome::PartlyChecked => ("is-info", ALREADY_CHECKED),
        Outcome::Seen => ("is-info", answer_strings::SAID_YES),
        Outcome::Unseen => ("is-info", answer_strings::SAID_NO),
        _ => ("is-look", answer_strings::CHANGED),
    }
}

fn evidence(app: &App, round: &Round) -> Html {
    round.answers.iter().filter(|it| !is_by_hand(it)).map(|it| answer(app, it)).collect()
}

fn answer(app: &App, it: &Answer) -> Html {
    let (class, word) = sign(it.outcome);
    html! {
        <div class="answer">
            <p>{ prose(&app.p(&it.was)) }</p>
            <p><span class={classes!("answer-word", class)}>{ app.t(word) }</span>{ " " }if let Some(now) = &it.now { { prose(&app.p(now)) } }</p>
            if it.before != it.after { <p class="soft">{ app.t(answer_strings::BEFORE) }</p>{ evidence_line(app, &it.before, false) } }
            <p class="soft">{ app.t(answer_strings::AFTER) }</p>
            { evidence_line(app, &it.after, true) }
        </div>
    }
}

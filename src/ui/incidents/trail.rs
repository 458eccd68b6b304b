//! The trail of follow-up outputs: what the newest one changed, with its evidence and the earlier outputs in a fold.

use yew::prelude::*;

use crate::base::i18n::Text;
use crate::base::visible::reveal_for_page;
use crate::diagnose::follow_up::{Answer, Outcome, Round};
use crate::report::SourceReport;
use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::incidents::{answer_strings, headline_strings};
use crate::ui::shell::strings as page;
use crate::ui::widgets::evidence::evidence_line;
use crate::ui::widgets::prose::prose;

/// The trail; nothing after the first output.
pub fn trail(app: &App) -> Html {
    let Some(analysis) = &app.state.analysis else { return Html::default() };
    let Some((newest, earlier)) = analysis.brief.rounds.split_last() else { return Html::default() };
    let sources: &[SourceReport] = &analysis.brief.sources;
    let is_foldable = !earlier.is_empty() || newest.answers.iter().any(|it| !is_by_hand(it));
    html! {
        <section class="trail" aria-label={app.t(headline_strings::TRAIL)} role="status">
            if is_foldable {
                <details>
                    <summary class="trail-line">{ result(app, newest, sources) }</summary>
                    { evidence(app, newest) }
                    { for earlier.iter().rev().map(|it| html! {
                        <><p class="trail-line">{ result(app, it, sources) }</p>{ evidence(app, it) }</>
                    }) }
                </details>
            } else {
                <p class="trail-line">{ result(app, newest, sources) }</p>
            }
        </section>
    }
}

/// Whether the user answered a question. That is a statement, not evidence.
const fn is_by_hand(answer: &Answer) -> bool {
    matches!(answer.outcome, Outcome::Seen | Outcome::Unseen)
}

/// The CSS class, icon and label of an outcome.
fn sign(outcome: Outcome) -> (&'static str, Glyph, Text) {
    match outcome {
        Outcome::Confirmed => ("is-broken", Glyph::Ok, headline_strings::CONFIRMED),
        Outcome::Explained => ("is-look", Glyph::Ok, headline_strings::EXPLAINED),
        Outcome::Refuted => ("is-ok", Glyph::Close, headline_strings::REFUTED),
        Outcome::Over => ("is-ok", Glyph::Ok, headline_strings::RECOVERED),
        Outcome::Found => ("is-broken", Glyph::Look, headline_strings::FOUND),
        Outcome::Narrowed => ("is-look", Glyph::Ok, answer_strings::NARROWED),
        Outcome::Checked => ("is-info", Glyph::Info, answer_strings::CHECKED),
        Outcome::Seen => ("is-info", Glyph::Info, answer_strings::SAID_YES),
        Outcome::Unseen => ("is-info", Glyph::Info, answer_strings::SAID_NO),
    }
}

/// The command and what its output changed, in one line.
fn result(app: &App, it: &Round, sources: &[SourceReport]) -> Html {
    let source = sources.get(it.source as usize);
    let command = source.and_then(|source| source.blocks.iter().find_map(|block| block.command.as_deref()));
    let name = reveal_for_page(command.map_or_else(|| source.map_or("", |it| &it.name), |it| it.strip_prefix("kubectl ").unwrap_or(it)));
    let Some(first) = it.answers.first() else {
        return html! { <>{ icon(Glyph::Text) }<code>{ name }</code>{ " · " }<span class="soft">{ app.t(headline_strings::NOTHING) }</span></> };
    };
    let (class, glyph, word) = sign(first.outcome);
    if is_by_hand(first) {
        let question = command.and_then(answer_strings::question).map_or_else(|| first.was.clone(), Text::phrase);
        return html! {
            <>
                { prose(&app.p(&question)) }{ " " }<span class={classes!("answer-word", class)}>{ app.t(word) }</span>
                if let Some(now) = &first.now { { " " }{ prose(&app.p(now)) } }
            </>
        };
    }
    let word = if first.outcome == Outcome::Explained { headline_strings::EXPLAINS } else { word };
    let statement = first.now.as_ref().filter(|_| matches!(first.outcome, Outcome::Confirmed | Outcome::Explained)).unwrap_or(&first.was);
    html! {
        <>
            <span class={classes!("answer-word", class)}>{ icon(glyph) }</span><code>{ name }</code>{ " · " }
            <span class={classes!("answer-word", class)}>{ app.t(word) }{ app.t(page::COLON) }</span>{ prose(&app.p(statement)) }
        </>
    }
}

fn evidence(app: &App, round: &Round) -> Html {
    round.answers.iter().filter(|it| !is_by_hand(it)).map(|it| answer(app, it)).collect()
}

fn answer(app: &App, it: &Answer) -> Html {
    let (class, _, word) = sign(it.outcome);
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

//! The trail of a conversation: a line for each further output, with what it made of what was said before, and both proofs behind it.

use yew::prelude::*;

use crate::diagnose::follow_up::{Answer, Outcome, Round};
use crate::i18n::Text;
use crate::report::SourceReport;
use crate::share::visible::reveal_for_page;
use crate::ui::components::evidence::evidence_line;
use crate::ui::components::prose::prose;
use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::strings::{answers, headline as words, page};

/// So many are in sight, the newest first.
const SHOWN: usize = 3;

/// The trail; nothing after the first output.
pub fn trail(app: &App) -> Html {
    let Some(analysis) = app.state.analysis.clone().filter(|it| !it.brief.rounds.is_empty()) else { return Html::default() };
    let all: Vec<&Round> = analysis.brief.rounds.iter().rev().collect();
    let (first, rest) = all.split_at(SHOWN.min(all.len()));
    let line = |it: &&Round| round(app, it, &analysis.brief.sources);
    html! {
        <section class="trail" aria-label={app.t(words::TRAIL)} role="status">
            { for first.iter().map(line) }
            if !rest.is_empty() { <details><summary>{ app.p(&answers::more_answers(&rest.len())) }</summary>{ for rest.iter().map(line) }</details> }
        </section>
    }
}

/// What an outcome looks like, and its word.
fn sign(outcome: Outcome) -> (&'static str, Glyph, Text) {
    match outcome {
        Outcome::Confirmed => ("is-broken", Glyph::Ok, words::CONFIRMED),
        Outcome::Explained => ("is-look", Glyph::Ok, words::EXPLAINED),
        Outcome::Refuted => ("is-ok", Glyph::Close, words::REFUTED),
        Outcome::Over => ("is-ok", Glyph::Ok, words::RECOVERED),
        Outcome::Found => ("is-broken", Glyph::Look, words::FOUND),
        Outcome::Seen => ("is-broken", Glyph::Ok, answers::SEEN),
        Outcome::Unseen => ("is-ok", Glyph::Close, answers::UNSEEN),
    }
}

fn round(app: &App, it: &Round, sources: &[SourceReport]) -> Html {
    let source = sources.get(it.source as usize);
    let command = source.and_then(|source| source.blocks.iter().find_map(|block| block.command.as_deref()));
    let name = reveal_for_page(command.map_or_else(|| source.map_or("", |it| &it.name), |it| it.strip_prefix("kubectl ").unwrap_or(it)));
    let Some(first) = it.answers.first() else {
        return html! { <p class="trail-line">{ icon(Glyph::Text) }<code>{ name }</code>{ " · " }<span class="soft">{ app.t(words::NOTHING) }</span></p> };
    };
    let (class, glyph, word) = sign(first.outcome);
    let word = if first.outcome == Outcome::Explained { words::EXPLAINS } else { word };
    let said = if matches!(first.outcome, Outcome::Confirmed | Outcome::Explained | Outcome::Unseen) {
        first.now.as_ref().unwrap_or(&first.was)
    } else {
        &first.was
    };
    html! {
        <details class="trail-line">
            <summary><span class={classes!("answer-word", class)}>{ icon(glyph) }</span><code>{ name }</code>{ " · " }<span class={classes!("answer-word", class)}>{ app.t(word) }{ app.t(page::COLON) }</span>{ prose(&app.p(said)) }</summary>
            { for it.answers.iter().map(|it| answer(app, it)) }
        </details>
    }
}

fn answer(app: &App, it: &Answer) -> Html {
    let (class, _, word) = sign(it.outcome);
    html! {
        <div class="answer">
            <p>{ prose(&app.p(&it.was)) }</p>
            <p><span class={classes!("answer-word", class)}>{ app.t(word) }</span>{ " " }if let Some(now) = &it.now { { prose(&app.p(now)) } }</p>
            if it.before != it.after { <p class="soft">{ app.t(answers::BEFORE) }</p>{ evidence_line(app, &it.before, false) } }
            <p class="soft">{ app.t(answers::AFTER) }</p>
            { evidence_line(app, &it.after, true) }
        </div>
    }
}

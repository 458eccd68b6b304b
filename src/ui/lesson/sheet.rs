//! The lesson on paper: a work sheet with the text that answers it, its solutions with the lines that prove them, or the trainer's notes.

use yew::prelude::*;

use crate::base::visible::reveal_for_page;
use crate::teach::lesson::{Question, Step};
use crate::ui::context::App;
use crate::ui::lesson::homework::Paper;
use crate::ui::lesson::view::LETTERS;
use crate::ui::lesson::{class_strings, strings as words};
use crate::ui::shell::strings as page;
use crate::ui::sources::fetch_lines::want_lines;
use crate::ui::widgets::prose::prose;

/// A longer text stays on the screen.
const MOST_LINES: u32 = 200;

/// So many lines prove an answer on paper.
const PROOF: usize = 2;

/// The numbers of all texts with their lines; nothing if they are too long for a class.
fn texts(app: &App) -> Vec<(u32, u32)> {
    let sources = app.state.analysis.as_ref().map_or(&[][..], |it| &*it.brief.sources);
    let all: Vec<(u32, u32)> = (0..).zip(sources.iter().map(|it| it.lines)).collect();
    if all.iter().map(|(_, lines)| lines).sum::<u32>() > MOST_LINES { Vec::new() } else { all }
}

/// Fetches what paper shows of the text, since printing does not wait for it.
pub fn prepare(app: &App, questions: &[Question]) {
    for (source, lines) in texts(app) {
        want_lines(app, source, 1, lines + 1);
    }
    for it in questions.iter().flat_map(|it| it.evidence.iter().take(PROOF)) {
        want_lines(app, it.span.source.0, it.span.line, it.span.line + 1);
    }
}

/// What is printed.
pub fn sheet(app: &App) -> Html {
    let homework = &app.state.homework;
    if homework.paper == Paper::Notes {
        return notes(app);
    }
    let solutions = homework.paper == Paper::Solutions;
    let questions = app.state.told.questions.as_deref().unwrap_or_default();
    html! {
        <article key="handout" class="handout">
            <h1>{ app.t(words::HEADING) }</h1>
            <p class="sheet-head">
                <span>{ app.t(if solutions { words::KEY } else { words::NAME_AND_DATE }) }</span>
                <span>{ app.p(&words::set(homework.set + 1)) }</span>
            </p>
            <ol class="sheet">{ for questions.iter().map(|it| item(app, it, solutions)) }</ol>
            if !solutions { { outputs(app) } }
        </article>
    }
}

/// The steps of the class as the trainer goes through them.
fn notes(app: &App) -> Html {
    let mut minute = 0;
    let step = |step: &Step| {
        let begins = minute;
        minute += step.notes.minutes;
        let asides = [
            (class_strings::ASK, &step.notes.ask),
            (class_strings::MISTAKE, &step.notes.mistake),
            (class_strings::POINT_AT, &step.notes.point_at),
        ];
        html! {
            <li>
                <p><strong>{ prose(&app.p(&step.title)) }</strong>{ " · " }{ app.p(&words::minutes(begins, minute)) }</p>
                { for asides.iter().filter(|(_, it)| !it.en.is_empty()).map(|(name, it)| html! { <p><em>{ app.t(*name) }</em>{ app.t(page::COLON) }{ prose(&app.p(it)) }</p> }) }
                <ul>{ for step.covered.iter().map(|it| html! { <li>{ prose(&app.p(&it.text)) }</li> }) }</ul>
            </li>
        }
    };
    html! {
        <article key="handout" class="handout">
            <h1>{ app.t(words::NOTES_FOR) }</h1>
            <ol class="sheet">{ for app.state.told.steps.iter().flat_map(|it| it.iter()).map(step) }</ol>
        </article>
    }
}

fn item(app: &App, question: &Question, solutions: bool) -> Html {
    let right = |at: usize| (solutions && question.is_right(at)).then_some("is-right");
    html! {
        <li>
            <p><strong>{ prose(&app.p(&question.ask)) }</strong></p>
            <ol class="sheet-choices">{ for question.choices.iter().enumerate().map(|(at, it)| html! { <li class={right(at)}>{ prose(&app.p(&it.text)) }</li> }) }</ol>
            if solutions {
                <p class="sheet-why"><strong>{ LETTERS.get(question.correct).copied() }</strong>{ app.t(page::COLON) }{ prose(&app.p(&question.because)) }</p>
                { for question.evidence.iter().take(PROOF).filter_map(|it| app.state.lines.get(it.span.source.0, it.span.line)).map(|it| line(it.trim())) }
            }
        </li>
    }
}

fn line(text: &str) -> Html {
    html! { <code class="sheet-line">{ reveal_for_page(text) }</code> }
}

/// The text that the questions are about.
fn outputs(app: &App) -> Html {
    let lines = texts(app).into_iter().flat_map(|(source, lines)| (1..=lines).map(move |at| (source, at)));
    let told: Vec<_> = lines.filter_map(|(source, at)| app.state.lines.get(source, at)).filter(|it| !it.trim().is_empty()).collect();
    if told.is_empty() {
        return Html::default();
    }
    html! { <><h2>{ app.t(words::OUTPUTS) }</h2><div class="sheet-text">{ for told.iter().map(|it| line(it.trim_end())) }</div></> }
}

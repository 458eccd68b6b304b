//! The background of a verdict: the errors that are over, the decisions of the diagnosis, and the files that were not read.

use porthole_base::i18n::Phrase;
use porthole_diagnose::result::diagnosis::Resolved;
use porthole_export::words;
use porthole_session::report::SourceReport;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::incidents::{answer_strings, strings as incidents};
use crate::ui::sources::source_card::source_row;
use crate::ui::widgets::evidence::evidence_line;
use crate::ui::widgets::prose::prose;

/// How many lines or files a section lists.
const MAX_LISTED: usize = 20;
/// The chips above show up to this many unread files.
const MAX_UNFOLDED_FILES: usize = 3;

/// The errors that are over, each with its line and the reason.
pub(crate) fn history(app: &App, history: &[Resolved]) -> Html {
    if history.is_empty() {
        return Html::default();
    }
    html! {
        <section class="fold-part history">
            <h3>{ app.t(incidents::HISTORY) }<span class="count">{ history.len() }</span></h3>
            <p class="soft">{ app.t(incidents::HISTORY_WHY) }</p>
            <ul class="evidence-list">
                { for history.iter().take(MAX_LISTED).map(|it| html! { <li>{ evidence_line(app, &it.evidence, true) }</li> }) }
            </ul>
            { rest(app, history.len()) }
        </section>
    }
}

/// Why the first incident comes first, and what was merged or set aside.
pub(crate) fn reasoning(app: &App, reasoning: &[Phrase]) -> Html {
    if reasoning.is_empty() {
        return Html::default();
    }
    html! {
        <section class="fold-part">
            <h3>{ app.t(words::REASONING) }</h3>
            <ul class="plain-list">{ for reasoning.iter().map(|it| html! { <li>{ prose(&app.p(it)) }</li> }) }</ul>
        </section>
    }
}

/// Whether there are enough unread files to fold them into one line.
pub(crate) fn has_many_unread_files(sources: &[SourceReport]) -> bool {
    sources.iter().filter(|source| source.problem.is_some()).count() > MAX_UNFOLDED_FILES
}

/// The files that were not read, if they are many.
pub(crate) fn unread_files(app: &App, sources: &[SourceReport]) -> Html {
    if !has_many_unread_files(sources) {
        return Html::default();
    }
    let unread: Vec<(usize, &SourceReport)> = sources.iter().enumerate().filter(|(_, source)| source.problem.is_some()).collect();
    html! {
        <section class="fold-part">
            <h3>{ app.t(incidents::UNREAD_FILES) }<span class="count">{ unread.len() }</span></h3>
            <ul class="plain-list">
                { for unread.iter().take(MAX_LISTED).map(|(place, source)| html! { <li>{ source_row(app, *place, source) }</li> }) }
            </ul>
            { rest(app, unread.len()) }
        </section>
    }
}

fn rest(app: &App, count: usize) -> Html {
    if count <= MAX_LISTED {
        return Html::default();
    }
    html! { <p class="soft">{ app.p(&answer_strings::more_answers(&(count - MAX_LISTED))) }</p> }
}

//! Evidence: quoted lines of the input. Clicking one opens the drawer at that line.

use std::cell::Cell;

use porthole_base::folded::{MAX_FOLDED_LINES, continuation_indent, unfold};
use porthole_base::i18n::Phrase;
use porthole_base::strings::cells_of;
use porthole_base::visible::reveal_for_page;
use porthole_diagnose::render::quote::shorten_quote;
use porthole_diagnose::result::answer::Answer;
use porthole_diagnose::result::edit::Edit;
use porthole_diagnose::result::finding::Evidence;
use porthole_export::proof::is_table_header;
use porthole_export::proof::proofs;
use porthole_export::telling::{highlights, pieces};
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::context::fetch_lines::want_lines;
use crate::ui::incidents::strings as incidents;
use crate::ui::shell::strings as page;
use crate::ui::sources::strings as sources;
use crate::ui::state::msg::Msg;

/// A longer line is shortened around its decisive words.
const MAX_QUOTE_BYTES: usize = 260;

/// The number of the evidence's first line, and its text once fetched. A folded YAML value is joined.
fn first_line(app: &App, evidence: &Evidence) -> (u32, Option<String>) {
    let source = evidence.span.source.0;
    let first = app.state.analysis.as_ref().and_then(|analysis| analysis.lines_of(evidence.span)).map_or(1, |(first, _)| first);
    want_lines(app, source, first, first + 1);
    let Some(line) = app.state.lines.get(source, first) else { return (first, None) };
    let following = first + 1..first + 1 + continuation_indent(line).map_or(0, |_| MAX_FOLDED_LINES);
    want_lines(app, source, following.start, following.end);
    (first, Some(unfold(line, following.map_while(|at| app.state.lines.get(source, at)))))
}

/// One line with its number and, if `with_note` is set, the note below it.
pub(crate) fn evidence_line(app: &App, evidence: &Evidence, with_note: bool) -> Html {
    let (first, text) = first_line(app, evidence);
    let text = text.map_or_else(|| html! { { app.t(sources::LOADING) } }, |text| marked(&shorten_quote(text.trim(), MAX_QUOTE_BYTES)));
    let note = app.p(&evidence.note);
    html! {
        <div class="evidence">
            <button type="button" class="evidence-line" onclick={app.on(Msg::Show(evidence.span))} title={&note}>
                <span class="sr-only">{ app.t(sources::LINE) }</span>
                <span class="evidence-number">{ first }</span>
                <code>{ text }</code>
            </button>
            if with_note && !note.is_empty() { <p class="evidence-note">{ note }</p> }
        </div>
    }
}

/// The proofs of a short answer, each below its note.
pub(crate) fn short_proofs(app: &App, answer: &Answer, shown_edits: &[Edit]) -> Html {
    let is_loading = Cell::new(false);
    let line_of = |span| {
        let (_, line) = first_line(app, &Evidence { span, note: Phrase::default() });
        is_loading.set(is_loading.get() || line.is_none());
        line
    };
    let quote = |(evidence, text): (&Evidence, String)| {
        let note = app.p(&evidence.note);
        html! {
            <div class="evidence proof">
                if !note.is_empty() { <p class="evidence-note">{ note }</p> }
                if !text.is_empty() { <code>{ marked(&reveal_for_page(&text)) }</code> }
            </div>
        }
    };
    let known = proofs(answer, shown_edits, &line_of);
    html! {
        <>
            { for known.into_iter().map(quote) }
            if is_loading.get() { <p class="evidence-note">{ app.t(sources::LOADING) }</p> }
        </>
    }
}

/// The most informative of these lines as a plain quote, with its note.
pub(crate) fn proof(app: &App, evidence: &[Evidence]) -> Html {
    let Some(evidence) = evidence.iter().find(|it| has_highlights(app, it)).or_else(|| evidence.first()) else { return Html::default() };
    let note = app.p(&evidence.note);
    let quote = match first_line(app, evidence).1.as_deref().map(str::trim) {
        None => html! { <code>{ app.t(sources::LOADING) }</code> },
        // The header of a table proves only that a row is absent, which the note says.
        Some(text) if !note.is_empty() && is_table_header(text) => Html::default(),
        Some(text) => html! { <code>{ marked(&shorten_quote(text, MAX_QUOTE_BYTES)) }</code> },
    };
    html! {
        <div class="evidence proof">
            { quote }
            if !note.is_empty() { <p class="evidence-note">{ note }</p> }
        </div>
    }
}

/// A shorter line is probably a single field of an object.
const MAX_FIELD_LEN: usize = 40;

/// A row with more columns than this comes from `-o wide`.
const MAX_NARROW_COLUMNS: usize = 8;

/// The line without its number, for a class.
pub(crate) fn quoted(app: &App, evidence: &Evidence) -> Html {
    let (_, Some(text)) = first_line(app, evidence) else { return Html::default() };
    // A table header or a bare command proves only that something is absent, which the note says.
    if text.starts_with("NAME") || !text.trim().contains([' ', '=']) {
        return html! { <p class="quoted">{ app.p(&evidence.note) }</p> };
    }
    // `Restart Count: 31` does not name its container, but the note does.
    let whose = app.p(&evidence.note);
    let alone = !whose.is_empty() && text.len() < MAX_FIELD_LEN && !text.contains(&*whose);
    // There is no room for the extra columns of `-o wide`.
    let cells = cells(&text);
    let row = if cells.len() > MAX_NARROW_COLUMNS { cells.get(..6).unwrap_or_default().join("  ") } else { text.trim().to_owned() };
    html! { <code class="quoted">if alone { <span class="soft">{ whose }{ app.t(page::COLON) }</span> }{ marked(&row) }</code> }
}

/// A line with its decisive words highlighted.
fn marked(line: &str) -> Html {
    pieces(line)
        .into_iter()
        .map(|(text, is_highlighted)| {
            if is_highlighted {
                html! { <mark>{ text }</mark> }
            } else {
                html! { { text } }
            }
        })
        .collect()
}

/// Whether the line has been fetched and contains words to highlight.
fn has_highlights(app: &App, evidence: &Evidence) -> bool {
    app.state.lines.get(evidence.span.source.0, evidence.span.line).is_some_and(|it| !highlights(it).is_empty())
}

/// The first `shown` lines, with the rest in a fold. `with_notes` adds the note below each.
pub(crate) fn evidence_list(app: &App, evidence: &[Evidence], shown: usize, with_notes: bool) -> Html {
    // If all lines with highlights would be folded away, move the first one to the top.
    let mut evidence = evidence.to_vec();
    if let Some(at) = evidence.iter().position(|it| has_highlights(app, it)).filter(|at| *at >= shown) {
        evidence.get_mut(..=at).unwrap_or_default().rotate_right(1);
    }
    let line = |evidence: &Evidence| html! { <li>{ evidence_line(app, evidence, with_notes) }</li> };
    let (shown, rest) = evidence.split_at(shown.min(evidence.len()));
    html! {
        <>
            <ul class="evidence-list">{ for shown.iter().map(line) }</ul>
            if !rest.is_empty() {
                <details class="evidence-rest">
                    <summary>{ app.p(&incidents::more_lines(rest.len())) }</summary>
                    <ul class="evidence-list">{ for rest.iter().map(line) }</ul>
                </details>
            }
        </>
    }
}

/// Splits a row into cells at runs of two or more spaces.
pub(crate) fn cells(line: &str) -> Vec<&str> {
    cells_of(line).collect()
}

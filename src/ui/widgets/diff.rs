//! The fix of a finding as a diff of the user's own lines.

use std::rc::Rc;

use porthole_base::span::Span;
use porthole_base::visible::reveal_for_page;
use porthole_diagnose::result::finding::Finding;
use porthole_export::diff::{Hunk, hunks};
use porthole_export::line::Line;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::context::fetch_lines::want_lines;
use crate::ui::icons::{Glyph, icon};
use crate::ui::incidents::strings as incidents;
use crate::ui::shell::strings as page;
use crate::ui::widgets::clipboard::copies;

/// The diff under its heading.
pub(crate) fn diff(app: &App, finding: &Finding) -> Html {
    let hunks = hunks_of(app, finding);
    html! { if hunks != Html::default() { <h4>{ app.t(incidents::DIFF) }</h4>{ hunks } } }
}

/// The diff; nothing until its lines have been fetched.
pub(crate) fn hunks_of(app: &App, finding: &Finding) -> Html {
    let Some(analysis) = &app.state.analysis else { return Html::default() };
    let quote = |span: Span| {
        want_lines(app, span.source.0, span.line, span.line + 1);
        let source = analysis.summary.sources.get(span.source.0 as usize).map_or_default(|it| it.name.clone());
        let text: Option<&str> = app.state.lines.get(span.source.0, span.line).map(|it| &**it);
        Line { source, number: span.line, text: text.unwrap_or_default().to_owned() }
    };
    let hunks = hunks(finding, &quote);
    if hunks.is_empty() {
        return Html::default();
    }
    hunks.iter().map(|it| hunk(app, it)).collect()
}

fn hunk(app: &App, hunk: &Hunk) -> Html {
    let place = reveal_for_page(&hunk.place());
    // The column is narrow, so the indentation that all lines share is not shown. The copy keeps it.
    let indent = hunk.rows().iter().map(|(_, text)| text.len() - text.trim_start_matches(' ').len()).min().unwrap_or_default();
    let rows = hunk.rows().into_iter().map(|(sign, text)| {
        let text = reveal_for_page(&format!("{sign} {}", text.get(indent..).unwrap_or(text)));
        match sign {
            '-' => html! { <del>{ text }</del> },
            '+' => html! { <ins>{ text }</ins> },
            _ => html! { <span>{ text }</span> },
        }
    });
    let lines: Rc<str> = reveal_for_page(&hunk.after.join("\n")).into();
    let copied = app.state.copied.as_deref() == Some(&*lines);
    let word = app.t(if copied { page::COPIED } else { incidents::COPY_LINES });
    // A masked value must not end up in the user's file.
    let can_copy = !lines.is_empty() && !lines.contains(porthole_redact::MASK);
    html! {
        <div class="diff">
            <div class="diff-head">
                <span>{ place }</span>
                if can_copy {
                    <button type="button" class="link-button" onclick={copies(app, lines.clone())}>
                        { icon(if copied { Glyph::Ok } else { Glyph::Copy }) }<span aria-live="polite">{ word }</span>
                    </button>
                }
            </div>
            <code>{ for rows }</code>
        </div>
    }
}

//! The card of one source: the detected content of each block, and the unrecognised lines.

use porthole_base::visible::reveal_for_page;
use porthole_read::parse::format::MatchCertainty;
use porthole_session::report::{BlockReport, SourceReport};
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::context::fetch_lines::want_lines;
use crate::ui::icons::{Glyph, icon};
use crate::ui::input::human_size;
use crate::ui::sources::correction::{correction as correction_form, correction_of_block};
use crate::ui::sources::{correction_strings, strings as sources};
use crate::ui::state::msg::Msg;
use crate::ui::widgets::prose::prose;

/// Maximum number of issues listed per block.
const MAX_ISSUES: usize = 12;

/// An unrecognised block with at most this many issues shows them unfolded.
const MAX_UNFOLDED_ISSUES: usize = 3;
/// Maximum number of blocks listed per source.
const MAX_BLOCKS: usize = 60;
/// Maximum number of unrecognised blocks that get a preview.
const MAX_PREVIEWS: usize = 12;
/// Number of lines in a preview.
const PREVIEW_LINES: u32 = 4;

/// A source on one line, for long lists: what it contains, or why it was not read.
pub(crate) fn source_row(app: &App, place: usize, source: &SourceReport) -> Html {
    let index = u32::try_from(place).unwrap_or(u32::MAX);
    let known: Vec<&BlockReport> = source.blocks.iter().filter(|block| block.format != "unknown").collect();
    let what = match known.as_slice() {
        [] => source.problem.as_ref().map_or_else(|| AttrValue::from(app.t(sources::UNKNOWN)), |problem| app.p(problem)),
        [one] => app.p(&one.taken_for),
        several => app.p(&sources::outputs(&several.len())),
    };
    let name = reveal_for_page(&source.name);
    html! {
        <button type="button" key={place} class={classes!("source-row", known.is_empty().then_some("is-unknown"))} title={name.clone()}
            onclick={app.on(Msg::Open(index, None))}>
            <span>{ name }</span><span class="soft">{ what }</span>
        </button>
    }
}

/// The card of the source with this index in the report.
pub(crate) fn source_card(app: &App, place: usize) -> Html {
    let Some(analysis) = &app.state.analysis else { return Html::default() };
    let Some(source) = analysis.summary.sources.get(place) else { return Html::default() };
    let index = u32::try_from(place).unwrap_or(u32::MAX);
    let mut quoted = 0;
    let entries = source.blocks.iter().take(MAX_BLOCKS).map(|block| {
        quoted += usize::from(block.format == "unknown");
        html! { <li key={block.lines.0}>{ block_entry(app, index, &source.name, block, quoted <= MAX_PREVIEWS) }</li> }
    });
    html! {
        <article key={place} class="source">
            <header>
                <button type="button" class="source-name" onclick={app.on(Msg::Open(index, None))}>{ icon(Glyph::Text) }{ reveal_for_page(&source.name) }</button>
                <span class="soft">{ app.p(&sources::size(&human_size(source.bytes), source.lines)) }</span>
            </header>
            if let Some(problem) = &source.problem {
                <p class="source-problem">{ icon(Glyph::Look) }<span>{ prose(&app.p(problem)) }</span></p>
            }
            <ul class="plain-list">{ for entries }</ul>
            if source.blocks.len() > MAX_BLOCKS {
                <p class="soft">{ app.p(&sources::more_blocks(source.blocks.len() - MAX_BLOCKS)) }</p>
            }
        </article>
    }
}

fn block_entry(app: &App, source: u32, name: &str, block: &BlockReport, quote: bool) -> Html {
    let unknown = block.format == "unknown";
    let (first, last) = block.lines;
    let namespace =
        block.namespace.as_deref().map(|it| if it == "*" { app.t(sources::ALL_NAMESPACES).to_owned() } else { format!("-n {it}") });
    let ignored = correction_of_block(app, name, block).is_some_and(|fields| fields.ignored);
    let doubt = match block.certainty {
        _ if ignored => Some(correction_strings::IGNORED),
        MatchCertainty::Likely => Some(correction_strings::LIKELY),
        MatchCertainty::Guessed if !unknown => Some(correction_strings::GUESSED),
        MatchCertainty::Guessed | MatchCertainty::Certain => None,
    };
    html! {
        <div class={classes!("block", unknown.then_some("is-unknown"), ignored.then_some("is-left-out"))}>
            <button type="button" class="block-heading" onclick={app.on(Msg::Open(source, Some(block.lines)))}>
                { icon(if unknown { Glyph::Unknown } else { Glyph::Ok }) }
                <strong>{ prose(&app.p(&block.taken_for)) }</strong>
                <span class="soft">{ app.p(&sources::lines(&first, &last)) }</span>
                if let Some(doubt) = doubt { <span class="tag">{ app.t(doubt) }</span> }
            </button>
            if let Some(command) = &block.command {
                <code class="block-command">{ command }</code>
            } else if !unknown {
                <span class="soft">{ app.t(sources::NO_COMMAND) }{ namespace.map(|it| format!(" · {it}")) }</span>
            }
            if unknown && quote {
                { preview(app, source, block.lines) }
            }
            if !block.issues.is_empty() {
                <details class="issues" open={unknown && block.issues.len() <= MAX_UNFOLDED_ISSUES}>
                    <summary>{ app.t(sources::ISSUES) }<span class="count">{ block.issues.len() }</span></summary>
                    <ul class="plain-list">
                        { for block.issues.iter().take(MAX_ISSUES).map(|issue| html! {
                            <li>
                                <button type="button" class="link-button" onclick={app.on(Msg::Open(source, Some((issue.line, issue.line))))}>
                                    { app.p(&sources::lines(&issue.line, &issue.line)) }
                                </button>
                                { " " }{ prose(&app.p(&issue.message)) }
                            </li>
                        }) }
                    </ul>
                </details>
            }
            { correction_form(app, name, block) }
        </div>
    }
}

/// The first lines of a block, verbatim.
fn preview(app: &App, source: u32, (first, last): (u32, u32)) -> Html {
    let end = last.saturating_add(1).min(first.saturating_add(PREVIEW_LINES));
    want_lines(app, source, first, end);
    let row = |line: u32| {
        let text = app.state.lines.get(source, line).map(|text| AttrValue::from(text.to_string()));
        html! { <div class="quote-row"><span class="evidence-number">{ line }</span><code>{ text }</code></div> }
    };
    html! { <div class="quote">{ for (first..end).map(row) }</div> }
}

//! The inputs as chips, each with its command and detected content. Clicking a chip opens the text, and the cross removes it.

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_base::visible::reveal_for_page;
use porthole_session::report::excerpt::typed_command;
use porthole_session::report::{BlockReport, IssueReport, SourceReport};
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::input::{Input, Origin, human_size, ids};
use crate::ui::shell::strings as page;
use crate::ui::sources::strings as sources;
use crate::ui::state::Run;
use crate::ui::state::msg::Msg;

/// An input with more blocks than this is shown as a single chip.
const MAX_BLOCK_CHIPS: usize = 4;

/// The label of the inputs' menu: `1 file`, `3 pastes`. The files in an archive are counted.
pub(crate) fn input_count(app: &App) -> Phrase {
    let inputs = &app.state.inputs;
    let sources = app.state.analysis.iter().flat_map(|it| it.summary.sources.iter()).filter(|it| it.stop_notice().is_none());
    let n = sources.count().max(inputs.len());
    if inputs.iter().all(|it| it.origin == Origin::Paste) {
        phrase!("{n} ‹paste|pastes›", "已粘贴 {n} 次", n = n)
    } else {
        sources::files(&n)
    }
}

/// The chips, newest first, grouped by input. The files of a folder form one group.
pub(crate) fn chips(app: &App) -> Html {
    let sources = app.state.analysis.as_ref().filter(|_| app.state.run == Run::Idle).map(|analysis| &*analysis.summary.sources);
    let mut first = 0;
    let groups = app.state.inputs.chunk_by(|a, b| a.folder().is_some() && a.folder() == b.folder()).map(|group| {
        let inputs = first..first + group.len();
        first = inputs.end;
        let of = |(_, source): &(usize, &SourceReport)| inputs.contains(&source.input);
        let of: Vec<(usize, &SourceReport)> = sources.into_iter().flatten().enumerate().filter(of).collect();
        html! {
            <li key={group.first().map_or(0, |it| it.id)} class="chip-group">
                { match of.as_slice() {
                    [(index, source)] => source_chips(app, *index, source),
                    [(index, _), ..] => files_chip(app, *index, &of, name(group)),
                    [] => {
                        let bytes = group.iter().map(|input| input.bytes).sum();
                        html! { <span class="chip"><code>{ reveal_for_page(name(group)) }</code><span class="chip-what">{ human_size(bytes) }</span></span> }
                    }
                } }
                { remove_button(app, group) }
            </li>
        }
    });
    html! { <ul class="chips" aria-label={app.t(page::INPUTS)}>{ for groups.collect::<Vec<_>>().into_iter().rev() }</ul> }
}

/// The name of a single input, or of the folder that contains several.
fn name(group: &[Input]) -> &str {
    match group {
        [one] => &one.name,
        several => several.first().and_then(Input::folder).unwrap_or_default(),
    }
}

/// One chip for the files of a folder or an archive.
fn files_chip(app: &App, first: usize, files: &[(usize, &SourceReport)], name: &str) -> Html {
    let known = files.iter().any(|(_, source)| source.blocks.iter().any(|block| block.format != "unknown"));
    let index = u32::try_from(first).unwrap_or(u32::MAX);
    chip(app, Msg::Open(index, None), None, name, &app.p(&sources::files(&files.len())), !known)
}

fn source_chips(app: &App, index: usize, source: &SourceReport) -> Html {
    let index = u32::try_from(index).unwrap_or(u32::MAX);
    let known: Vec<&BlockReport> = source.blocks.iter().filter(|block| block.format != "unknown").collect();
    if known.is_empty() || known.len() > MAX_BLOCK_CHIPS {
        let what = if known.is_empty() { AttrValue::from(app.t(sources::UNKNOWN)) } else { human_size(source.bytes).into() };
        return chip(app, Msg::Open(index, None), None, &source.name, &what, known.is_empty());
    }
    html! {
        { for known.iter().map(|block| {
            // A command about one object is more informative than the detected format.
            let counted = matches!(block.format.as_str(), "table" | "objects" | "events" | "top");
            let what = if counted || block.command.is_none() { app.p(&block.taken_for) } else { AttrValue::default() };
            chip(app, Msg::Open(index, Some(block.lines)), typed_command(block), &source.name, &what, !block.issues.iter().all(IssueReport::is_read))
        }) }
    }
}

/// A chip, labelled with its command (without `kubectl`) or else with the name of its source.
fn chip(app: &App, open: Msg, command: Option<&str>, source: &str, what: &AttrValue, doubtful: bool) -> Html {
    let of = reveal_for_page(command.unwrap_or(source));
    let name = if command.is_some() { of.strip_prefix("kubectl ").unwrap_or(&of) } else { &of };
    html! {
        <button type="button" class={classes!("chip", doubtful.then_some("is-look"))} onclick={app.on(open)} title={format!("{of}{}{what}", app.t(page::COLON))}>
            if doubtful { { icon(Glyph::Look) } }
            <code>{ name }</code>
            if !what.is_empty() { <span class="chip-what">{ what }</span> }
        </button>
    }
}

fn remove_button(app: &App, group: &[Input]) -> Html {
    let label = format!("{}: {}", app.t(page::REMOVE), reveal_for_page(name(group)));
    let ids = ids(group);
    html! {
        <button type="button" class="chip-remove" aria-label={label.clone()} title={label} onclick={app.on(Msg::Remove(ids))}>{ icon(Glyph::Close) }</button>
    }
}

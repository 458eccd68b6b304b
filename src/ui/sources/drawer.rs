//! The drawer with the input: the list of sources on one side, and the lines of the chosen source on the other.

use porthole_base::visible::reveal_for_page;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::shell::strings as page;
use crate::ui::sources::correction::correction_lists;
use crate::ui::sources::source_card::{source_card, source_row};
use crate::ui::sources::strings as sources;
use crate::ui::sources::text_viewer::TextViewer;
use crate::ui::state::msg::Msg;

/// With more sources than this, only the chosen one shows its blocks.
const MAX_CARDS: usize = 8;
const MAX_SOURCES: usize = 1_000;

/// The drawer; nothing while it is closed.
pub(crate) fn drawer(app: &App) -> Html {
    let (Some(place), Some(analysis)) = (app.state.drawer, app.state.analysis.clone()) else { return Html::default() };
    let source = usize::try_from(place.source).ok().and_then(|index| analysis.summary.sources.get(index));
    let all = &analysis.summary.sources;
    html! {
        <section class="drawer" aria-label={app.t(sources::DRAWER)}>
            <header class="drawer-header">
                <h2>{ icon(Glyph::Text) }{ app.t(sources::DRAWER) }</h2>
                if let Some(source) = source { <span class="drawer-name">{ reveal_for_page(&source.name) }</span> }
                <button type="button" class="icon-button" onclick={app.on(Msg::CloseDrawer)} aria-label={app.t(page::CLOSE)} title={app.t(page::CLOSE)}>
                    { icon(Glyph::Close) }
                </button>
            </header>
            <div class="drawer-body">
                <div class="drawer-sources">
                    { correction_lists(app) }
                    { for analysis.summary.sources.iter().enumerate().take(MAX_SOURCES).map(|(at, it)| {
                        if all.len() <= MAX_CARDS || usize::try_from(place.source) == Ok(at) { source_card(app, at) } else { source_row(app, at, it) }
                    }) }
                    if all.len() > MAX_SOURCES { <p class="soft">{ app.p(&sources::more_files(all.len() - MAX_SOURCES)) }</p> }
                </div>
                if let Some(source) = source { <TextViewer key={place.source} app={app.clone()} {place} lines={source.lines} /> }
            </div>
        </section>
    }
}

//! The screen for input without any kubectl output: what was detected, and what to run instead.

use porthole_export::words::{BEGIN_WITH_PODS, IS_FAILING, LIST_PODS};
use porthole_session::report::is_complaint;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::input::Origin;
use crate::ui::share::strings as share;
use crate::ui::shell::notice_strings;
use crate::ui::sources::correction::correction_lists;
use crate::ui::sources::drawer::drawer;
use crate::ui::sources::secrets::secrets_card;
use crate::ui::sources::source_card::source_card;
use crate::ui::sources::strings as sources;
use crate::ui::start::input_area::InputArea;
use crate::ui::start::view::command_list;
use crate::ui::widgets::command::command_line;
use crate::ui::widgets::stop_notice::stop_notice;

const MAX_SOURCES: usize = 12;

pub(crate) fn unusable(app: &App) -> Html {
    let Some(analysis) = app.state.analysis.clone() else { return Html::default() };
    if is_complaint(analysis.summary.sources.iter().flat_map(|source| &source.blocks)) {
        return complaint(app);
    }
    let shared = app.state.inputs.iter().all(|it| it.origin == Origin::Shared);
    html! {
        <main key="unusable" class="unusable" id="main" tabindex="-1">
            { stop_notice(app, &analysis.summary.sources) }
            <div class="notice is-look" role="status">
                <h1>{ icon(Glyph::Look) }{ app.t(if shared { share::BROKEN } else { notice_strings::UNUSABLE }) }</h1>
                <p>{ app.t(if shared { share::BROKEN_WHY } else { notice_strings::UNUSABLE_WHY }) }</p>
            </div>
            <div class="unusable-pair">
                <section>
                    <h2>{ app.t(notice_strings::SEEN) }</h2>
                    { secrets_card(app) }
                    { correction_lists(app) }
                    { for (0..analysis.summary.sources.len().min(MAX_SOURCES)).map(|index| source_card(app, index)) }
                    if analysis.summary.sources.len() > MAX_SOURCES { <p class="soft">{ app.p(&sources::more_files(analysis.summary.sources.len() - MAX_SOURCES)) }</p> }
                </section>
                <section>
                    <h2>{ app.t(notice_strings::INSTEAD) }</h2>
                    { command_list(app) }
                    <InputArea app={app.clone()} />
                </section>
            </div>
            { drawer(app) }
        </main>
    }
}

/// The first step for a user who has only said that something does not work.
fn complaint(app: &App) -> Html {
    html! {
        <main key="complaint" class="unusable is-complaint" id="main" tabindex="-1">
            <h1>{ app.t(IS_FAILING) }</h1>
            <p>{ app.t(BEGIN_WITH_PODS) }</p>
            { command_line(app, LIST_PODS) }
            <InputArea app={app.clone()} />
        </main>
    }
}

//! When nothing of the input is kubectl output: what it was seen as, line by line, and what to run instead.

use yew::prelude::*;

use crate::ui::components::correction::correction_lists;
use crate::ui::components::drawer::drawer;
use crate::ui::components::input_area::InputArea;
use crate::ui::components::secrets::secrets_card;
use crate::ui::components::source_card::source_card;
use crate::ui::components::start::command_list;
use crate::ui::components::stop_notice::stop_notice;
use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::input::Origin;
use crate::ui::strings::{notices, share, sources};

/// So many inputs are shown.
const MOST: usize = 12;

/// The screen.
pub fn unusable(app: &App) -> Html {
    let Some(analysis) = app.state.analysis.clone() else { return Html::default() };
    let shared = app.state.inputs.iter().all(|it| it.origin == Origin::Shared);
    html! {
        <main key="unusable" class="unusable" id="main" tabindex="-1">
            { stop_notice(app, &analysis.brief.sources) }
            <div class="notice is-look" role="status">
                <h1>{ icon(Glyph::Look) }{ app.t(if shared { share::BROKEN } else { notices::UNUSABLE }) }</h1>
                <p>{ app.t(if shared { share::BROKEN_WHY } else { notices::UNUSABLE_WHY }) }</p>
            </div>
            <div class="unusable-pair">
                <section>
                    <h2>{ app.t(notices::SEEN) }</h2>
                    { secrets_card(app) }
                    { correction_lists(app) }
                    { for (0..analysis.brief.sources.len().min(MOST)).map(|index| source_card(app, index)) }
                    if analysis.brief.sources.len() > MOST { <p class="soft">{ app.p(&sources::more_files(analysis.brief.sources.len() - MOST)) }</p> }
                </section>
                <section>
                    <h2>{ app.t(notices::INSTEAD) }</h2>
                    { command_list(app) }
                    <InputArea app={app.clone()} />
                </section>
            </div>
            { drawer(app) }
        </main>
    }
}

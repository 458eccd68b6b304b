//! The page: the bar, the screen that fits the state, and what lies on top.

use yew::prelude::*;

use crate::ui::components::about_overlay::about_overlay;
use crate::ui::components::add_overlay::add_overlay;
use crate::ui::components::busy::busy;
use crate::ui::components::class::class_screen;
use crate::ui::components::clusters::clusters;
use crate::ui::components::compared::compare_overlay;
use crate::ui::components::drill::drill_screen;
use crate::ui::components::drill_make::drill_overlay;
use crate::ui::components::fault_notice::fault_notice;
use crate::ui::components::gallery::gallery_overlay;
use crate::ui::components::handout::handout;
use crate::ui::components::keys_overlay::keys_overlay;
use crate::ui::components::reference::reference_page;
use crate::ui::components::refusal::refusal;
use crate::ui::components::result::result_screen;
use crate::ui::components::saved_overlay::saved_overlay;
use crate::ui::components::share_overlay::share_overlay;
use crate::ui::components::start::start;
use crate::ui::components::top_bar::top_bar;
use crate::ui::components::undo::{undo, unkept};
use crate::ui::components::unusable::unusable;
use crate::ui::context::App;
use crate::ui::effects::focus::focus;
use crate::ui::icons::{Glyph, icon};
use crate::ui::state::{Overlay, Run};
use crate::ui::strings::{page, start};

/// The page.
pub fn page(app: &App) -> Html {
    let drill = app.state.drill.as_ref();
    let screen = match &app.state.analysis {
        _ if drill.is_some() && app.state.reference.is_some() => reference_page(app),
        _ if drill.is_some() => drill.map(|it| drill_screen(app, it)).unwrap_or_default(),
        // Beside a result it takes the left column.
        analysis if app.state.reference.is_some() && analysis.as_ref().is_none_or(|it| !it.brief.understood()) => reference_page(app),
        _ if app.state.inputs.is_empty() => start(app),
        Some(analysis) if analysis.brief.understood() => result_screen(app),
        Some(_) => unusable(app),
        None => html! { <main key="waiting" class="waiting" id="main" tabindex="-1"></main> },
    };
    html! {
        <div class="page">
            // A drill shows nothing of what the reader has read before.
            if drill.is_none() { { handout(app) } }
            // Not a link: the address belongs to what is shown.
            <button type="button" class="skip" onclick={Callback::from(|_: MouseEvent| focus("main"))}>{ app.t(page::SKIP) }</button>
            { top_bar(app) }
            if drill.is_none() {
                <div class="notices">
                    { refusal(app) }
                    { fault_notice(app) }
                    { unkept(app) }
                    if app.state.run == Run::Busy { { busy(app) } }
                </div>
                { clusters(app) }
            }
            { screen }
            { match app.state.overlay {
                Some(Overlay::Keys) => keys_overlay(app),
                Some(Overlay::Add) => add_overlay(app),
                Some(Overlay::Share) => share_overlay(app),
                Some(Overlay::Saved) => saved_overlay(app),
                Some(Overlay::Compare) => compare_overlay(app),
                Some(Overlay::About) => about_overlay(app),
                Some(Overlay::Gallery) => gallery_overlay(app),
                Some(Overlay::Drill) => drill_overlay(app),
                None => Html::default(),
            } }
            { class_screen(app) }
            { undo(app) }
            if app.state.dropping {
                <div class="drop-state" aria-hidden="true">
                    <div>{ icon(Glyph::Drop) }<p>{ app.t(start::DROP_NOW) }</p><p class="soft">{ app.t(start::DROP_STAYS) }</p></div>
                </div>
            }
        </div>
    }
}

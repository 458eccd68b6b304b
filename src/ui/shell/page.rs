//! The page: the top bar, the screen for the current state, and any dialog.

use yew::prelude::*;

use crate::ui::compare::view::compare_overlay;
use crate::ui::context::App;
use crate::ui::drill::gallery::gallery_overlay;
use crate::ui::drill::make::drill_overlay;
use crate::ui::drill::view::drill_screen;
use crate::ui::icons::{Glyph, icon};
use crate::ui::ids::VERDICT;
use crate::ui::lesson::class::class_screen;
use crate::ui::reference::view::reference_page;
use crate::ui::saved::view::saved_overlay;
use crate::ui::share::notice::link_offer;
use crate::ui::share::view::share_overlay;
use crate::ui::shell::about_overlay::about_overlay;
use crate::ui::shell::busy::busy;
use crate::ui::shell::clusters::clusters;
use crate::ui::shell::crash_notice::fault_notice;
use crate::ui::shell::handout::handout;
use crate::ui::shell::keys_overlay::keys_overlay;
use crate::ui::shell::result::result_screen;
use crate::ui::shell::strings as page;
use crate::ui::shell::top_bar::top_bar;
use crate::ui::shell::undo::{undo, unkept};
use crate::ui::start::add_overlay::add_overlay;
use crate::ui::start::refusal::refusal;
use crate::ui::start::strings as start;
use crate::ui::start::unusable::unusable;
use crate::ui::start::view::start;
use crate::ui::state::{Overlay, Run};
use crate::ui::widgets::clipboard::copy_failure;
use crate::ui::widgets::focus::focus;

pub(crate) fn page(app: &App) -> Html {
    let drill = app.state.drill.as_ref();
    let screen = match &app.state.analysis {
        _ if drill.is_some() && app.state.reference.is_some() => reference_page(app),
        _ if drill.is_some() => drill.map_or_default(|it| drill_screen(app, it)),
        // With a result, the reference takes the left column instead of the whole page.
        analysis if app.state.reference.is_some() && analysis.as_ref().is_none_or(|it| !it.summary.understood()) => reference_page(app),
        _ if app.state.inputs.is_empty() => start(app),
        Some(analysis) if analysis.summary.understood() => result_screen(app),
        Some(_) => unusable(app),
        None => html! { <main key="waiting" class="waiting" id="main" tabindex="-1"></main> },
    };
    html! {
        <div class="page">
            // A drill hides the user's own inputs.
            if drill.is_none() { { handout(app) } }
            // A button, because a link would overwrite the URL fragment, which holds the view.
            <button type="button" class="skip" onclick={Callback::from(|_: MouseEvent| skip_to_result())}>{ app.t(page::SKIP) }</button>
            { top_bar(app) }
            if drill.is_none() {
                <div class="notices">
                    { refusal(app) }
                    { link_offer(app) }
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
                Some(Overlay::Share | Overlay::Assistant) => share_overlay(app),
                Some(Overlay::Saved) => saved_overlay(app),
                Some(Overlay::Compare) => compare_overlay(app),
                Some(Overlay::About) => about_overlay(app),
                Some(Overlay::Gallery) => gallery_overlay(app),
                Some(Overlay::Drill) => drill_overlay(app),
                None => Html::default(),
            } }
            { class_screen(app) }
            { undo(app) }
            { copy_failure(app) }
            if app.state.dropping {
                <div class="drop-state" aria-hidden="true">
                    <div>{ icon(Glyph::Drop) }<p>{ app.t(start::DROP_NOW) }</p><p class="soft">{ app.t(start::DROP_STAYS) }</p></div>
                </div>
            }
        </div>
    }
}

/// The verdict takes the focus only if it is on the screen.
fn skip_to_result() {
    focus("main");
    focus(VERDICT);
}

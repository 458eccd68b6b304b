//! The top bar, one line at every width: the inputs on the left and the menus on the right.

use porthole_base::i18n::Lang;
use porthole_export::about;
use yew::prelude::*;

use crate::ui::compare::strings as compared;
use crate::ui::context::App;
use crate::ui::drill::strings as drill;
use crate::ui::icons::{Glyph, icon, logo};
use crate::ui::lesson::journey::journey_buttons;
use crate::ui::reference::strings as reference;
use crate::ui::saved::strings as saved;
use crate::ui::share::export::saves_json;
use crate::ui::share::export_strings;
use crate::ui::share::strings as share;
use crate::ui::shell::strings as page;
use crate::ui::sources::chips::{chips, input_count};
use crate::ui::start::strings as start;
use crate::ui::start::view::open_class;
use crate::ui::state::Overlay;
use crate::ui::state::msg::Msg;
use crate::ui::state::view::View;
use crate::ui::theme::Theme;
use crate::ui::whatif::state::WhatIfMsg;
use crate::ui::whatif::view::way_in;
use crate::ui::widgets::menu::{Menu, item};
use crate::ui::worker::report_summary::ReportSummary;

pub(crate) fn top_bar(app: &App) -> Html {
    // A drill hides the user's own inputs.
    let plays = app.state.drill.is_some();
    let has_input = !plays && !app.state.inputs.is_empty();
    let summary = app.state.analysis.as_ref().map(|it| &it.summary).filter(|it| has_input && it.understood() && !app.state.is_homework());
    html! {
        <header class="top-bar">
            <span class="brand">{ logo() }<span>{ app.t(page::HOME) }</span></span>
            if has_input {
                { outputs_menu(app) }
                <button type="button" class="button is-quiet" title={app.t(page::ADD)} onclick={open(app, Overlay::Add)}>
                    { icon(Glyph::Add) }<span class="label">{ app.t(page::ADD) }</span>
                </button>
            }
            <span class="top-gap"></span>
            if summary.is_some() {
                <button type="button" id="share" class="button is-quiet" title={app.t(share::SHARE)} onclick={open(app, Overlay::Share)}>
                    { icon(Glyph::Share) }<span class="label">{ app.t(share::SHARE) }</span>
                </button>
            }
            if !plays { { learn_menu(app, summary) } }
            <a class="button is-quiet" href="#ref=" title={app.t(reference::REFERENCE)}>
                { icon(Glyph::Book) }<span class="label">{ app.t(reference::REFERENCE) }</span>
            </a>
            { language_button(app) }
            { more_menu(app, summary.is_some()) }
        </header>
    }
}

fn print() {
    if let Some(window) = web_sys::window() {
        // This fails in a frame that is not allowed to print.
        let _ = window.print();
    }
}

fn open(app: &App, overlay: Overlay) -> Callback<MouseEvent> {
    app.on(Msg::Overlay(Some(overlay)))
}

fn outputs_menu(app: &App) -> Html {
    html! {
        <Menu id="outputs" glyph={Glyph::Text} label={app.p(&input_count(app))}>
            { chips(app) }
            if app.state.analysis.is_some() { { item(Glyph::Text, app.t(page::YOUR_TEXT), app.on(Msg::Open(0, None))) } }
            { item(Glyph::Bin, app.t(page::CLEAR), app.on(Msg::Clear)) }
        </Menu>
    }
}

/// The lesson needs nodes or pods, and what-if needs nodes.
fn learn_menu(app: &App, summary: Option<&ReportSummary<'_>>) -> Html {
    let learner = app.clone();
    let start_lesson = Callback::from(move |_: MouseEvent| {
        // Each of these would cover the lesson.
        for msg in [Msg::WhatIf(WhatIfMsg::End), Msg::Select(None), Msg::Refer(None), Msg::View(View::Lesson)] {
            learner.send(msg);
        }
    });
    html! {
        <Menu id="learn" glyph={Glyph::Cap} label={app.t(page::LEARN)}>
            if summary.is_some_and(|it| !it.empty) {
                <button type="button" id="tab-lesson" onclick={start_lesson}>{ app.t(page::LESSON) }</button>
                { journey_buttons(app, "") }
            }
            if app.state.inputs.is_empty() { <button type="button" onclick={open_class(app, false)}>{ app.t(start::CLASS) }</button> }
            if summary.is_some_and(|it| it.has_nodes) { { way_in(app) } }
            <button type="button" onclick={open(app, Overlay::Gallery)}>{ app.t(page::PRACTISE) }</button>
            if summary.is_some() { <button type="button" onclick={open(app, Overlay::Drill)}>{ app.t(drill::MAKE) }</button> }
        </Menu>
    }
}

fn more_menu(app: &App, has_diagnosis: bool) -> Html {
    let (glyph, theme) = match app.state.theme {
        Theme::System => (Glyph::Half, page::THEME_SYSTEM),
        Theme::Light => (Glyph::Sun, page::THEME_LIGHT),
        Theme::Dark => (Glyph::Moon, page::THEME_DARK),
    };
    html! {
        <Menu id="more-menu" glyph={Glyph::Dots} label={app.t(page::MORE_MENU)}>
            { item(Glyph::Bookmark, app.t(saved::SAVED_SESSIONS), open(app, Overlay::Saved)) }
            if has_diagnosis {
                { item(Glyph::Half, app.t(compared::COMPARE), open(app, Overlay::Compare)) }
                { item(Glyph::Text, app.t(export_strings::PRINT), Callback::from(|_| print())) }
                { item(Glyph::Save, app.t(export_strings::JSON), saves_json(app)) }
            }
            // The menu stays open, because reaching a theme can take two clicks.
            <div class="keeps-menu">{ item(glyph, app.t(theme), app.on(Msg::Theme(app.state.theme.next()))) }</div>
            { item(Glyph::Keys, app.t(page::KEYS), open(app, Overlay::Keys)) }
            { item(Glyph::Info, app.t(about::HEADING), open(app, Overlay::About)) }
        </Menu>
    }
}

/// The language switch. It is labelled in the other language, for users who cannot read the current one.
fn language_button(app: &App) -> Html {
    let (other, name) = match app.lang() {
        Lang::En => (Lang::Zh, "中文"),
        Lang::Zh => (Lang::En, "English"),
    };
    html! {
        <button type="button" class="button is-quiet lang-switch" lang={other.tag()} onclick={app.on(Msg::Lang(other))}>{ name }</button>
    }
}

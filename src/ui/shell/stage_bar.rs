//! The bar above the stage: the tabs, the namespace filter, search, full screen, and the breadcrumb with the switches of the diagram.

use porthole_base::i18n::Text;
use porthole_base::text;
use porthole_base::visible::reveal_for_page;
use porthole_layout::diagram::faults_only;
use porthole_layout::diagram::level::Level;
use porthole_layout::request::Picture;
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::reference::search::{grouping, search};
use crate::ui::shell::breadcrumb::breadcrumb;
use crate::ui::shell::strings as page;
use crate::ui::shell::tabs;
use crate::ui::state::msg::Msg;
use crate::ui::state::view::View;
use crate::ui::widgets::focus::focus;
use crate::ui::widgets::menu::Menu;

/// The bar. `switch` toggles full screen, and `full` is its current state.
pub(crate) fn stage_bar(app: &App, full: bool, switch: Callback<MouseEvent>) -> Html {
    let Some(analysis) = &app.state.analysis else { return Html::default() };
    let shown = match app.state.view {
        View::Lesson if app.state.whatif.is_some() => View::Architecture,
        view => view,
    };
    // A table and the reference have a field of their own.
    let has_search = shown.picture().is_some() && app.state.reference.is_none() && !app.state.is_homework();
    let namespaces = if shown == View::Kubectl { Html::default() } else { namespace_filter(app) };
    let (glyph, label) = if full { (Glyph::Shrink, page::LEAVE_FULL_SCREEN) } else { (Glyph::Expand, page::FULL_SCREEN) };
    let label = app.t(label);
    if tabs::has_row(analysis) && shown != View::Lesson {
        return html! {
            <>
                <div class="stage-bar has-tabs">
                    <nav class="stage-tabs" aria-label={app.t(page::VIEWS)}>{ tabs::tabs(app, analysis, shown) }</nav>
                    { namespaces }
                    if has_search { { search(app) } }
                    <button type="button" id="full-screen" class="icon-button" aria-label={label} title={label} onclick={switch}>{ icon(glyph) }</button>
                </div>
                if matches!(shown, View::Architecture | View::Nodes) {
                    <div class="stage-bar is-second">
                        { breadcrumb(app) }
                        { grouping(app) }
                        { tabs::tab(app, analysis, View::Nodes, shown) }
                        { aside_switch(app, "button stage-switch") }
                        { faults_switch(app) }
                    </div>
                }
            </>
        };
    }
    html! {
        <div class="stage-bar">
            { match shown {
                View::Architecture | View::Nodes => breadcrumb(app),
                View::Lesson => Html::default(),
                _ => way_back(app, tabs::name(shown)),
            } }
            { grouping(app) }
            if app.state.is_set_aside() { { aside_switch(app, "button stage-switch") } }
            { faults_switch(app) }
            if has_search { { search(app) } }
            <Menu id="views" glyph={Glyph::Grid} label={menu_label(app)}>
                { tabs::tabs(app, analysis, shown) }
                { tabs::tab(app, analysis, View::Nodes, shown) }
                if !app.state.is_set_aside() { { aside_switch(app, "menu-item") } }
                { namespaces }
                <button type="button" id="full-screen" class="menu-item" onclick={switch}>{ icon(glyph) }{ label }</button>
            </Menu>
        </div>
    }
}

/// For a button that disappears with its view, and so passes the focus to the stage.
pub(super) fn show_view(app: &App, view: View) -> Callback<MouseEvent> {
    app.on_with(move |_: MouseEvent| {
        focus("main");
        Msg::View(view)
    })
}

/// For a small paste it is in the menu, and in the bar while it is on. The generic diagram has nothing but the incident.
fn aside_switch(app: &App, class: &'static str) -> Html {
    let state = &app.state;
    let is_drawn = state.picture() == Some(Picture::Architecture) && state.drawn_incident().is_some();
    if !is_drawn || !state.is_set_aside() && (state.level().is_none() || !state.offers_only_faults()) {
        return Html::default();
    }
    // The button moves, so the stage takes the focus.
    let onclick = app.on_with(|_: MouseEvent| {
        focus("main");
        Msg::SetAside
    });
    html! {
        <button type="button" id="set-aside" {class} aria-pressed={state.is_set_aside().to_string()} {onclick}>
            { app.t(text!("Architecture only", "只看架构")) }
        </button>
    }
}

/// A workload has nothing to fold, and neither has the generic diagram.
fn faults_switch(app: &App) -> Html {
    let state = &app.state;
    let has_cards = state.picture() == Some(Picture::Architecture) && !matches!(state.level(), None | Some(Level::Workload(_)));
    if !has_cards || !state.offers_only_faults() {
        return Html::default();
    }
    html! {
        <button type="button" id="faults-only" class="button stage-switch" aria-pressed={state.shows_only_faults.to_string()} onclick={app.on(Msg::Toggle(faults_only()))}>
            { app.t(text!("Faults only", "只看故障")) }
        </button>
    }
}

fn way_back(app: &App, title: Text) -> Html {
    html! {
        <nav class="breadcrumb" aria-label={app.t(page::VIEWS)}>
            <button type="button" class="link-button" onclick={show_view(app, View::Architecture)}>
                { icon(Glyph::Back) }{ app.t(page::ARCHITECTURE) }
            </button>
            <span aria-hidden="true">{ "›" }</span>
            <span aria-current="page">{ app.t(title) }</span>
        </nav>
    }
}

/// It names the namespace filter, unless the breadcrumb does.
fn menu_label(app: &App) -> String {
    match app.state.incident_filter() {
        Some(name) if !matches!(app.state.level(), Some(Level::Namespace(shown)) if shown == name) => {
            [app.t(page::VIEWS), app.t(page::COLON), &reveal_for_page(name)].concat()
        }
        _ => app.t(page::VIEWS).to_owned(),
    }
}

/// The namespace filter; nothing if there is no choice to make.
fn namespace_filter(app: &App) -> Html {
    let (all, chosen) = (app.state.namespaces(), app.state.incident_filter());
    if all.len() < 2 && chosen.is_none() {
        return Html::default();
    }
    // A select element has the same `value` property as an input element.
    let onchange = app.on_with(|event: Event| {
        Msg::Namespace(event.target().map(|it| it.unchecked_into::<HtmlInputElement>().value()).filter(|it| !it.is_empty()))
    });
    let option = |name: &str| html! { <option value={name.to_owned()} selected={chosen == Some(name)}>{ reveal_for_page(name) }</option> };
    let class = classes!("namespace-filter", chosen.is_some().then_some("is-set"));
    html! {
        <select id="namespace" {class} aria-label={app.t(page::NAMESPACE)} {onchange}>
            <option value="" selected={chosen.is_none()}>{ app.t(page::ALL_NAMESPACES) }</option>
            { for all.into_iter().map(option) }
        </select>
    }
}

//! The dialog that saves, opens and deletes sessions.

use porthole_base::i18n::Text;
use porthole_base::text;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::input::{Input, human_size};
use crate::ui::saved::delete_button::DeleteButton;
use crate::ui::saved::effects::{SavedAction, act};
use crate::ui::saved::state::{KeepMsg, Saved};
use crate::ui::saved::strings;
use crate::ui::state::Overlay;
use crate::ui::state::msg::Msg;
use crate::ui::widgets::modal::modal;

const MAX_OFFERED: usize = 3;
const CONTINUE: Text = text!("Continue a saved session", "继续已保存的会话");
const ALL: Text = text!("All saved sessions", "全部已保存的会话");

pub(crate) fn saved_overlay(app: &App) -> Html {
    let keeping = &app.state.keeping;
    let saved = keeping.saved.as_deref().unwrap_or_default();
    let from_file = web_sys::window().and_then(|it| it.location().protocol().ok()).is_some_and(|it| it == "file:");
    let content = html! {
        <>
            if app.state.analysis.is_some() { { save_form(app, saved) } }
            <p role="status">{ keeping.outcome.map(|it| app.t(it)) }</p>
            { removed_earlier(app) }
            if saved.is_empty() {
                if keeping.saved.is_some() { <p class="soft">{ app.t(strings::NONE) }</p> }
            } else {
                <ul class="saved-list">{ for saved.iter().map(|it| saved_row(app, it)) }</ul>
            }
            <div>
                <h3>{ app.t(strings::WHERE) }</h3>
                <p class="soft">{ app.t(strings::WHERE_WHY) }</p>
                <p class="soft">{ app.t(if from_file { strings::WHERE_FILE } else { strings::WHERE_SITE }) }</p>
            </div>
            <DeleteButton app={app.clone()} name={app.t(strings::WIPE)} question={strings::CONFIRM_WIPE} action={SavedAction::Wipe}>
                { icon(Glyph::Bin) }{ app.t(strings::WIPE) }
            </DeleteButton>
        </>
    };
    modal(app, "saved", strings::SAVED_SESSIONS, content)
}

/// The newest saved sessions, for the start page; nothing if there are none.
pub(crate) fn saved_offer(app: &App) -> Html {
    let saved = app.state.keeping.saved.as_deref().unwrap_or_default();
    if saved.is_empty() {
        return Html::default();
    }
    let card = |saved: &Saved| {
        html! {
            <button key={saved.key.clone()} type="button" class="start-card" onclick={does(app, SavedAction::Open(saved.key.clone()))}>
                <span class="start-card-title">{ icon(Glyph::Bookmark) }{ &saved.name }</span>
                <span class="soft">{ &saved.made }</span>
            </button>
        }
    };
    html! {
        <section class="start-examples start-saved" aria-labelledby="saved-offer">
            <h2 id="saved-offer">{ app.t(CONTINUE) }</h2>
            <div class="start-cards">{ for saved.iter().take(MAX_OFFERED).map(card) }</div>
            if saved.len() > MAX_OFFERED {
                <button type="button" class="link-button" onclick={app.on(Msg::Overlay(Some(Overlay::Saved)))}>{ app.t(ALL) }</button>
            }
        </section>
    }
}

fn does(app: &App, what: SavedAction) -> Callback<MouseEvent> {
    let app = app.clone();
    Callback::from(move |_| act(&app, what.clone()))
}

/// The name under which the session was saved, or else that of the cluster, the first headline or the first input.
fn offered_name(app: &App) -> String {
    if let Some(saved_as) = &app.state.saved_as {
        return saved_as.name.clone();
    }
    if let Some(analysis) = &app.state.analysis {
        if !analysis.summary.called.is_empty() {
            return analysis.summary.called.clone();
        }
        if let Some(incident) = analysis.summary.diagnosis.incidents.first() {
            return app.p(&incident.headline).to_string();
        }
    }
    app.state.inputs.first().map_or_default(|it| it.name.clone())
}

fn save_form(app: &App, saved: &[Saved]) -> Html {
    let name = offered_name(app);
    let is_saved = app.state.saved_as.as_ref().is_some_and(|own| saved.iter().any(|it| it.key == own.key));
    let onsubmit = {
        let app = app.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let form = event.target().and_then(|it| it.dyn_into::<Element>().ok());
            let field = form.and_then(|it| it.query_selector("input").ok().flatten()).and_then(|it| it.dyn_into::<HtmlInputElement>().ok());
            if let Some(name) = field.map(|it| it.value().trim().to_owned()).filter(|it| !it.is_empty()) {
                act(&app, SavedAction::Save(name));
            }
        })
    };
    html! {
        <form class="save-form" {onsubmit}>
            <label>{ app.t(strings::NAME) }<input ~defaultValue={name} required=true maxlength="80" autocomplete="off" /></label>
            <button type="submit" class="button is-primary">{ app.t(strings::SAVE) }</button>
            if is_saved { <p class="soft">{ app.t(strings::REPLACES) }</p> }
        </form>
    }
}

fn saved_row(app: &App, saved: &Saved) -> Html {
    let (open, delete) = (app.t(strings::OPEN), app.t(strings::DELETE));
    html! {
        <li key={saved.key.clone()}>
            <div><strong>{ &saved.name }</strong><p class="soft">{ format!("{} · {}", saved.made, human_size(saved.bytes)) }</p></div>
            <button type="button" class="button" aria-label={format!("{open}: {}", saved.name)} onclick={does(app, SavedAction::Open(saved.key.clone()))}>
                { open }
            </button>
            <DeleteButton app={app.clone()} name={format!("{delete}: {}", saved.name)} question={strings::CONFIRM_DELETE}
                action={SavedAction::Delete(saved.key.clone())}>{ delete }</DeleteButton>
        </li>
    }
}

/// Offers to restore removed inputs once plain undo is no longer possible.
fn removed_earlier(app: &App) -> Html {
    let Some(before) = app.state.before.as_ref().filter(|_| !app.state.can_undo()) else { return Html::default() };
    let gone = |it: &&Input| app.state.inputs.iter().all(|present| present.id != it.id);
    let names: Vec<&str> = before.inputs.iter().filter(gone).map(|it| it.name.as_str()).collect();
    html! {
        <ul class="saved-list">
            <li>
                <div><strong>{ app.t(strings::EARLIER) }</strong><p class="soft">{ names.join(" · ") }</p></div>
                <button type="button" class="button" onclick={app.on(Msg::Keep(KeepMsg::BringBack))}>{ app.t(strings::BRING_BACK) }</button>
            </li>
        </ul>
    }
}

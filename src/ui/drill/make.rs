//! The dialog that creates a drill from the current cluster: question, link, files and the solution for the trainer.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::base::i18n::Text;
use crate::teach::drill::sheet::Made;
use crate::ui::context::App;
use crate::ui::drill::answer::solution;
use crate::ui::drill::effects::{of, play_payload};
use crate::ui::drill::state::DrillMsg;
use crate::ui::drill::strings;
use crate::ui::icons::{Glyph, icon};
use crate::ui::route::Route;
use crate::ui::share::export::saves_drill;
use crate::ui::share::review::drill_review;
use crate::ui::share::strings as share;
use crate::ui::widgets::link_field::{link_field, page_address, whole};
use crate::ui::widgets::modal::modal;
use crate::ui::widgets::prose::prose;

/// The drill is packed again after this pause in typing.
const PAUSE_MS: u32 = 400;

pub fn drill_overlay(app: &App) -> Html {
    let made = app.state.told.drill.as_ref();
    // Offer the link and the files only once they contain the current question.
    let typed = app.state.drill_question.typed.as_deref().unwrap_or_default();
    let has_url = page_address().is_some();
    let content = html! {
        <>
            <p>{ app.t(strings::MAKE_WHY) }</p>
            if let Some((_, made)) = made { { question(app, made) } }
            { match made.filter(|(question, _)| question == typed) {
                Some((_, made)) => html! {
                    <>
                        if has_url { { link(app, made) } }
                        <div class="share-files">
                            { file(app, made, true, strings::PAGE, share::PAGE_WHY) }
                            { file(app, made, false, strings::FILE, share::FILE_WHY) }
                        </div>
                        if !has_url { { link(app, made) } }
                        <p class="export-said" role="status">if let Some(outcome) = &app.state.exported { { app.p(outcome) } }</p>
                        { drill_review(app, &made.payload) }
                        { for_trainer(app, made) }
                    </>
                },
                None => html! { <p class="soft" role="status">{ app.t(share::PACKING) }</p> },
            } }
        </>
    };
    modal(app, "drill", strings::MAKE, content)
}

fn question(app: &App, made: &Made) -> Html {
    let own = made.sheet.briefing.situation.get(app.lang());
    let typing = app.clone();
    let oninput = Callback::from(move |event: InputEvent| {
        let Some(text) = event.target().and_then(|it| it.dyn_into::<HtmlTextAreaElement>().ok()).map(|it| it.value()) else { return };
        typing.send(of(DrillMsg::Question(text.clone())));
        let app = typing.clone();
        Timeout::new(PAUSE_MS, move || app.send(of(DrillMsg::Settled(text)))).forget();
    });
    html! {
        <label class="drill-question">
            { app.t(strings::QUESTION) }
            <textarea rows="3" {oninput} value={app.state.drill_question.typed.clone().unwrap_or_else(|| own.to_owned())} />
        </label>
    }
}

fn link(app: &App, made: &Made) -> Html {
    // No language in the link: recipients get their own.
    let address = whole(&Route { payload: Some(made.payload.as_str().into()), ..Route::default() });
    link_field(app, &address, strings::LINK, strings::FROM_FILE, Html::default())
}

fn file(app: &App, made: &Rc<Made>, as_page: bool, name: Text, why: Text) -> Html {
    html! {
        <button type="button" class="start-card" onclick={saves_drill(app, made, as_page)}>
            <span class="start-card-title">{ icon(Glyph::Save) }{ app.t(name) }</span>
            <span class="soft">{ app.t(why) }</span>
        </button>
    }
}

fn for_trainer(app: &App, made: &Rc<Made>) -> Html {
    let (player, payload) = (app.clone(), made.clone());
    let play = Callback::from(move |_: MouseEvent| play_payload(&player, &payload.payload));
    let sheet = &made.sheet;
    html! {
        <>
            if sheet.solution.way.is_empty() { <p class="soft">{ app.t(strings::SOUND) }</p> }
            <details class="share-replaced">
                <summary>{ app.t(strings::FOR_TRAINER) }</summary>
                { solution(app, &sheet.solution, None) }
                <ol class="drill-hints">{ for sheet.hints.iter().map(|it| html! { <li>{ prose(&app.p(it)) }</li> }) }</ol>
            </details>
            <p><button type="button" class="button" onclick={play}>{ app.t(strings::TRY) }</button></p>
        </>
    }
}

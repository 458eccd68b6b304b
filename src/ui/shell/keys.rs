//! Global keyboard shortcuts.

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{HtmlTextAreaElement, KeyboardEvent};
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::ids::SEARCH_FIELD;
use crate::ui::state::Overlay;
use crate::ui::state::msg::{Msg, Turn};
use crate::ui::state::view::View;
use crate::ui::widgets::dom::in_text_field;
use crate::ui::widgets::focus::focus;

/// Listens for Esc, Backspace, Ctrl+Z, Ctrl+Shift+Z, `n`, `p`, `/`, `?` and the digits that switch views.
#[hook]
pub(crate) fn use_keys(app: &App) {
    let dispatcher = app.dispatcher.clone();
    use_effect_with((), move |()| {
        let listener = web_sys::window().map(|window| {
            EventListener::new_with_options(&window, "keydown", EventListenerOptions::enable_prevent_default(), move |event| {
                let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
                if (event.ctrl_key() || event.meta_key()) && (!in_text_field(event) || in_empty_reply_field(event)) {
                    match (event.key().to_ascii_lowercase().as_str(), event.shift_key()) {
                        ("z", false) => dispatcher.dispatch(Msg::Undo),
                        ("z", true) => dispatcher.dispatch(Msg::Redo),
                        _ => {}
                    }
                }
                if event.ctrl_key() || event.meta_key() || event.alt_key() || event.is_composing() {
                    return;
                }
                let typing = in_text_field(event);
                match event.key().as_str() {
                    "Escape" => dispatcher.dispatch(Msg::Escape),
                    "Backspace" if !typing => dispatcher.dispatch(Msg::Up),
                    "n" if !typing => dispatcher.dispatch(Msg::Walk(Turn::Next)),
                    "p" if !typing => dispatcher.dispatch(Msg::Walk(Turn::Previous)),
                    "/" if !typing => {
                        event.prevent_default();
                        focus(SEARCH_FIELD);
                    }
                    "?" if !typing => dispatcher.dispatch(Msg::Overlay(Some(Overlay::Keys))),
                    key => {
                        if let Some(view) = View::of_key(key).filter(|_| !typing) {
                            dispatcher.dispatch(Msg::View(view));
                        }
                    }
                }
            })
        });
        move || drop(listener)
    });
}

/// The focus stays in such a field after a paste, and it has no text of its own to undo.
fn in_empty_reply_field(event: &KeyboardEvent) -> bool {
    let field = event.target_dyn_into::<HtmlTextAreaElement>();
    field.is_some_and(|field| field.has_attribute("data-command") && field.value().is_empty())
}

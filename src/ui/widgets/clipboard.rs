//! Copies text to the clipboard and briefly confirms it.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::state::msg::Msg;

/// How long a button says "copied".
const SHOWN_MS: u32 = 1_600;

/// A callback that copies the text.
pub fn copies(app: &App, text: Rc<str>) -> Callback<MouseEvent> {
    let app = app.clone();
    Callback::from(move |event: MouseEvent| {
        event.stop_propagation();
        copy(&app, &text, text.clone());
    })
}

/// Copies the text. `name` identifies the button that then shows "Copied".
pub fn copy(app: &App, text: &str, name: Rc<str>) {
    let Some(window) = web_sys::window() else { return };
    let clipboard = window.navigator().clipboard();
    // Pages served over plain HTTP have no clipboard API. The text can still be selected.
    if clipboard.is_undefined() {
        return;
    }
    let (promise, dispatcher) = (clipboard.write_text(text), app.dispatcher.clone());
    spawn_local(async move {
        if JsFuture::from(promise).await.is_ok() {
            dispatcher.dispatch(Msg::Copied(name.clone()));
            Timeout::new(SHOWN_MS, move || dispatcher.dispatch(Msg::CopyTold(name))).forget();
        }
    });
}

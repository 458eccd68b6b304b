//! Gives the stage the whole screen.
//!
//! The style sheet spreads the stage over the window, which is all that happens where the Fullscreen API is missing. The browser is asked
//! to show the whole document, not the stage alone: the inspector and the dialogs are outside of the stage, and must still appear.

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::Document;
use yew::prelude::*;

/// Whether the stage is in full screen, and a callback that toggles it. Escape also leaves full screen.
#[hook]
pub(crate) fn use_full_screen() -> (bool, Callback<MouseEvent>) {
    let state = use_state_eq(|| false);
    let full = *state;
    let setter = state.setter();
    use_effect_with(full, move |full| {
        let listeners = web_sys::window().filter(|_| *full).map(|window| {
            let escaped = setter.clone();
            let escape = EventListener::new_with_options(&window, "keydown", EventListenerOptions::run_in_capture_phase(), move |event| {
                if event.dyn_ref::<KeyboardEvent>().is_some_and(|it| it.key() == "Escape") {
                    event.stop_propagation();
                    escaped.set(false);
                }
            });
            // When the browser leaves full screen by itself, there is no key event.
            let left = EventListener::new(&window, "fullscreenchange", move |_| {
                if filling().is_none() {
                    setter.set(false);
                }
            });
            (escape, left)
        });
        move || {
            if let Some(document) = listeners.and_then(|_| filling()) {
                document.exit_fullscreen();
            }
        }
    });
    let switch = Callback::from(move |_: MouseEvent| {
        // Browsers grant full screen only while handling a click.
        if !full && let Some(root) = document().filter(Document::fullscreen_enabled).and_then(|it| it.document_element()) {
            let _ = root.request_fullscreen();
        }
        state.set(!full);
    });
    (full, switch)
}

fn document() -> Option<Document> {
    web_sys::window()?.document()
}

/// The document, if it is in full screen.
pub(crate) fn filling() -> Option<Document> {
    document().filter(|it| it.fullscreen_element().is_some())
}

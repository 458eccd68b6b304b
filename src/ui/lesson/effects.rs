//! Effects of a class: keys, focus, scrolling and leaving full screen.

use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent, ScrollIntoViewOptions, ScrollLogicalPosition, Window};
use yew::prelude::*;

use crate::ui::context::{App, Store};
use crate::ui::ids::CLASS;
use crate::ui::lesson::class_state::ClassMsg;
use crate::ui::shell::full_screen::filling;
use crate::ui::state::msg::Msg;
use crate::ui::widgets::focus::focus;

/// Scrolls the newest answer into view, and takes the focus back when a reference entry closes.
#[hook]
pub fn use_class_in_view(app: &App) {
    use_effect_with(app.state.class.is_some() && app.state.reference.is_none(), |reads| {
        if *reads {
            focus(CLASS);
        }
    });
    // Lines that arrive later make an answer taller.
    use_effect_with(app.state.class.as_ref().map(|it| (it.at, it.uncovered, app.state.lines.clone())), |_| {
        let Some(document) = web_sys::window().and_then(|it| it.document()) else { return };
        for wanted in [".board .is-lit:not(.board-column)", ".class-answer.is-new"] {
            if let Some(element) = document.query_selector(wanted).ok().flatten() {
                let options = ScrollIntoViewOptions::new();
                options.set_block(ScrollLogicalPosition::Nearest);
                element.scroll_into_view_with_scroll_into_view_options(&options);
            }
        }
    });
}

/// Listens for the class's keys in a window.
pub fn listen(window: &Window, dispatcher: UseReducerDispatcher<Store>) -> EventListener {
    let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    EventListener::new_with_options(window, "keydown", options, move |event| {
        // Each window has its own constructors, so `dyn_ref` would fail in the second window.
        let event = event.unchecked_ref::<KeyboardEvent>();
        if event.ctrl_key() || event.meta_key() || event.alt_key() {
            return;
        }
        let on_button = event.target().is_some_and(|it| it.unchecked_ref::<Element>().tag_name() == "BUTTON");
        if let Some(msg) = ClassMsg::of_key(&event.key()).filter(|_| event.key() != " " || !on_button) {
            event.prevent_default();
            event.stop_propagation();
            dispatcher.dispatch(Msg::Class(msg));
        }
    })
}

/// During a class, handles its keys before the page does. Leaves full screen afterwards.
#[hook]
pub fn use_class(app: &App) {
    let dispatcher = app.dispatcher.clone();
    use_effect_with(app.state.class.is_some(), move |given| {
        let listener = web_sys::window().filter(|_| *given).map(|window| {
            focus(CLASS);
            listen(&window, dispatcher)
        });
        move || {
            if let Some(document) = filling().filter(|_| listener.is_some()) {
                document.exit_fullscreen();
            }
            drop(listener);
        }
    });
}

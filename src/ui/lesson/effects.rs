//! Effects of a class: keys, focus, scrolling, loading its cluster and leaving full screen.

use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent, ScrollIntoViewOptions, ScrollLogicalPosition, Window};
use yew::prelude::*;

use crate::ui::context::{App, Store};
use crate::ui::ids::CLASS;
use crate::ui::lesson::class_state::ClassMsg;
use crate::ui::lesson::outline::CURRENT_STEP;
use crate::ui::shell::full_screen::filling;
use crate::ui::start::shared::has_payload;
use crate::ui::start::view::open_lesson_example;
use crate::ui::state::msg::Msg;
use crate::ui::widgets::focus::focus;

/// Scrolls the newest answer into view, moves the focus into the outline, and takes it back when that, a card or a reference entry closes.
#[hook]
pub(crate) fn use_class_in_view(app: &App) {
    let outline =
        app.state.shown_class().filter(|_| app.state.reference.is_none() && app.state.selected.is_none()).map(|class| class.outline);
    use_effect_with(outline, |outline| {
        if let Some(is_open) = *outline {
            focus(if is_open { CURRENT_STEP } else { CLASS });
        }
    });
    // On a phone, the text and the diagram scroll together, and each panel starts at the top.
    use_effect_with((app.state.class.as_ref().map(|it| it.at), app.state.selected.clone(), app.state.reference.clone()), |_| {
        if let Some(body) = web_sys::window().and_then(|it| it.document()?.query_selector(".class-body").ok()?) {
            body.set_scroll_top(0);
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
pub(crate) fn listen(window: &Window, dispatcher: UseReducerDispatcher<Store>) -> EventListener {
    let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    EventListener::new_with_options(window, "keydown", options, move |event| {
        // Each window has its own constructors, so `dyn_ref` would fail in the second window.
        let event = event.unchecked_ref::<KeyboardEvent>();
        if event.ctrl_key() || event.meta_key() || event.alt_key() {
            return;
        }
        let on_control = event.target().is_some_and(|it| matches!(it.unchecked_ref::<Element>().tag_name().as_str(), "BUTTON" | "INPUT"));
        if let Some(msg) = ClassMsg::of_key(&event.key()).filter(|_| event.key() != " " || !on_control) {
            event.prevent_default();
            event.stop_propagation();
            dispatcher.dispatch(Msg::Class(msg));
        }
    })
}

/// During a class, handles its keys before the page does. Leaves full screen afterwards.
#[hook]
pub(crate) fn use_class(app: &App) {
    let loader = app.clone();
    use_effect_with(app.state.plan.needs_example, move |needs_example| {
        if *needs_example && !has_payload() {
            open_lesson_example(&loader);
        }
    });
    let dispatcher = app.dispatcher.clone();
    use_effect_with(app.state.shown_class().is_some(), move |given| {
        let listener = web_sys::window().filter(|_| *given).map(|window| listen(&window, dispatcher));
        move || drop(listener)
    });
    use_effect_with(app.state.shown_class().is_some() || app.state.is_class_paused(), |is_teaching| {
        let was_teaching = *is_teaching;
        move || {
            if let Some(document) = filling().filter(|_| was_teaching) {
                document.exit_fullscreen();
            }
        }
    });
}

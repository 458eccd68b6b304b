//! Manages the keyboard focus.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::ui::ids::{REFERENCE_HEADING, VERDICT};
use crate::ui::state::Overlay;
use crate::ui::widgets::dom::element;
use crate::ui::widgets::modal;

/// Focuses the element with this id, if there is one.
pub(crate) fn focus(id: &str) {
    if let Some(element) = element(id).and_then(|it| it.dyn_into::<HtmlElement>().ok()) {
        // If the element is not focusable, the focus stays where it is.
        let _ = element.focus();
    }
}

/// Focuses a dialog when it opens, and restores the focus when it closes.
#[hook]
pub(crate) fn use_layer_focus(layer: Option<Overlay>) {
    use_effect_with(layer, |layer| {
        let before = layer.and_then(|_| focused());
        if layer.is_some() {
            focus(modal::ID);
        }
        move || {
            let _ = before.map(|element| element.focus());
        }
    });
}

/// The inspector covers the left column. If the focus was there, it moves into the inspector, and back when that closes.
#[hook]
pub(crate) fn use_inspector_focus(open: bool) {
    use_effect_with(open, |open| {
        let before = focused().filter(|_| *open);
        let in_column = before.as_ref().filter(|it| matches!(it.closest(".result > .column:not(.details)"), Ok(Some(_))));
        let close = in_column.and_then(|it| it.owner_document()?.query_selector(".details-back").ok()?);
        if let Some(close) = close.and_then(|it| it.dyn_into::<HtmlElement>().ok()) {
            let _ = close.focus();
        }
        move || return_focus(before)
    });
}

/// Returns the focus to where it was when a panel opened, once that closes.
#[hook]
pub(crate) fn use_returning_focus(open: bool) {
    use_effect_with(open, |open| {
        let before = focused().filter(|_| *open);
        move || return_focus(before)
    });
}

/// The focus stays if the user has moved it elsewhere. If its old place is gone, it goes to the stage.
fn return_focus(before: Option<HtmlElement>) {
    let is_lost = || is_focus_lost() || focused().is_some_and(|it| matches!(it.closest(".details:not(.is-open)"), Ok(Some(_))));
    if let Some(before) = before.filter(|it| it.tag_name() != "BODY" && is_lost()) {
        let _ = before.focus();
        if is_lost() {
            focus("main");
        }
    }
}

/// Whether no element has the focus, as after the focused one was removed.
pub(crate) fn is_focus_lost() -> bool {
    web_sys::window().and_then(|it| it.document()?.active_element()).is_none_or(|it| it.tag_name() == "BODY")
}

/// A part of the diagram is no HTML element, but has the same `focus` method.
fn focused() -> Option<HtmlElement> {
    Some(web_sys::window()?.document()?.active_element()?.unchecked_into())
}

/// After a paste into the field of a command, focuses the field of the next one. `run` is that of the result on the screen.
#[hook]
pub(crate) fn use_reply_focus(run: Option<u32>, is_from_field: bool) {
    use_effect_with(run, move |_| {
        let document = web_sys::window().and_then(|window| window.document()).filter(|_| is_from_field && is_focus_lost());
        if let Some(document) = document {
            match document.query_selector(".verdict .reply-field") {
                Ok(Some(field)) => drop(field.unchecked_into::<HtmlElement>().focus()),
                _ => focus(VERDICT),
            }
        }
    });
}

/// Focuses the heading of a reference entry when it opens.
#[hook]
pub(crate) fn use_entry_focus(entry: Option<String>) {
    use_effect_with(entry, |entry| {
        if entry.is_some() {
            focus(REFERENCE_HEADING);
        }
    });
}

//! Manages the keyboard focus.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::ui::ids::REFERENCE_HEADING;
use crate::ui::state::Overlay;
use crate::ui::widgets::dom::element;
use crate::ui::widgets::modal;

/// Focuses the element with this id, if there is one.
pub fn focus(id: &str) {
    if let Some(element) = element(id).and_then(|it| it.dyn_into::<HtmlElement>().ok()) {
        // If the element is not focusable, the focus stays where it is.
        let _ = element.focus();
    }
}

/// Focuses a dialog when it opens, and restores the focus when it closes.
#[hook]
pub fn use_layer_focus(layer: Option<Overlay>) {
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
pub fn use_inspector_focus(open: bool) {
    use_effect_with(open, |open| {
        let before = focused().filter(|it| *open && matches!(it.closest(".result > .column:not(.details)"), Ok(Some(_))));
        let close = before.as_ref().and_then(|it| it.owner_document()?.query_selector(".details-back").ok()?);
        if let Some(close) = close.and_then(|it| it.dyn_into::<HtmlElement>().ok()) {
            let _ = close.focus();
        }
        move || {
            // Do not take the focus back if the user has moved it elsewhere.
            if let Some(before) = before.filter(|_| focused().is_none_or(|it| it.tag_name() == "BODY")) {
                let _ = before.focus();
            }
        }
    });
}

/// Whether no element has the focus, as after the focused one was removed.
pub(crate) fn is_focus_lost() -> bool {
    web_sys::window().and_then(|it| it.document()?.active_element()).is_none_or(|it| it.tag_name() == "BODY")
}

fn focused() -> Option<HtmlElement> {
    web_sys::window()?.document()?.active_element()?.dyn_into().ok()
}

/// Focuses the heading of a reference entry when it opens.
#[hook]
pub fn use_entry_focus(entry: Option<String>) {
    use_effect_with(entry, |entry| {
        if entry.is_some() {
            focus(REFERENCE_HEADING);
        }
    });
}

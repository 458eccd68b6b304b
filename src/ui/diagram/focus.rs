//! Moves the keyboard focus to a part of the diagram.

use porthole_layout::scene::Scene;
use porthole_model::part::PartId;
use wasm_bindgen::JsCast;
use web_sys::{Element, FocusOptions};

use crate::ui::diagram::picture::element_id;

/// The index of the selected part, if it is a group that a second click folds or unfolds.
pub(super) fn selected_group(scene: &Scene, selected: Option<&PartId>) -> Option<usize> {
    let group = selected.filter(|it| matches!(it, PartId::Group { .. }) && !scene.is_fitted())?;
    scene.parts.iter().position(|it| it.id == *group)
}

pub(super) fn focus(index: usize) {
    focus_element(element(index));
}

pub(super) fn focus_element(element: Option<Element>) {
    if let Some(element) = element {
        // The camera brings the part into view, so the browser must not scroll the page.
        let options = FocusOptions::new();
        options.set_prevent_scroll(true);
        // An SVG element has the same `focus` as an HTML element.
        let _ = element.unchecked_into::<web_sys::HtmlElement>().focus_with_options(&options);
    }
}

pub(super) fn element(index: usize) -> Option<Element> {
    web_sys::window()?.document()?.get_element_by_id(&element_id(index))
}

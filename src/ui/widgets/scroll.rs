//! Scrolls elements into view.

use yew::prelude::*;

use crate::ui::ids::incident_heading;
use crate::ui::state::AppState;
use crate::ui::state::view::View;
use crate::ui::widgets::dom::element;

/// Scrolls to the chosen incident when it changes or its column appears.
#[hook]
pub fn use_incident_in_view(state: &AppState) {
    let chosen = state.incident.filter(|_| state.tracing && state.view == View::Architecture && state.analysis.is_some());
    use_effect_with(chosen, |chosen| {
        if let Some(index) = *chosen {
            scroll_near(&incident_heading(index));
        }
    });
}

/// Scrolls as little as needed to show the element with this id.
pub fn scroll_near(id: &str) {
    if let Some(element) = element(id) {
        let options = web_sys::ScrollIntoViewOptions::new();
        options.set_block(web_sys::ScrollLogicalPosition::Nearest);
        element.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

/// Whether the page is taller than the window.
pub fn page_scrolls() -> bool {
    let root = web_sys::window().and_then(|window| window.document()).and_then(|document| document.document_element());
    root.is_some_and(|root| root.scroll_height() > root.client_height() + 1)
}

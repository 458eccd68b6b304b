//! Brings into view what the reader was led to.

use yew::prelude::*;

use crate::ui::incidents::card::heading_id;
use crate::ui::shell::document::element;
use crate::ui::state::AppState;
use crate::ui::state::view::View;

/// The incident that is walked through, when it is chosen or its column appears.
#[hook]
pub fn use_incident_in_view(state: &AppState) {
    let chosen = state.incident.filter(|_| state.tracing && state.view == View::Architecture && state.analysis.is_some());
    use_effect_with(chosen, |chosen| {
        if let Some(index) = *chosen {
            scroll_near(&heading_id(index));
        }
    });
}

/// By as little as it takes: what is in view stays where it is.
pub fn scroll_near(id: &str) {
    if let Some(element) = element(id) {
        let options = web_sys::ScrollIntoViewOptions::new();
        options.set_block(web_sys::ScrollLogicalPosition::Nearest);
        element.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

/// Whether the page is higher than its window.
pub fn page_scrolls() -> bool {
    let root = web_sys::window().and_then(|window| window.document()).and_then(|document| document.document_element());
    root.is_some_and(|root| root.scroll_height() > root.client_height() + 1)
}

//! Scrolls elements into view.

use gloo_timers::callback::Timeout;
use yew::prelude::*;

use crate::ui::ids::incident_heading;
use crate::ui::state::AppState;
use crate::ui::state::view::View;
use crate::ui::widgets::dom::element;

/// Scrolls to the chosen incident when it changes or its column appears.
#[hook]
pub(crate) fn use_incident_in_view(state: &AppState) {
    let chosen = state.incident.filter(|_| state.tracing && state.view == View::Architecture && state.analysis.is_some());
    use_effect_with(chosen, |chosen| {
        // Scrolling forces a layout, which must not delay the request for the incident's diagram.
        let timer = chosen.map(|index| Timeout::new(0, move || scroll_near(&incident_heading(index))));
        move || drop(timer)
    });
}

/// Scrolls as little as needed to show the element with this id.
pub(crate) fn scroll_near(id: &str) {
    if let Some(element) = element(id) {
        let options = web_sys::ScrollIntoViewOptions::new();
        options.set_block(web_sys::ScrollLogicalPosition::Nearest);
        element.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

/// Whether the page is taller than the window.
pub(crate) fn page_scrolls() -> bool {
    let root = web_sys::window().and_then(|window| window.document()).and_then(|document| document.document_element());
    root.is_some_and(|root| root.scroll_height() > root.client_height() + 1)
}

/// In one column, the inspector covers the lower part of the window. Scrolls the page until an element is above it.
pub(crate) fn scroll_above_inspector(element: &web_sys::Element) {
    /// The share of the window that `layout.css` leaves free.
    const FREE: f64 = 0.45;
    let Some(window) = web_sys::window().filter(|_| page_scrolls()) else { return };
    let free = window.inner_height().ok().and_then(|it| it.as_f64()).unwrap_or_default() * FREE;
    let rect = element.get_bounding_client_rect();
    if rect.bottom() > free {
        window.scroll_by_with_x_and_y(0.0, rect.top() - ((free - rect.height()) / 2.0).max(8.0));
    }
}

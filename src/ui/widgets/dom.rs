//! Small queries on the document and the window.

use porthole_share::message::find_link;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlElement};

use crate::ui::route::Route;

pub(crate) fn element(id: &str) -> Option<Element> {
    web_sys::window()?.document()?.get_element_by_id(id)
}

/// Whether the event's target is a form field or editable content.
pub(crate) fn in_text_field(event: &Event) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<HtmlElement>().ok());
    target.is_some_and(|element| matches!(element.tag_name().as_str(), "INPUT" | "TEXTAREA" | "SELECT") || element.is_content_editable())
}

/// The route in the address bar.
pub(crate) fn current_route() -> Route {
    let fragment = web_sys::window().and_then(|window| window.location().hash().ok()).unwrap_or_default();
    // A mail filter may have escaped the fragment.
    let escaped = if fragment.contains("d%") { find_link(&fragment) } else { None };
    Route::parse(&escaped.map_or(fragment, |link| link.fragment()))
}

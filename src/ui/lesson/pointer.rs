//! A ring that follows the pointer, large enough to see from the back of a classroom.

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, MouseEvent};
use yew::prelude::*;

/// The ring. It moves by a style change, without rendering again.
#[component]
pub(crate) fn Ring() -> Html {
    let node = use_node_ref();
    {
        let node = node.clone();
        use_effect_with((), move |()| {
            let listener = web_sys::window().map(|window| {
                EventListener::new(&window, "pointermove", move |event| {
                    if let (Some(event), Some(ring)) = (event.dyn_ref::<MouseEvent>(), node.cast::<HtmlElement>()) {
                        // This fails only for a read-only style.
                        let _ = ring.style().set_property("translate", &format!("{}px {}px", event.client_x(), event.client_y()));
                    }
                })
            });
            move || drop(listener)
        });
    }
    html! { <div ref={node} class="class-ring" aria-hidden="true"></div> }
}

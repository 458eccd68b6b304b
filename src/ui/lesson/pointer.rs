//! A ring that follows the pointer, large enough for the last row of a class.

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, MouseEvent};
use yew::prelude::*;

/// The ring. It is moved without drawing anything anew.
#[component]
pub fn Ring() -> Html {
    let node = use_node_ref();
    {
        let node = node.clone();
        use_effect_with((), move |()| {
            let listener = web_sys::window().map(|window| {
                EventListener::new(&window, "pointermove", move |event| {
                    if let (Some(event), Some(ring)) = (event.dyn_ref::<MouseEvent>(), node.cast::<HtmlElement>()) {
                        // Both names are properties of CSS.
                        let _ = ring.style().set_property("translate", &format!("{}px {}px", event.client_x(), event.client_y()));
                    }
                })
            });
            move || drop(listener)
        });
    }
    html! { <div ref={node} class="class-ring" aria-hidden="true"></div> }
}

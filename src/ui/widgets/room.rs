//! Measures the space available to the architecture, so that the layout can fit it.

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, ResizeObserver};
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::state::msg::Msg;

#[derive(Properties, PartialEq)]
pub struct RoomProps {
    pub app: App,
    /// The factor by which the text is enlarged.
    #[prop_or(1.0)]
    pub zoom: f32,
    /// Pixels at the bottom that the diagram must leave free.
    #[prop_or_default]
    pub reserved: i32,
    /// The diagram.
    pub children: Html,
}

/// Fills its parent, and reports its size whenever that changes. Only one may be mounted at a time.
#[component]
pub fn Room(props: &RoomProps) -> Html {
    let node = use_node_ref();
    let (app, room, zoom, reserved) = (props.app.clone(), node.clone(), props.zoom, props.reserved);
    use_effect_with((), move |()| {
        let element = room.cast::<Element>();
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "the size of a window, not negative")]
        let scaled = move |pixels: i32| (pixels.max(0) as f32 / zoom) as u32;
        let changed = Closure::<dyn Fn()>::new(move || {
            // A hidden element, as in print, keeps its last size.
            if let Some(it) = room.cast::<Element>().filter(|it| it.client_width() > 0 && it.client_height() > reserved) {
                app.send(Msg::Room(scaled(it.client_width()), scaled(it.client_height() - reserved)));
            }
        });
        let observer = ResizeObserver::new(changed.as_ref().unchecked_ref()).ok();
        if let (Some(observer), Some(element)) = (&observer, element) {
            observer.observe(&element);
        }
        move || {
            if let Some(observer) = observer {
                observer.disconnect();
            }
            drop(changed);
        }
    });
    html! { <div class="room" ref={node}>{ props.children.clone() }</div> }
}

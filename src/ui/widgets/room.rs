//! Measures the space available to the architecture, so that the layout can fit it.

use web_sys::Element;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::state::msg::Msg;
use crate::ui::widgets::resize::ResizeListener;

#[derive(Properties, PartialEq)]
pub(crate) struct RoomProps {
    pub app: App,
    /// The factor by which the text is enlarged.
    #[prop_or(1.0)]
    pub zoom: f32,
    /// The diagram.
    pub children: Html,
}

/// Fills its parent, and reports its size whenever that changes. Only one may be mounted at a time.
#[component]
pub(crate) fn Room(props: &RoomProps) -> Html {
    let node = use_node_ref();
    let (app, room, zoom) = (props.app.clone(), node.clone(), props.zoom);
    use_effect_with(zoom.to_bits(), move |_| {
        let element = room.cast::<Element>();
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "the size of a window, not negative")]
        let scaled = move |pixels: i32| (pixels.max(0) as f32 / zoom) as u32;
        let listener = ResizeListener::new(element, move || {
            // A hidden element, as in print, keeps its last size.
            if let Some(it) = room.cast::<Element>().filter(|it| it.client_width() > 0 && it.client_height() > 0) {
                app.send(Msg::Room(scaled(it.client_width()), scaled(it.client_height())));
            }
        });
        move || drop(listener)
    });
    html! { <div class="room" ref={node}>{ props.children.clone() }</div> }
}

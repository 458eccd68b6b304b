//! The button on the selected card that opens the level below it.

use porthole_base::i18n::Lang;
use porthole_export::svg::decimal::tenths;
use porthole_layout::geometry::Rect;
use yew::prelude::*;

use crate::ui::diagram::camera::Camera;
use crate::ui::shell::strings::OPEN;

/// The height of the button, as in `stage.css`.
const HEIGHT: f32 = 24.0;
/// It covers only the padding of the card.
const OVERLAP: f32 = 6.0;

/// It sits on the lower edge of the card, and stays inside the window.
pub(super) fn open_button(card: Rect, camera: Camera, lang: Lang, onclick: Callback<MouseEvent>) -> Html {
    if !camera.sees(card) {
        return Html::default();
    }
    let right = ((card.right() - camera.corner.x) * camera.scale).min(camera.window.w);
    let top = ((card.bottom() - camera.corner.y) * camera.scale - OVERLAP).min(camera.window.h - HEIGHT);
    let style = format!("left:{}px;top:{}px", tenths(right), tenths(top));
    html! { <button type="button" class="open-level on-card" {style} {onclick}>{ OPEN.get(lang) }</button> }
}

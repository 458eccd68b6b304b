//! The diagram: paints a [`Scene`](porthole_layout::scene::Scene) as SVG or on a canvas, with pan, zoom and keyboard navigation.

pub(crate) mod badge;
pub(crate) mod beyond;
pub(crate) mod camera;
pub(crate) mod emphasis;
pub(crate) mod entrance;
pub(crate) mod file;
mod focus;
pub(crate) mod follow;
mod glide;
mod keys;
pub(crate) mod legend;
pub(crate) mod minimap;
pub(crate) mod mirror;
mod nodes;
mod open_button;
pub(crate) mod overlay;
pub(crate) mod path;
pub(crate) mod picture;
pub(crate) mod pixels;
pub(crate) mod pointer;
pub(crate) mod raster;
pub(crate) mod sheet;
pub(crate) mod steer;
pub(crate) mod still;
pub(crate) mod toolbar;
pub(crate) mod view;
mod viewport;

#[cfg(test)]
mod tests;

use porthole_base::i18n::Lang;
use porthole_export::svg::decimal::tenths;
use porthole_layout::geometry::Size;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;
use yew::prelude::*;

use crate::ui::diagram::emphasis::Emphasis;
use crate::ui::diagram::sheet::Sheet;
use crate::ui::diagram::view::View;
use crate::ui::route::Look;
use crate::ui::theme::Theme;

/// Properties of [`diagram`].
#[derive(Properties, PartialEq)]
pub(crate) struct ViewProps {
    pub scene: Sheet,
    pub lang: Lang,
    /// The part that the inspector shows.
    pub selected: Option<PartId>,
    /// The objects of the selected part, used to locate it in a scene that has no part with the same id.
    pub objects: Vec<ObjectRef>,
    /// The camera position from the URL, if the user has panned or zoomed.
    pub look: Option<Look>,
    /// Called when the camera has stopped moving.
    pub on_look: Callback<Option<Look>>,
    pub emphasis: Emphasis,
    /// A change of theme must repaint the canvas.
    pub theme: Theme,
    /// Called with the chosen part, or with `None` after Escape or a click on the background.
    pub on_select: Callback<Option<PartId>>,
    /// Called with a part after a double click or Enter.
    pub on_enter: Callback<PartId>,
    /// Opens the level below the selected part, if it has one.
    pub on_open: Option<Callback<()>>,
}

/// Renders the diagram. A scene of a different size or number of parts resets the component.
pub(crate) fn diagram(props: ViewProps) -> Html {
    let Size { w, h } = props.scene.size;
    // The architecture is laid out again for each size and incident. A constant key preserves the keyboard focus.
    let key =
        if props.scene.is_fitted() { "fitted".to_owned() } else { format!("{}x{}-{}", tenths(w), tenths(h), props.scene.parts.len()) };
    html! { <View {key} ..props /> }
}

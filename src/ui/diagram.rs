//! The diagram: paints a [`Scene`](crate::layout::scene::Scene) as SVG or on a canvas, with pan, zoom and keyboard navigation.
//!
//! The modules that need no browser are also compiled and tested without the `web` feature.

pub mod beyond;
pub mod camera;
pub mod chain;
pub mod changes;
pub mod emphasis;
pub mod entrance;
pub mod fates;
pub mod locate;
pub mod mark;
pub mod path;
pub mod pointer;
#[cfg(feature = "internal")]
pub(crate) mod poster;
pub mod raster;
pub mod sheet;
pub(crate) mod simulated;
pub mod steer;
pub(crate) mod steps;
#[cfg(feature = "internal")]
mod symbols;

#[cfg(feature = "web")]
pub(crate) mod badge;
#[cfg(feature = "web")]
pub mod file;
#[cfg(feature = "web")]
mod focus;
#[cfg(feature = "web")]
pub mod follow;
#[cfg(feature = "web")]
mod glide;
#[cfg(feature = "web")]
mod keys;
#[cfg(feature = "web")]
pub mod legend;
#[cfg(feature = "web")]
pub mod minimap;
#[cfg(feature = "web")]
pub mod mirror;
#[cfg(feature = "web")]
mod nodes;
#[cfg(feature = "web")]
mod open_button;
#[cfg(feature = "web")]
pub mod overlay;
#[cfg(feature = "web")]
pub mod picture;
#[cfg(feature = "web")]
pub mod pixels;
#[cfg(feature = "web")]
pub mod still;
#[cfg(feature = "web")]
pub mod toolbar;
#[cfg(feature = "web")]
pub mod view;
#[cfg(feature = "web")]
mod viewport;

#[cfg(test)]
mod tests;

#[cfg(feature = "web")]
use {
    crate::{
        base::i18n::Lang,
        export::svg::decimal::tenths,
        layout::geometry::Size,
        model::{object_ref::ObjectRef, part::PartId},
        ui::diagram::{emphasis::Emphasis, sheet::Sheet, view::View},
        ui::{route::Look, theme::Theme},
    },
    yew::prelude::*,
};

/// Properties of [`diagram`].
#[cfg(feature = "web")]
#[derive(Properties, PartialEq)]
pub struct ViewProps {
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
#[cfg(feature = "web")]
pub fn diagram(props: ViewProps) -> Html {
    let Size { w, h } = props.scene.size;
    // The architecture is laid out again for each size and incident. A constant key preserves the keyboard focus.
    let key =
        if props.scene.is_fitted() { "fitted".to_owned() } else { format!("{}x{}-{}", tenths(w), tenths(h), props.scene.parts.len()) };
    html! { <View {key} ..props /> }
}

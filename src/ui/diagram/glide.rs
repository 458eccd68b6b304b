//! Keeps frames cheap while the user pans or zooms an SVG diagram.
//!
//! A new `viewBox` lays out and rasterises all text again. So during a gesture only a CSS transform changes, and the `viewBox`
//! follows when the gesture pauses.

use gloo_timers::callback::Timeout;
use porthole_export::svg::decimal::tenths;
use web_sys::{DomRect, Element};
use yew::prelude::*;

use crate::ui::diagram::camera::Camera;

/// A gesture counts as paused after this long without movement.
const PAUSE_MS: u32 = 150;

/// The CSS class of a diagram during a gesture.
pub(super) const GLIDING: &str = "is-gliding";

/// The camera at which the current gesture began, if there is one, and a callback to call with the camera before each of its moves.
#[hook]
pub(super) fn use_glide() -> (Option<Camera>, Callback<Camera>) {
    let start = use_mut_ref(|| None::<Camera>);
    let timer = use_mut_ref(|| None::<Timeout>);
    let render = use_force_update();
    let current = *start.borrow();
    let on_move = Callback::from(move |before: Camera| {
        start.borrow_mut().get_or_insert(before);
        let (start, render) = (start.clone(), render.clone());
        *timer.borrow_mut() = Some(Timeout::new(PAUSE_MS, move || {
            start.take();
            render.force_update();
        }));
    });
    (current, on_move)
}

/// The CSS transform that makes a diagram rendered for `drawn` look like `wanted`. Whole pixels keep it sharp while panning.
pub(super) fn transform(drawn: Camera, wanted: Camera) -> String {
    let shift = |from: f32, to: f32| ((from - to) * wanted.scale).round();
    let (x, y) = (shift(drawn.corner.x, wanted.corner.x), shift(drawn.corner.y, wanted.corner.y));
    let permille = (wanted.scale / drawn.scale * 1000.0).round();
    format!("transform:translate({}px,{}px) scale(calc({}/1000))", tenths(x), tenths(y), tenths(permille))
}

/// The diagram's bounding rectangle, ignoring its transform.
pub(super) fn bounds(canvas: &Element) -> DomRect {
    canvas.parent_element().filter(|_| canvas.has_attribute("style")).as_ref().unwrap_or(canvas).get_bounding_client_rect()
}

/// A callback that keeps its identity and calls the latest one given, so that a component that takes it is not rendered again.
#[hook]
pub(super) fn use_stable<T: 'static>(callback: Callback<T>) -> Callback<T> {
    let latest = use_mut_ref(Callback::noop);
    *latest.borrow_mut() = callback;
    use_callback((), move |value: T, ()| {
        let callback = latest.borrow().clone();
        callback.emit(value);
    })
}

//! Measures the diagram's element, and the pointer's position in it.

use porthole_layout::geometry::{Point, Size};
use web_sys::{Element, MouseEvent};

use crate::ui::diagram::glide::bounds;

pub(super) fn window_of(canvas: &Element) -> Size {
    let rect = bounds(canvas);
    Size { w: px(rect.width()), h: px(rect.height()) }
}

pub(super) fn pixel(canvas: &Element, event: &MouseEvent) -> Point {
    let rect = bounds(canvas);
    Point { x: event.client_x() as f32 - px(rect.x()), y: event.client_y() as f32 - px(rect.y()) }
}

#[expect(clippy::cast_possible_truncation, reason = "a screen has no coordinate that f32 could not hold to a hundredth of a pixel")]
pub(super) fn px(value: f64) -> f32 {
    value as f32
}

//! Where a picture is entered: what is first in sight, and which part has the keyboard. Pure; knows no DOM.

use crate::layout::geometry::{Point, Rect, Size};
use crate::layout::scene::{Drawn, Health, Scene};
use crate::model::part::PartId;
use crate::ui::diagram::beyond::is_fault;
use crate::ui::diagram::camera::Camera;

/// Where the keyboard enters: the worst part, else the first.
pub fn first_part(scene: &Scene) -> usize {
    let focusable = scene.parts.iter().enumerate().filter(|(_, it)| it.focusable);
    focusable.clone().find(|(_, it)| it.presence == Drawn::Absent).or_else(|| focusable.clone().next()).map_or(0, |(i, _)| i)
}

/// What a picture starts with that does not fit: a lost node, which tells why its pods fail, else its first fault, else what needs a look, else
/// the endpoint of the architecture, else its upper left.
pub fn first_sight(scene: &Scene) -> Rect {
    let lost = scene.parts.iter().find(|it| it.health == Health::Broken && matches!(it.id, PartId::Node(_)));
    let broken = || scene.parts.iter().find(|it| is_fault(it));
    let doubtful = || scene.parts.iter().find(|it| it.health == Health::Look && matches!(it.id, PartId::Pod(_)));
    let endpoint = || scene.parts.iter().find(|it| it.id == PartId::Endpoint);
    let first = lost.or_else(broken).or_else(doubtful).or_else(endpoint);
    first.map_or(Rect { w: scene.size.w, ..Rect::default() }, |it| it.rect)
}

/// More shapes than these are painted as pixels (front-end measurements: SVG is fluid up to about 500).
pub const LIVE_SHAPES: usize = 500;

/// Whether a picture is painted as pixels.
pub fn is_large(scene: &Scene) -> bool {
    scene.shapes() > LIVE_SHAPES && !scene.is_fitted()
}

/// How a picture is first seen. A fitted diagram has the width of its window, and one of many parts is shown whole.
pub fn first_camera(scene: &Scene, window: Size) -> Camera {
    if scene.is_fitted() {
        return Camera { corner: Point::default(), scale: window.w / scene.size.w, window };
    }
    Camera::start(scene.size, window, (!is_large(scene)).then(|| first_sight(scene)))
}

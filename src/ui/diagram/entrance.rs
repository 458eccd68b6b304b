//! The initial camera and keyboard position for a scene.

use porthole_layout::geometry::{Point, Rect, Size};
use porthole_layout::scene::{Content, Drawn, Health, Scene};
use porthole_model::part::PartId;

use crate::ui::diagram::beyond::is_fault;
use crate::ui::diagram::camera::Camera;

/// In a narrower viewport, a timeline keeps its size and is panned.
const MIN_TIMELINE_SCALE: f32 = 0.85;

/// The part that gets the keyboard focus first: the first missing part, or else the first focusable one.
pub(crate) fn first_part(scene: &Scene) -> usize {
    let focusable = scene.parts.iter().enumerate().filter(|(_, it)| it.focusable);
    focusable.clone().find(|(_, it)| it.presence == Drawn::Absent).or_else(|| focusable.clone().next()).map_or(0, |(i, _)| i)
}

/// The area to show first if the scene does not fit. In order of preference: a broken node (which explains its failing pods), a
/// fault, a pod with a warning, the API endpoint, the top of the scene.
pub(crate) fn first_sight(scene: &Scene) -> Rect {
    let lost = scene.parts.iter().find(|it| it.health == Health::Broken && matches!(it.id, PartId::Node(_)));
    let broken = || scene.parts.iter().find(|it| is_fault(it));
    let doubtful = || scene.parts.iter().find(|it| it.health == Health::Look && matches!(it.id, PartId::Pod(_)));
    let endpoint = || scene.parts.iter().find(|it| it.id == PartId::Endpoint);
    let first = lost.or_else(broken).or_else(doubtful).or_else(endpoint);
    first.map_or(Rect { w: scene.size.w, ..Rect::default() }, |it| it.rect)
}

/// A scene with more shapes is painted on a canvas. SVG stays smooth up to about this number.
pub(crate) const LIVE_SHAPES: usize = 500;

/// Whether a scene is painted on a canvas instead of as SVG.
pub(crate) fn is_large(scene: &Scene) -> bool {
    scene.shapes() > LIVE_SHAPES && !scene.is_fitted()
}

/// The initial camera. A fitted scene takes the width of the viewport, as a timeline does if it stays readable.
/// A large scene is shown whole.
pub(crate) fn first_camera(scene: &Scene, window: Size) -> Camera {
    if scene.is_fitted()
        || scene.parts.iter().any(|part| matches!(part.content, Content::Lane { .. })) && window.w >= MIN_TIMELINE_SCALE * scene.size.w
    {
        return Camera { corner: Point::default(), scale: window.w / scene.size.w, window };
    }
    Camera::start(scene.size, window, (!is_large(scene)).then(|| first_sight(scene)))
}

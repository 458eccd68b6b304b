//! Gives the free height below a finished level to one band.

use crate::diagram::fit::{Band, GAP, MARGIN};
use crate::geometry::Size;
use crate::scene::Scene;

/// Adds the band, unless the scene has it or the `room` lacks the height.
pub(super) fn add(band: &dyn Band, scene: &mut Scene, room: Size) {
    let lines = scene.edges.iter().flat_map(|edge| &edge.points).map(|point| point.y);
    let top = scene.parts.iter().map(|part| part.rect.bottom()).chain(lines).fold(0.0, f32::max) + GAP;
    let canvas = band.draw(1, scene.size.w - 2.0 * MARGIN);
    let (bottom, limit) = (top + canvas.bottom() + MARGIN, room.h * scene.size.w / room.w);
    if limit.is_finite() {
        scene.size.h = scene.size.h.max(limit);
    }
    let parts = canvas.finish().parts;
    let Some(heading) = parts.first() else { return };
    if bottom > limit + 0.5 || scene.parts.iter().any(|part| part.id == heading.id) {
        return;
    }
    let first = scene.parts.len();
    for mut part in parts {
        (part.rect.x, part.rect.y) = (part.rect.x + MARGIN, part.rect.y + top);
        part.parent = part.parent.map(|parent| parent + first);
        scene.parts.push(part);
    }
    scene.size.h = scene.size.h.max(bottom);
}

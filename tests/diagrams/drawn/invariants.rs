//! Invariants of the parts in a diagram.

use porthole_layout::geometry::Rect;
use porthole_layout::scene::{Part, Scene};

use super::edges::line_faults;

fn is_inside(scene: &Scene, part: &Part, outer: usize) -> bool {
    part.parent == Some(outer) || part.frame().is_some() && part.parent.is_some_and(|parent| scene.parts[parent].parent == Some(outer))
}

/// The layout errors of an architecture diagram: parts outside their parents or overlapping, and edges through parts.
pub fn check_diagram(scene: &Scene) -> Vec<String> {
    let whole = Rect { x: 0.0, y: 0.0, w: scene.size.w, h: scene.size.h };
    let mut found = Vec::new();
    for (at, part) in scene.parts.iter().enumerate() {
        let around = part.parent.map_or(whole, |it| scene.parts[it].rect);
        if !around.contains(part.rect) || part.rect.w <= 0.0 || part.rect.h <= 0.0 {
            found.push(format!("{:?} at {:?} is not inside {around:?}", part.id, part.rect));
        }
        for other in &scene.parts[at + 1..] {
            // Bands contain other parts, and the quorum and edge labels may overlap them.
            let is_covered = part.is_area() == other.is_area() && !is_inside(scene, other, at);
            if part.id == other.id || is_covered && part.rect.overlaps(other.rect) {
                found.push(format!("{:?} overlaps {:?}", part.id, other.id));
            }
        }
    }
    found.extend(line_faults(scene));
    found
}

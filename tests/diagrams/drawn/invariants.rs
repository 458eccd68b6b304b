//! Invariants of the parts in a diagram.

use super::edges;

use edges::{edges, line_faults};
use porthole::layout::geometry::Rect;
use porthole::layout::scene::{Scene, Shape};
use porthole::model::part::PartId;

/// Checks that parts are inside their parents, siblings do not overlap, edges end on borders, and ids are unique.
pub fn check(scene: &Scene, max_parts: usize) {
    assert!(scene.parts.len() <= max_parts, "{} parts", scene.parts.len());
    let whole = Rect { x: 0.0, y: 0.0, w: scene.size.w, h: scene.size.h };
    let mut ids: Vec<&PartId> = scene.parts.iter().map(|it| &it.id).collect();
    ids.sort();
    for pair in ids.windows(2) {
        assert_ne!(pair[0], pair[1], "an identity twice");
    }
    for (i, part) in scene.parts.iter().enumerate() {
        assert!(whole.contains(part.rect), "{:?} leaves the picture", part.id);
        assert!(part.rect.w > 0.0 && part.rect.h > 0.0, "{:?} has no size", part.id);
        if let Some(parent) = part.parent {
            assert!(parent < i && scene.parts[parent].rect.contains(part.rect), "{:?} leaves {:?}", part.id, scene.parts[parent].id);
        }
        for other in scene.parts.iter().skip(i + 1).filter(|it| it.parent == part.parent) {
            assert!(!part.rect.overlaps(other.rect), "{:?} overlaps {:?}", part.id, other.id);
        }
        if let Some(cells) = &part.cells {
            for at in [0, cells.of.len().saturating_sub(1), cells.columns as usize - 1] {
                assert!(cells.of.is_empty() || at >= cells.of.len() || part.rect.contains(cells.rect(at)), "squares leave {:?}", part.id);
            }
        }
    }
    edges(scene);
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
            let is_covered = (part.shape == Shape::Band) == (other.shape == Shape::Band) && other.parent != Some(at);
            if part.id == other.id || is_covered && part.rect.overlaps(other.rect) {
                found.push(format!("{:?} overlaps {:?}", part.id, other.id));
            }
        }
    }
    found.extend(line_faults(scene));
    found
}

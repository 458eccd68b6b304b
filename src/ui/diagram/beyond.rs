//! Finds the faults outside the viewport: their number on each side, and the nearest one.

use porthole_layout::scene::{Content, Health, Part, Scene};

use crate::ui::diagram::camera::Camera;
use crate::ui::diagram::steer::Direction;

/// The faults beyond one edge of the viewport.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Beyond {
    pub side: Direction,
    /// Number of broken parts.
    pub count: usize,
    /// Index of the nearest one in the scene.
    pub nearest: usize,
}

/// One entry for each side that has off-screen faults.
pub(crate) fn beyond(scene: &Scene, camera: Camera) -> Vec<Beyond> {
    let mut sides: Vec<(Beyond, f32)> = Vec::new();
    for (at, part) in scene.parts.iter().enumerate().filter(|(_, part)| is_fault(part) && !camera.sees(part.rect)) {
        let (side, distance) = outside(part, camera);
        match sides.iter_mut().find(|(it, _)| it.side == side) {
            Some((beyond, nearest)) => {
                beyond.count += 1;
                if distance < *nearest {
                    (*nearest, beyond.nearest) = (distance, at);
                }
            }
            None => sides.push((Beyond { side, count: 1, nearest: at }, distance)),
        }
    }
    sides.into_iter().map(|(it, _)| it).collect()
}

/// Whether a part counts as a fault. Areas do not, because their health only reflects the parts inside them.
pub(crate) fn is_fault(part: &Part) -> bool {
    part.health == Health::Broken
        && part.focusable
        && !matches!(
            part.content,
            Content::Band(_) | Content::Frame(_) | Content::Track(..) | Content::Moment(_) | Content::Section { .. } | Content::Lane { .. }
        )
}

/// The side on which the part is furthest outside the viewport, and the distance.
fn outside(part: &Part, camera: Camera) -> (Direction, f32) {
    let (left, top) = (camera.corner.x, camera.corner.y);
    let (right, bottom) = (left + camera.window.w / camera.scale, top + camera.window.h / camera.scale);
    let r = part.rect;
    let sides = [
        (Direction::Left, left - r.right()),
        (Direction::Right, r.x - right),
        (Direction::Up, top - r.bottom()),
        (Direction::Down, r.y - bottom),
    ];
    sides.into_iter().fold((Direction::Left, f32::MIN), |best, it| if it.1 > best.1 { it } else { best })
}

#[cfg(test)]
mod tests {
    use porthole_layout::canvas::Canvas;
    use porthole_layout::geometry::{Point, Rect, Size};
    use porthole_layout::scene::Texts;
    use porthole_model::part::PartId;

    use super::*;

    #[test]
    fn faults_outside_are_counted_by_side_and_the_nearest_is_named() {
        let mut canvas = Canvas::default();
        for (i, (x, y, health)) in [
            (0.0, 0.0, Health::Broken),
            (500.0, 10.0, Health::Broken),
            (300.0, 20.0, Health::Broken),
            (400.0, 20.0, Health::Look),
            (40.0, 900.0, Health::Broken),
        ]
        .into_iter()
        .enumerate()
        {
            let card = Part { health, ..Part::new(PartId::Node(i.to_string()), Content::Note(Texts::default())) };
            canvas.add(None, Rect { x, y, w: 20.0, h: 20.0 }, card);
        }
        let camera = Camera { corner: Point::default(), scale: 1.0, window: Size { w: 200.0, h: 200.0 } };
        let found = beyond(&canvas.finish(), camera);
        assert_eq!(
            found,
            [Beyond { side: Direction::Right, count: 2, nearest: 2 }, Beyond { side: Direction::Down, count: 1, nearest: 4 }]
        );
    }
}

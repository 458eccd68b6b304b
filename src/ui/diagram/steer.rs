//! Arrow-key navigation: finds the nearest part in a direction.

use porthole_layout::geometry::Point;
use porthole_layout::scene::{Content, Part, Scene};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Direction {
    Left,
    Right,
    Up,
    Down,
}

impl Direction {
    /// The direction of a key, by its `KeyboardEvent.key`.
    pub(crate) fn of_key(key: &str) -> Option<Self> {
        Some(match key {
            "ArrowLeft" => Self::Left,
            "ArrowRight" => Self::Right,
            "ArrowUp" => Self::Up,
            "ArrowDown" => Self::Down,
            _ => return None,
        })
    }
}

/// The nearest focusable part from part `from` in that direction.
pub(crate) fn next_in_direction(scene: &Scene, from: usize, direction: Direction) -> Option<usize> {
    let start = anchor(scene.parts.get(from)?);
    let distance = |part: &Part| {
        let to = anchor(part);
        let (dx, dy) = (to.x - start.x, to.y - start.y);
        let (ahead, aside) = match direction {
            Direction::Left => (-dx, dy.abs()),
            Direction::Right => (dx, dy.abs()),
            Direction::Up => (-dy, dx.abs()),
            Direction::Down => (dy, dx.abs()),
        };
        (ahead > 1.0).then_some(ahead + 2.0 * aside)
    };
    let reachable = scene.parts.iter().enumerate().filter(|(i, part)| *i != from && part.focusable);
    reachable.filter_map(|(i, part)| Some((i, distance(part)?))).min_by(|a, b| a.1.total_cmp(&b.1)).map(|(i, _)| i)
}

/// The point from which distances are measured: the heading of an area, or the centre of any other part.
fn anchor(part: &Part) -> Point {
    let center = part.rect.center();
    match part.content {
        Content::Band(_) | Content::Frame(_) => Point { x: center.x, y: part.rect.y + 20.0 },
        _ => center,
    }
}

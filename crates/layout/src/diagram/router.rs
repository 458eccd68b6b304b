//! Routes lines horizontally and vertically around rectangles: Dijkstra's search on the grid of the gaps between them.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use porthole_base::order::SharedSort;

use crate::geometry::{Point, Rect, Size};

/// Lines run this far from a rectangle: in the middle of the narrowest gap, of the gap between rows, or beside its band.
const CLEARANCES: [f32; 3] = [4.0, 11.0, 16.0];
/// A line stays within this distance of the box around its ends, which keeps the grid small in a tall diagram.
const REACH: f32 = 120.0;
/// The cost of a bend, in pixels of length.
const BEND: f32 = 45.0;
/// Cost factors for a stretch that runs close to a rectangle, and on top of an earlier line.
const CLOSE: f32 = 2.5;
const SHARED: f32 = 5.0;
/// The cost of an end that is too short for an arrow, or at which another line ends.
const CRAMPED: f32 = 150.0;

pub(super) struct Router {
    obstacles: Vec<Rect>,
    size: Size,
    /// The stretches of the lines so far, and the borders of areas.
    lines: Vec<Rect>,
    /// Where the lines so far begin and end.
    ends: Vec<Point>,
}

impl Router {
    pub(crate) fn new(obstacles: Vec<Rect>, size: Size) -> Self {
        Self { obstacles, size, lines: Vec::new(), ends: Vec::new() }
    }

    /// Keeps lines from running along the border of an area. They may cross it.
    pub(crate) fn avoid_border(&mut self, area: Rect) {
        let (start, end) = (Point { x: area.x, y: area.y }, Point { x: area.right(), y: area.bottom() });
        for corner in [Point { x: start.x, y: end.y }, Point { x: end.x, y: start.y }] {
            self.lines.extend([stretch(start, corner), stretch(corner, end)]);
        }
    }

    /// The corners of a line from the border of one rectangle to that of another; `None` if there is no route.
    pub(crate) fn route(&mut self, from: Rect, to: Rect) -> Option<Vec<Point>> {
        let points = self.straight(from, to).or_else(|| self.search(from, to))?;
        self.lines.extend(points.iter().zip(points.iter().skip(1)).map(|(a, b)| stretch(*a, *b)));
        self.ends.extend(points.first().into_iter().chain(points.last()));
        Some(points)
    }

    /// The direct line between two rectangles, if nothing is in its way.
    pub(crate) fn straight(&self, from: Rect, to: Rect) -> Option<Vec<Point>> {
        let (left, right) = (from.x.max(to.x), from.right().min(to.right()));
        let (top, bottom) = (from.y.max(to.y), from.bottom().min(to.bottom()));
        let (x, y) = (f32::midpoint(left, right), f32::midpoint(top, bottom));
        let ends = if bottom - top >= 16.0 {
            if from.x < to.x { [(from.right(), y), (to.x, y)] } else { [(from.x, y), (to.right(), y)] }
        } else if right - left >= 16.0 {
            if from.y < to.y { [(x, from.bottom()), (x, to.y)] } else { [(x, from.y), (x, to.bottom())] }
        } else {
            return None;
        };
        let [a, b] = ends.map(|(x, y)| Point { x, y });
        let line = stretch(a, b);
        let others = self.obstacles.iter().filter(|it| **it != from && **it != to);
        let is_taken = self.lines.iter().any(|it| it.overlaps(line) && (it.w < 2.0) == (line.w < 2.0));
        (!is_taken && others.into_iter().all(|it| !it.overlaps(line))).then(|| vec![a, b])
    }

    fn search(&self, from: Rect, to: Rect) -> Option<Vec<Point>> {
        let (top, bottom) = ((from.y.min(to.y) - REACH).max(2.0), (from.bottom().max(to.bottom()) + REACH).min(self.size.h - 2.0));
        let mut near: Vec<Rect> = self.obstacles.iter().copied().filter(|it| it.bottom() > top && it.y < bottom).collect();
        near.extend([from, to]);
        let (starts, goals) = (ports(from), ports(to));
        let ends = || starts.iter().chain(&goals);
        let around = |low: f32, high: f32| CLEARANCES.into_iter().flat_map(move |by| [low - by, high + by]);
        let xs = axis(near.iter().flat_map(|it| around(it.x, it.right())).chain(ends().map(|it| it.x)), 2.0, self.size.w - 2.0);
        let ys = axis(near.iter().flat_map(|it| around(it.y, it.bottom())).chain(ends().map(|it| it.y)), top, bottom);
        let mut grid = Grid::new(xs, ys);
        for it in &near {
            grid.weigh(*it, 6.0, CLOSE);
            grid.weigh(*it, 2.0, f32::INFINITY);
        }
        for it in &self.lines {
            grid.weigh_along(*it);
        }
        let priced = |ports: &[Point], own: Rect| -> Vec<(usize, f32)> {
            let cost = |port: Point| {
                let room = Rect { x: port.x - 9.0, y: port.y - 9.0, w: 18.0, h: 18.0 };
                let is_cramped = near.iter().any(|it| *it != own && it.overlaps(room));
                let is_taken = self.ends.iter().any(|it| (it.x - port.x).abs() + (it.y - port.y).abs() < 9.0);
                // Of equal routes, the one from the middle of a side looks best.
                let off_centre = if (port.y - own.center().y).abs() < 0.5 { 0.0 } else { (port.x - own.center().x).abs() * 0.6 };
                off_centre + CRAMPED * f32::from(u8::from(is_cramped) + 2 * u8::from(is_taken))
            };
            ports.iter().filter_map(|it| Some((grid.index(*it)?, cost(*it)))).collect()
        };
        let path = grid.shortest(&priced(&starts, from), &priced(&goals, to))?;
        Some(corners(path.into_iter().filter_map(|it| grid.point(it))))
    }
}

/// A stretch of a line as a thin rectangle.
fn stretch(from: Point, to: Point) -> Rect {
    let (w, h) = ((from.x - to.x).abs(), (from.y - to.y).abs());
    let (x, y) = (from.x.min(to.x), from.y.min(to.y));
    if w < h { Rect { x: x - 0.5, y, w: 1.0, h } } else { Rect { x, y: y - 0.5, w, h: 1.0 } }
}

/// Where a line can meet a rectangle.
fn ports(it: Rect) -> Vec<Point> {
    let across = [0.5, 0.3, 0.7].into_iter().flat_map(|share| [it.y, it.bottom()].map(|y| Point { x: (it.x + it.w * share).round(), y }));
    // The heading of a node leaves a way up at the right end of its chips.
    let past_heading = Point { x: it.right() - 8.0, y: it.y };
    across.chain([it.x, it.right()].map(|x| Point { x, y: it.center().y })).chain([past_heading]).collect()
}

fn axis(values: impl Iterator<Item = f32>, min: f32, max: f32) -> Vec<f32> {
    let mut all: Vec<f32> = values.filter(|it| (min..=max).contains(it)).collect();
    all.order_by(f32::total_cmp);
    all.dedup();
    all
}

/// The points at which a path turns, with its two ends.
fn corners(path: impl Iterator<Item = Point>) -> Vec<Point> {
    let mut points: Vec<Point> = Vec::new();
    for next in path {
        if let [.., a, _] = points.as_slice()
            && ((a.x - next.x).abs() < 0.01 || (a.y - next.y).abs() < 0.01)
        {
            points.pop();
        }
        points.push(next);
    }
    points
}

struct Grid {
    xs: Vec<f32>,
    ys: Vec<f32>,
    /// For each point, the cost factors of the step to the right and of the step down.
    factors: Vec<[f32; 2]>,
}

impl Grid {
    fn new(xs: Vec<f32>, ys: Vec<f32>) -> Self {
        Self { factors: vec![[1.0; 2]; xs.len() * ys.len()], xs, ys }
    }

    fn index(&self, point: Point) -> Option<usize> {
        let place = |axis: &[f32], value: f32| axis.binary_search_by(|it| it.total_cmp(&value)).ok();
        Some(place(&self.ys, point.y)? * self.xs.len() + place(&self.xs, point.x)?)
    }

    fn point(&self, index: usize) -> Option<Point> {
        Some(Point { x: *self.xs.get(index % self.xs.len())?, y: *self.ys.get(index / self.xs.len())? })
    }

    /// Raises the cost of the steps through a rectangle, and of those that run along it within `margin`.
    fn weigh(&mut self, it: Rect, margin: f32, factor: f32) {
        self.weigh_steps(0, Rect { y: it.y - margin, h: it.h + 2.0 * margin, ..it }, factor);
        self.weigh_steps(1, Rect { x: it.x - margin, w: it.w + 2.0 * margin, ..it }, factor);
    }

    fn weigh_along(&mut self, line: Rect) {
        if line.w > line.h {
            self.weigh_steps(0, Rect { y: line.y - 3.0, h: 7.0, ..line }, SHARED);
        } else {
            self.weigh_steps(1, Rect { x: line.x - 3.0, w: 7.0, ..line }, SHARED);
        }
    }

    /// `direction` is 0 for steps to the right, 1 for steps down.
    fn weigh_steps(&mut self, direction: usize, area: Rect, factor: f32) {
        // A step belongs to the point at which it begins, which can lie before the area.
        let range = |axis: &[f32], low: f32, high: f32, is_along: bool| {
            axis.partition_point(|it| *it <= low).saturating_sub(usize::from(is_along))..axis.partition_point(|it| *it < high)
        };
        let columns = range(&self.xs, area.x, area.right(), direction == 0);
        for row in range(&self.ys, area.y, area.bottom(), direction == 1) {
            for column in columns.clone() {
                if let Some(it) = self.factors.get_mut(row * self.xs.len() + column).and_then(|it| it.get_mut(direction)) {
                    *it = it.max(factor);
                }
            }
        }
    }

    /// The neighbours of a point, each with the direction and the cost of the step.
    fn steps(&self, at: usize) -> impl Iterator<Item = (usize, usize, f32)> {
        let (width, column) = (self.xs.len(), at % self.xs.len());
        let ways = [
            ((column + 1 < width).then_some(at + 1), 0),
            (at.checked_sub(1).filter(|_| column > 0), 0),
            (Some(at + width), 1),
            (at.checked_sub(width), 1),
        ];
        ways.into_iter().filter_map(move |(next, direction)| {
            let (a, b) = (self.point(at)?, self.point(next?)?);
            let factor = *self.factors.get(at.min(next?))?.get(direction)?;
            factor.is_finite().then_some((next?, direction, factor * ((a.x - b.x).abs() + (a.y - b.y).abs())))
        })
    }

    /// The cheapest path from any start to any goal. Each of them has a cost of its own.
    fn shortest(&self, starts: &[(usize, f32)], goals: &[(usize, f32)]) -> Option<Vec<usize>> {
        // A state is a point and the direction in which it was reached. The bits of floats that are not negative sort as the floats do.
        let mut before: Vec<Option<usize>> = vec![None; 2 * self.factors.len()];
        let mut open: BinaryHeap<Reverse<(u32, usize, usize)>> =
            starts.iter().flat_map(|(at, cost)| [2 * at, 2 * at + 1].map(|it| Reverse((cost.to_bits(), it, it)))).collect();
        while let Some(Reverse((cost, state, previous))) = open.pop() {
            if before.get(state)?.is_some() {
                continue;
            }
            *before.get_mut(state)? = Some(previous);
            if goals.iter().any(|(goal, _)| *goal == state / 2) {
                let back = std::iter::successors(Some(state), |it| before.get(*it).copied().flatten().filter(|previous| previous != it));
                let mut path: Vec<usize> = back.map(|it| it / 2).collect();
                path.reverse();
                return Some(path).filter(|it| it.len() > 1);
            }
            for (next, direction, length) in
                self.steps(state / 2).filter(|(next, direction, _)| before.get(2 * next + direction) == Some(&None))
            {
                let bend = if direction == state % 2 { 0.0 } else { BEND };
                let of_goal = goals.iter().find(|(goal, _)| *goal == next).map_or(0.0, |(_, cost)| *cost);
                open.push(Reverse(((f32::from_bits(cost) + length + bend + of_goal).to_bits(), 2 * next + direction, state)));
            }
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_go_around_what_is_between_their_ends() {
        let chip = |column: f32, row: f32| Rect { x: 12.0 + column * 130.0, y: 12.0 + row * 60.0, w: 100.0, h: 40.0 };
        let all: Vec<Rect> = (0..9_u8).map(|it| chip(f32::from(it % 3), f32::from(it / 3))).collect();
        for (from, to) in all.iter().flat_map(|a| all.iter().map(move |b| (*a, *b))).filter(|(a, b)| a != b) {
            let points = Router::new(all.clone(), Size { w: 400.0, h: 200.0 }).route(from, to).expect("a way");
            for pair in points.windows(2) {
                assert!(pair[0].x == pair[1].x || pair[0].y == pair[1].y, "{points:?} is slanted");
                assert!(all.iter().all(|it| !it.overlaps(stretch(pair[0], pair[1]))), "{points:?} crosses a chip");
            }
        }
    }
}

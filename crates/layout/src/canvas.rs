//! A scene under construction.

use crate::geometry::{Point, Rect, Size};
use crate::scene::{Cells, Edge, Part, Scene};

/// Margin around everything, in which the outermost edges run.
pub(crate) const MARGIN: f32 = 36.0;

/// The parts and edges drawn so far.
#[derive(Default)]
pub struct Canvas {
    parts: Vec<Part>,
    edges: Vec<Edge>,
}

impl Canvas {
    pub fn of_parts(parts: Vec<Part>) -> Self {
        Self { parts, edges: Vec::new() }
    }

    /// Adds a part at a place; returns its index.
    pub fn add(&mut self, parent: Option<usize>, rect: Rect, part: Part) -> usize {
        self.parts.push(Part { parent, rect, ..part });
        self.parts.len() - 1
    }

    /// Adds squares to a part.
    pub fn set_cells(&mut self, index: usize, cells: Cells) {
        if let Some(part) = self.parts.get_mut(index) {
            part.cells = Some(cells);
        }
    }

    /// Makes the part at `first` and all later parts unfocusable.
    pub(crate) fn disable_focus_from(&mut self, first: usize) {
        for part in self.parts.iter_mut().skip(first) {
            part.focusable = false;
        }
    }

    pub fn connect(&mut self, edge: Edge) {
        self.edges.push(edge);
    }

    /// The number of parts.
    pub(crate) fn len(&self) -> usize {
        self.parts.len()
    }

    /// A part by its index.
    pub(crate) fn part(&self, index: usize) -> Option<&Part> {
        self.parts.get(index)
    }

    /// Moves the lower edge of a part to `bottom`.
    pub(crate) fn stretch(&mut self, index: usize, bottom: f32) {
        if let Some(part) = self.parts.get_mut(index) {
            part.rect.h = bottom - part.rect.y;
        }
    }

    /// Adds everything from another canvas, moved by an offset.
    pub fn absorb(&mut self, other: Self, by: Point) {
        let first = self.parts.len();
        let moved = |at: &mut Point| *at = at.shifted(by);
        self.parts.extend(other.parts.into_iter().map(|mut part| {
            part.parent = part.parent.map(|it| it + first);
            part.rect = part.rect.shifted(by);
            if let Some(cells) = &mut part.cells {
                moved(&mut cells.at);
            }
            part
        }));
        self.edges.extend(other.edges.into_iter().map(|mut edge| {
            edge.points.iter_mut().for_each(moved);
            edge
        }));
    }

    /// The right edge of everything.
    pub(crate) fn right(&self) -> f32 {
        self.parts.iter().map(|it| it.rect.right()).fold(0.0, f32::max)
    }

    /// The lower edge of everything.
    pub(crate) fn bottom(&self) -> f32 {
        self.parts.iter().map(|it| it.rect.bottom()).fold(0.0, f32::max)
    }

    /// The finished scene.
    pub fn finish(self) -> Scene {
        if self.parts.is_empty() {
            return Scene::default();
        }
        let size = Size { w: self.right() + MARGIN, h: self.bottom() + MARGIN };
        Scene { size, parts: self.parts, edges: self.edges }
    }
}

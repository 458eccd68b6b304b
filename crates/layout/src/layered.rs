//! A layered drawing of a directed graph that fits a given width.
//!
//! The steps are those of Sugiyama, Tagawa and Toda: `layers` breaks the cycles and assigns the layers, `slots` gives each long edge a
//! slot in every layer that it passes, `order` reduces the crossings, and `gaps` and `place` compute the coordinates.
#![expect(clippy::indexing_slicing, reason = "every index is a node, edge or slot that these modules have numbered themselves")]

mod gaps;
mod layers;
mod order;
mod place;
mod slots;

use crate::geometry::{Point, Rect, Size};
use crate::layered::gaps::Gaps;
use crate::layered::layers::Layering;
use crate::layered::slots::Slots;

/// The widths that a downward layout keeps free for long edges, tried in turn. With the last, each card has a layer to itself.
const RESERVES: [f32; 6] = [0.0, 30.0, 70.0, 130.0, 220.0, f32::INFINITY];

/// A card.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Node {
    pub size: Size,
    pub column: Column,
}

/// The columns from left to right. Each has layers of its own, so no edge changes their order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Column {
    /// What leads into the frame from outside.
    Callers,
    Entry,
    Services,
    FrontEnd,
    Applications,
    Data,
    /// The settings and volumes of workloads.
    Needs,
    Outside,
}

impl Column {
    pub(crate) fn is_in_frame(self) -> bool {
        !matches!(self, Self::Callers | Self::Outside)
    }
}

/// An edge between two different nodes. Long edges of one node and class may share their route.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Edge {
    pub from: usize,
    pub to: usize,
    pub class: u8,
    /// The width of its label, for which the gap before its target has room.
    pub label: f32,
}

/// The room and the distances.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Spacing {
    pub width: f32,
    /// Between two cards of a layer.
    pub within: f32,
    /// The least distance between two layers, and a comfortable one.
    pub between: (f32, f32),
    /// The least distance between two layers that no edge joins.
    pub apart: f32,
    /// What the frame adds to the distances before and after its layers.
    pub frame: (f32, f32),
    /// Downwards, the room for the title of a column.
    pub title: f32,
    /// Rightwards, a higher layer passes its cards without edges to a new one, if there is room.
    pub height: f32,
}

/// The result, with its upper left corner at the origin.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Drawing {
    pub size: Size,
    /// For each node.
    pub cards: Vec<Rect>,
    /// For each edge, from the border of one card to that of the other. A slanted stretch lies between two layers.
    pub lines: Vec<Vec<Point>>,
}

/// Layers from left to right that fit their width.
pub(crate) struct Rightwards {
    layering: Layering,
    gaps: Gaps,
    sizes: Vec<Size>,
    spacing: Spacing,
}

impl Rightwards {
    pub(crate) fn new(nodes: &[Node], edges: &[Edge], spacing: Spacing) -> Option<Self> {
        let sizes: Vec<Size> = nodes.iter().map(|it| it.size).collect();
        let mut layering = Layering::new(nodes, edges);
        layering.share_singles(&sizes, spacing.within);
        let mut gaps = Gaps::across(&layering, &sizes, edges, spacing)?;
        while let Some(wider) = layering.widened(&sizes, spacing)
            && let Some(its_gaps) = Gaps::across(&wider, &sizes, edges, spacing)
        {
            (layering, gaps) = (wider, its_gaps);
        }
        Some(Self { layering, gaps, sizes, spacing })
    }

    /// The height of the cards in the fullest layer.
    pub(crate) fn height(&self) -> f32 {
        self.layering.heights(&self.sizes, self.spacing.within).into_iter().fold(0.0, f32::max)
    }

    pub(crate) fn draw(&self, edges: &[Edge]) -> Drawing {
        let mut slots = Slots::new(&self.layering, edges);
        order::reduce_crossings(&mut slots);
        place::rightwards(&slots, &self.sizes, self.spacing, &self.gaps)
    }
}

/// Layers from top to bottom. A layer that is too wide continues in the next, so this fits every width that has room for one card.
pub(crate) fn downwards(nodes: &[Node], edges: &[Edge], spacing: Spacing) -> Drawing {
    let layering = Layering::new(nodes, edges);
    let sizes: Vec<Size> = nodes.iter().map(|it| it.size).collect();
    let wrapped = |reserve: &f32| {
        let wrapped = layering.wrapped(&sizes, spacing.width - reserve, spacing.within);
        (Slots::new(&wrapped, edges), wrapped)
    };
    let fitting = RESERVES.iter().map(wrapped).find(|(slots, _)| place::widest_layer(slots, &sizes, spacing.within) <= spacing.width);
    let (mut slots, layering) = fitting.unwrap_or_else(|| wrapped(&f32::INFINITY));
    order::reduce_crossings(&mut slots);
    place::downwards(&slots, &sizes, spacing, &Gaps::down(&layering, edges, spacing))
}

#[cfg(test)]
mod tests;

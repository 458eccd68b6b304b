//! A layered drawing of a directed graph that fits a given width.
//!
//! The steps are those of Sugiyama, Tagawa and Toda: `layers` breaks the cycles and assigns the layers, `slots` gives each long edge a
//! slot in every layer that it passes, `order` reduces the crossings, and `place` computes the coordinates.
#![expect(clippy::indexing_slicing, reason = "every index is a node, edge or slot that these modules have numbered themselves")]

mod layers;
mod order;
mod place;
mod slots;

use crate::layout::geometry::{Point, Rect, Size};
use crate::layout::layered::layers::Layering;
use crate::layout::layered::slots::Slots;

/// The widths that a downward layout keeps free for long edges, tried in turn. With the last, each card has a layer to itself.
const RESERVES: [f32; 6] = [0.0, 30.0, 70.0, 130.0, 220.0, f32::INFINITY];

/// A card.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Node {
    pub size: Size,
    /// Whether it keeps its own width. The other cards of a column get the same width.
    pub is_large: bool,
    /// Whether it stays in the first layer if nothing leads to it.
    pub is_entry: bool,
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

/// Layers from left to right; `None` if they do not fit.
pub(crate) fn rightwards(nodes: &[Node], edges: &[Edge], spacing: Spacing) -> Option<Drawing> {
    let layering = Layering::new(nodes, edges);
    let count = layering.count();

    let (mut plain, mut all) = (vec![0.0_f32; count], vec![0.0_f32; count]);
    for (node, layer) in nodes.iter().zip(&layering.of_node) {
        let w = node.size.w;
        all[*layer] = all[*layer].max(w);
        plain[*layer] = plain[*layer].max(if node.is_large { 0.0 } else { w });
    }

    let gaps = count.saturating_sub(1) as f32;
    let mut labels = vec![place::Labels::default(); count];
    for edge in edges.iter().filter(|edge| edge.label > 0.0) {
        let gap = layering.of_node[edge.from].max(layering.of_node[edge.to]).saturating_sub(1);
        labels[gap].add(edge.label);
    }
    let free = spacing.width - labels.iter().map(|labels| labels.room(spacing.between.0)).sum::<f32>() - all.iter().sum::<f32>();
    if free < gaps * spacing.between.0 {
        return None;
    }
    let size = |(node, layer): (&Node, &usize)| if node.is_large { node.size } else { Size { w: plain[*layer], ..node.size } };
    let sizes: Vec<Size> = nodes.iter().zip(&layering.of_node).map(size).collect();
    let mut slots = Slots::new(&layering, edges);
    order::reduce_crossings(&mut slots);
    Some(place::rightwards(&slots, &sizes, spacing, free, &labels))
}

/// Layers from top to bottom. A layer that is too wide continues in the next, so this fits every width that has room for one card.
pub(crate) fn downwards(nodes: &[Node], edges: &[Edge], spacing: Spacing) -> Drawing {
    let layering = Layering::new(nodes, edges);
    let sizes: Vec<Size> = nodes.iter().map(|it| it.size).collect();
    let wrapped = |reserve: &f32| Slots::new(&layering.wrapped(&sizes, spacing.width - reserve, spacing.within), edges);
    let fitting = RESERVES.iter().map(wrapped).find(|it| place::widest_layer(it, &sizes, spacing.within) <= spacing.width);
    let mut slots = fitting.unwrap_or_else(|| wrapped(&f32::INFINITY));
    order::reduce_crossings(&mut slots);
    place::downwards(&slots, &sizes, spacing)
}

#[cfg(test)]
mod tests;

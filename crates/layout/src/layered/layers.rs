//! Breaks the cycles of a graph, and assigns each node to a layer.

use std::ops::Range;

use porthole_base::order::SharedSort;

use crate::geometry::Size;
use crate::layered::{Column, Edge, Node, Spacing};

/// The layer of each node. No edge joins two nodes of one layer.
#[derive(Clone)]
pub(super) struct Layering {
    pub of_node: Vec<usize>,
    columns: Vec<Column>,
    /// The nodes in an order in which every edge leads forwards, once those that close a cycle or enter an earlier column are reversed.
    sorted: Vec<usize>,
    /// The predecessors of each node in that order.
    before: Vec<Vec<usize>>,
    /// The nodes without edges.
    singles: Vec<usize>,
}

impl Layering {
    pub(crate) fn new(nodes: &[Node], edges: &[Edge]) -> Self {
        let columns: Vec<Column> = nodes.iter().map(|node| node.column).collect();
        let mut sorted = sorted(nodes, edges);
        sorted.order_by_key(|node| columns[*node]);
        let mut place = vec![0; nodes.len()];
        for (at, node) in sorted.iter().enumerate() {
            place[*node] = at;
        }
        let (mut before, mut after) = (vec![Vec::new(); nodes.len()], vec![Vec::new(); nodes.len()]);
        for edge in edges {
            let (first, second) = if place[edge.from] < place[edge.to] { (edge.from, edge.to) } else { (edge.to, edge.from) };
            before[second].push(first);
            after[first].push(second);
        }
        let (mut of_node, mut first) = (vec![0; nodes.len()], 0);
        for column in sorted.chunk_by(|one, next| columns[*one] == columns[*next]) {
            for &node in column {
                of_node[node] = before[node].iter().map(|it| of_node[*it] + 1).fold(first, usize::max);
            }
            let last = column.iter().map(|node| of_node[*node]).fold(first, usize::max);
            // A node moves towards its targets if that shortens the edges in total.
            for &node in column.iter().rev().filter(|node| after[**node].len() > before[**node].len()) {
                let targets = after[node].iter().filter(|target| columns[**target] == columns[node]);
                of_node[node] = targets.map(|target| of_node[*target] - 1).fold(last, usize::min);
            }
            first = last + 1;
        }
        let singles = (0..nodes.len()).filter(|node| before[*node].is_empty() && after[*node].is_empty()).collect();
        Self { of_node, columns, sorted, before, singles }
    }

    pub(crate) fn count(&self) -> usize {
        self.of_node.iter().max().map_or(0, |it| it + 1)
    }

    /// The layers of some neighbouring columns; empty if they have no node.
    pub(crate) fn layers_of(&self, is_wanted: impl Fn(Column) -> bool) -> Range<usize> {
        let layers = || self.of_node.iter().zip(&self.columns).filter(|(_, column)| is_wanted(**column)).map(|(layer, _)| *layer);
        layers().min().unwrap_or(0)..layers().max().map_or(0, |last| last + 1)
    }

    /// The first layer of each column.
    pub(crate) fn starts(&self) -> Vec<usize> {
        let columns = self.sorted.chunk_by(|one, next| self.columns[*one] == self.columns[*next]);
        columns.filter_map(|column| column.iter().map(|node| self.of_node[*node]).min()).collect()
    }

    /// For each layer, the height of its cards with the gaps between them.
    pub(crate) fn heights(&self, sizes: &[Size], gap: f32) -> Vec<f32> {
        let mut heights = vec![-gap; self.count()];
        for (size, layer) in sizes.iter().zip(&self.of_node) {
            heights[*layer] += size.h + gap;
        }
        heights
    }

    /// Shares the nodes without edges among the layers of their columns.
    pub(crate) fn share_singles(&mut self, sizes: &[Size], gap: f32) {
        let mut columns = self.columns.clone();
        columns.sort_unstable();
        columns.dedup();
        for column in columns {
            self.share_among(column, self.layers_of(|own| own == column), sizes, gap);
        }
    }

    fn share_among(&mut self, column: Column, layers: Range<usize>, sizes: &[Size], gap: f32) {
        let mut heights = vec![0.0_f32; layers.end];
        let (singles, connected): (Vec<usize>, Vec<usize>) =
            (0..sizes.len()).filter(|node| self.columns[*node] == column).partition(|node| self.singles.binary_search(node).is_ok());
        for node in connected {
            heights[self.of_node[node]] += sizes[node].h + gap;
        }
        for node in singles {
            let lowest = layers.clone().min_by(|one, other| heights[*one].total_cmp(&heights[*other])).unwrap_or(layers.start);
            self.of_node[node] = lowest;
            heights[lowest] += sizes[node].h + gap;
        }
    }

    /// A copy with another layer in the highest column, if that is too high and has cards without edges to pass on.
    pub(crate) fn widened(&self, sizes: &[Size], spacing: Spacing) -> Option<Self> {
        let heights = self.heights(sizes, spacing.within);
        let highest = heights.iter().copied().fold(0.0, f32::max);
        let is_crowded = |node: &usize| heights[self.of_node[*node]] == highest && highest > sizes[*node].h.max(spacing.height);
        let column = self.columns[self.singles.iter().copied().find(is_crowded)?];
        let layers = self.layers_of(|own| own == column);
        let mut wider = self.clone();
        // The new layer comes first if no edge would then have to pass it.
        let is_entered =
            (0..sizes.len()).any(|node| self.columns[node] >= column && self.before[node].iter().any(|from| self.columns[*from] < column));
        let is_left =
            (0..sizes.len()).any(|node| self.columns[node] > column && self.before[node].iter().any(|from| self.columns[*from] == column));
        let place = if is_left && !is_entered { layers.start } else { layers.end };
        for layer in wider.of_node.iter_mut().filter(|layer| **layer >= place) {
            *layer += 1;
        }
        wider.share_among(column, layers.start..layers.end + 1, sizes, spacing.within);
        (0..=self.count()).all(|layer| wider.of_node.contains(&layer)).then_some(wider)
    }

    /// A copy in which each node moves on until it finds a layer with room for it. Nodes that lead to others choose first.
    pub(crate) fn wrapped(&self, sizes: &[Size], width: f32, gap: f32) -> Self {
        let mut is_leaf = vec![true; sizes.len()];
        self.before.iter().flatten().for_each(|it| is_leaf[*it] = false);
        let mut turns = self.sorted.clone();
        turns.order_by_key(|it| (self.of_node[*it], is_leaf[*it], *it));
        let (mut of_node, mut used) = (self.of_node.clone(), vec![0.0; sizes.len() + self.count()]);
        let mut column_start = 0;
        for column in turns.chunk_by(|one, next| self.columns[*one] == self.columns[*next]) {
            for &node in column {
                let first = self.before[node].iter().map(|it| of_node[*it] + 1).fold(of_node[node].max(column_start), usize::max);
                let layer = (first..used.len()).find(|it| used[*it] == 0.0 || used[*it] + sizes[node].w <= width).unwrap_or(first);
                used[layer] += sizes[node].w + gap;
                of_node[node] = layer;
            }
            column_start = column.iter().map(|node| of_node[*node] + 1).max().unwrap_or(column_start);
        }
        Self { of_node, ..self.clone() }
    }
}

/// The reverse postorder of a depth-first search from the entries. Only edges that close a cycle lead backwards in it.
fn sorted(nodes: &[Node], edges: &[Edge]) -> Vec<usize> {
    let (mut targets, mut incoming) = (vec![Vec::new(); nodes.len()], vec![0; nodes.len()]);
    for edge in edges {
        targets[edge.from].push(edge.to);
        incoming[edge.to] += 1;
    }
    let mut roots: Vec<usize> = (0..nodes.len()).collect();
    roots.order_by_key(|it| (nodes[*it].column, incoming[*it], std::cmp::Reverse(targets[*it].len())));
    let (mut is_seen, mut finished) = (vec![false; nodes.len()], Vec::new());
    for root in roots {
        if std::mem::replace(&mut is_seen[root], true) {
            continue;
        }
        let mut path = vec![(root, targets[root].iter())];
        while let Some((node, rest)) = path.last_mut() {
            if let Some(&next) = rest.find(|it| !is_seen[**it]) {
                is_seen[next] = true;
                path.push((next, targets[next].iter()));
            } else {
                finished.push(*node);
                path.pop();
            }
        }
    }
    finished.reverse();
    finished
}

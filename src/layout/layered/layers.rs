//! Breaks the cycles of a graph, and assigns each node to a layer.

use crate::base::order::SharedSort;
use crate::layout::geometry::Size;
use crate::layout::layered::{Edge, Node};

/// The layer of each node. No edge joins two nodes of one layer.
#[derive(Clone)]
pub(super) struct Layering {
    pub of_node: Vec<usize>,
    /// The nodes in an order in which every edge leads forwards, once those that close a cycle are reversed.
    sorted: Vec<usize>,
    /// The predecessors of each node in that order.
    before: Vec<Vec<usize>>,
}

impl Layering {
    pub fn new(nodes: &[Node], edges: &[Edge]) -> Self {
        let sorted = sorted(nodes, edges);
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
        let mut of_node = vec![0; nodes.len()];
        for &node in &sorted {
            of_node[node] = before[node].iter().map(|it| of_node[*it] + 1).max().unwrap_or(0);
        }
        // A node with more outgoing than incoming edges moves towards its targets, which shortens the edges in total.
        for &node in sorted.iter().rev().filter(|it| !nodes[**it].is_entry && after[**it].len() > before[**it].len()) {
            of_node[node] = after[node].iter().map(|it| of_node[*it] - 1).min().unwrap_or(0);
        }
        Self { of_node, sorted, before }
    }

    pub fn count(&self) -> usize {
        self.of_node.iter().max().map_or(0, |it| it + 1)
    }

    /// A copy in which each node moves on until it finds a layer with room for it. Nodes that lead to others choose first.
    pub fn wrapped(&self, sizes: &[Size], width: f32, gap: f32) -> Self {
        let mut is_leaf = vec![true; sizes.len()];
        self.before.iter().flatten().for_each(|it| is_leaf[*it] = false);
        let mut turns = self.sorted.clone();
        turns.order_by_key(|it| (self.of_node[*it], is_leaf[*it], *it));
        let (mut of_node, mut used) = (self.of_node.clone(), vec![0.0; sizes.len() + self.count()]);
        for node in turns {
            let first = self.before[node].iter().map(|it| of_node[*it] + 1).fold(of_node[node], usize::max);
            let layer = (first..used.len()).find(|it| used[*it] == 0.0 || used[*it] + sizes[node].w <= width).unwrap_or(first);
            used[layer] += sizes[node].w + gap;
            of_node[node] = layer;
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
    roots.order_by_key(|it| (!nodes[*it].is_entry, incoming[*it], std::cmp::Reverse(targets[*it].len())));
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

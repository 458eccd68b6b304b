//! The places in each layer: one for each card, and one for each edge that passes.

use std::collections::BTreeMap;

use crate::layered::Edge;
use crate::layered::layers::Layering;

/// With more passing edges than this in total, the long edges of a node share their slots.
const MAX_SEPARATE: usize = 16;

/// A graph whose edges all join neighbouring layers. The first slots are the nodes.
pub(super) struct Slots {
    pub nodes: usize,
    /// The slots of each layer, in order.
    pub layers: Vec<Vec<usize>>,
    /// The neighbours of each slot in the previous layer, and in the next.
    pub sides: [Vec<Vec<usize>>; 2],
    /// The slots of each edge in the order of the layers, and whether the edge runs against that order.
    pub routes: Vec<(Vec<usize>, bool)>,
}

impl Slots {
    pub(crate) fn new(layering: &Layering, edges: &[Edge]) -> Self {
        let of_node = &layering.of_node;
        let mut layers = vec![Vec::new(); layering.count()];
        for (node, layer) in of_node.iter().enumerate() {
            layers[*layer].push(node);
        }
        let passes = |edge: &Edge| of_node[edge.from].abs_diff(of_node[edge.to]).saturating_sub(1);
        let is_bundled = edges.iter().map(passes).sum::<usize>() > MAX_SEPARATE;
        let (mut leaving, mut arriving) = (vec![0; of_node.len()], vec![0; of_node.len()]);
        for edge in edges.iter().filter(|it| passes(it) > 0) {
            leaving[edge.from] += 1;
            arriving[edge.to] += 1;
        }
        let (mut shared, mut count) = (BTreeMap::new(), of_node.len());
        let mut routes = Vec::new();
        for (at, edge) in edges.iter().enumerate() {
            let is_reversed = of_node[edge.from] > of_node[edge.to];
            let (first, last) = if is_reversed { (edge.to, edge.from) } else { (edge.from, edge.to) };
            // A bundle has one source or one target, so it suggests no connection that does not exist.
            let bundle = match (is_bundled && !is_reversed, leaving[edge.from] >= arriving[edge.to]) {
                (false, _) => (None, None, at),
                (true, true) => (Some(edge.from), None, edge.class.into()),
                (true, false) => (None, Some(edge.to), edge.class.into()),
            };
            let mut route = vec![first];
            for (layer, members) in layers.iter_mut().enumerate().take(of_node[last]).skip(of_node[first] + 1) {
                route.push(*shared.entry((bundle, layer)).or_insert_with(|| {
                    members.push(count);
                    count += 1;
                    count - 1
                }));
            }
            route.push(last);
            routes.push((route, is_reversed));
        }
        let mut sides = [vec![Vec::new(); count], vec![Vec::new(); count]];
        for pair in routes.iter().flat_map(|(route, _)| route.windows(2)) {
            if !sides[0][pair[1]].contains(&pair[0]) {
                sides[0][pair[1]].push(pair[0]);
                sides[1][pair[0]].push(pair[1]);
            }
        }
        Self { nodes: of_node.len(), layers, sides, routes }
    }

    pub(crate) fn count(&self) -> usize {
        self.sides[0].len()
    }

    /// Whether it is a node without edges.
    pub(crate) fn is_single(&self, slot: usize) -> bool {
        self.sides.iter().all(|side| side[slot].is_empty())
    }

    pub(crate) fn is_node(&self, slot: usize) -> bool {
        slot < self.nodes
    }
}

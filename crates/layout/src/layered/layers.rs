//! Breaks the cycles of a graph, and assigns each node to a layer.

use std::ops::Range;

use porthole_base::order::SharedSort;

use crate::geometry::Size;
use crate::layered::{Edge, Node, Tier};

/// A node without edges leaves the layers of its tier once they have this many cards more than another.
const MAX_IMBALANCE: usize = 2;

/// Where a node is relative to the frame. Each zone has layers of its own.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Zone {
    Before,
    Inside,
    After,
}

/// The layer of each node. No edge joins two nodes of one layer.
#[derive(Clone)]
pub(super) struct Layering {
    pub of_node: Vec<usize>,
    zones: Vec<Zone>,
    /// The nodes in an order in which every edge leads forwards, once those that close a cycle or enter an earlier zone are reversed.
    sorted: Vec<usize>,
    /// The predecessors of each node in that order.
    before: Vec<Vec<usize>>,
    /// The nodes without edges.
    singles: Vec<usize>,
}

impl Layering {
    pub(crate) fn new(nodes: &[Node], edges: &[Edge]) -> Self {
        let (zones, mut sorted) = (zones(nodes, edges), sorted(nodes, edges));
        sorted.order_by_key(|node| zones[*node]);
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
        let is_single = |node: &usize| before[*node].is_empty() && after[*node].is_empty();
        let (mut of_node, mut first) = (vec![0; nodes.len()], 0);
        for zone in sorted.chunk_by(|one, next| zones[*one] == zones[*next]) {
            let (singles, connected): (Vec<usize>, Vec<usize>) = zone.iter().copied().partition(is_single);
            let is_in_zone = |node: &usize| zones[*node] == zones[zone[0]];
            let is_entry = |node: usize| nodes[node].tier == Tier::Entry;
            let has_entry = connected.iter().any(|node| is_entry(*node) && !before[*node].iter().any(is_in_zone));
            for &node in &connected {
                let least = first + usize::from(has_entry && !is_entry(node));
                of_node[node] = before[node].iter().map(|it| of_node[*it] + 1).fold(least, usize::max);
            }
            let last = connected.iter().map(|node| of_node[*node]).fold(first, usize::max);
            // Stores move to the last layer. Other nodes move towards their targets if that shortens the edges in total.
            for &node in connected.iter().rev().filter(|node| !is_entry(**node)) {
                if nodes[node].tier == Tier::Data || after[node].len() > before[node].len() {
                    of_node[node] = after[node].iter().filter(|it| is_in_zone(it)).map(|it| of_node[*it] - 1).fold(last, usize::min);
                }
            }
            // The first node is the most important, so it does not wait for the others.
            for node in singles {
                of_node[node] = if node == 0 { first } else { last };
            }
            first = last + 1;
        }
        let singles = (0..nodes.len()).filter(is_single).collect();
        Self { of_node, zones, sorted, before, singles }
    }

    pub(crate) fn count(&self) -> usize {
        self.of_node.iter().max().map_or(0, |it| it + 1)
    }

    /// Empty if the zone has no node.
    pub(crate) fn layers_of(&self, zone: Zone) -> Range<usize> {
        let layers = || self.of_node.iter().zip(&self.zones).filter(|(_, own)| **own == zone).map(|(layer, _)| *layer);
        layers().min().unwrap_or(0)..layers().max().map_or(0, |last| last + 1)
    }

    /// Shares the nodes without edges among the layers of their zones.
    pub(crate) fn share_singles(&mut self, nodes: &[Node]) {
        let zones = [Zone::Before, Zone::Inside, Zone::After].map(|zone| self.layers_of(zone));
        self.share_among(&zones, nodes);
    }

    fn share_among(&mut self, zones: &[Range<usize>; 3], nodes: &[Node]) {
        let mut tiers = vec![Vec::new(); zones.iter().map(|zone| zone.end).max().unwrap_or(0)];
        for node in (0..nodes.len()).filter(|node| self.singles.binary_search(node).is_err()) {
            tiers[self.of_node[node]].push(nodes[node].tier);
        }
        let mut turns = self.singles.clone();
        turns.order_by_key(|node| nodes[*node].tier == Tier::Application);
        for node in turns {
            let (tier, layers) = (nodes[node].tier, zones[self.zones[node] as usize].clone());
            let is_foreign = |layer: usize| match tier {
                Tier::Entry => layer != layers.start,
                Tier::Application => !tiers[layer].is_empty() && !tiers[layer].contains(&tier),
                Tier::Data => layer + 1 != layers.end,
            };
            let cost = |layer: &usize| (tiers[*layer].len() + MAX_IMBALANCE * usize::from(is_foreign(*layer)), is_foreign(*layer));
            self.of_node[node] = layers.clone().min_by_key(cost).unwrap_or(0);
            tiers[self.of_node[node]].push(tier);
        }
    }

    /// A copy with another layer for the nodes without edges, if one of them shares its layer.
    pub(crate) fn widened(&self, nodes: &[Node]) -> Option<Self> {
        let mut cards = vec![0; self.count()];
        for layer in &self.of_node {
            cards[*layer] += 1;
        }
        let crowded = self.singles.iter().copied().filter(|node| cards[self.of_node[*node]] > 1);
        let zone = self.zones[crowded.max_by_key(|node| cards[self.of_node[*node]])?];
        let mut zones = [Zone::Before, Zone::Inside, Zone::After].map(|zone| self.layers_of(zone));
        // The new layer goes to the side where it lengthens no edge, and never before an entry.
        let is_entered = zones[zone as usize].start > 0 || nodes.iter().any(|node| node.tier == Tier::Entry);
        let new = if is_entered { zones[zone as usize].end } else { 0 };
        let mut wider = self.clone();
        for layer in wider.of_node.iter_mut().filter(|layer| **layer >= new) {
            *layer += 1;
        }
        zones[zone as usize].end += 1;
        for later in zones.iter_mut().skip(zone as usize + 1).filter(|later| later.start < later.end) {
            *later = later.start + 1..later.end + 1;
        }
        wider.share_among(&zones, nodes);
        let is_used = |layer: usize| wider.of_node.contains(&layer);
        (0..=self.count()).all(is_used).then_some(wider)
    }

    /// A copy in which each node moves on until it finds a layer with room for it. Nodes that lead to others choose first.
    pub(crate) fn wrapped(&self, sizes: &[Size], width: f32, gap: f32) -> Self {
        let mut is_leaf = vec![true; sizes.len()];
        self.before.iter().flatten().for_each(|it| is_leaf[*it] = false);
        let mut turns = self.sorted.clone();
        turns.order_by_key(|it| (self.of_node[*it], is_leaf[*it], *it));
        let (mut of_node, mut used) = (self.of_node.clone(), vec![0.0; sizes.len() + self.count()]);
        let mut zone_start = 0;
        for zone in turns.chunk_by(|one, next| self.zones[*one] == self.zones[*next]) {
            for &node in zone {
                let first = self.before[node].iter().map(|it| of_node[*it] + 1).fold(of_node[node].max(zone_start), usize::max);
                let layer = (first..used.len()).find(|it| used[*it] == 0.0 || used[*it] + sizes[node].w <= width).unwrap_or(first);
                used[layer] += sizes[node].w + gap;
                of_node[node] = layer;
            }
            zone_start = zone.iter().map(|node| of_node[*node] + 1).max().unwrap_or(zone_start);
        }
        Self { of_node, ..self.clone() }
    }
}

/// An outsider is before the frame if it leads into it, and nothing inside leads to it.
fn zones(nodes: &[Node], edges: &[Edge]) -> Vec<Zone> {
    let reached = |ends: fn(&Edge) -> (usize, usize)| {
        let mut is_reached: Vec<bool> = nodes.iter().map(|node| !node.is_outside).collect();
        while let Some((_, to)) = edges.iter().map(ends).find(|(from, to)| is_reached[*from] && !is_reached[*to]) {
            is_reached[to] = true;
        }
        is_reached
    };
    let (is_called, calls) = (reached(|edge| (edge.from, edge.to)), reached(|edge| (edge.to, edge.from)));
    let zone = |at: usize| match nodes[at].is_outside {
        false => Zone::Inside,
        true if calls[at] && !is_called[at] => Zone::Before,
        true => Zone::After,
    };
    (0..nodes.len()).map(zone).collect()
}

/// The reverse postorder of a depth-first search from the entries. Only edges that close a cycle lead backwards in it.
fn sorted(nodes: &[Node], edges: &[Edge]) -> Vec<usize> {
    let (mut targets, mut incoming) = (vec![Vec::new(); nodes.len()], vec![0; nodes.len()]);
    for edge in edges {
        targets[edge.from].push(edge.to);
        incoming[edge.to] += 1;
    }
    let mut roots: Vec<usize> = (0..nodes.len()).collect();
    roots.order_by_key(|it| (nodes[*it].tier != Tier::Entry, incoming[*it], std::cmp::Reverse(targets[*it].len())));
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

//! Orders the slots of each layer so that few edges cross: sweeps by barycentre, then sifting, from several fixed starts.

use porthole_base::order::SharedSort;

use crate::layered::slots::Slots;

/// The number of starts times the number of slots. Small graphs get many starts, and large ones a single one.
const BUDGET: usize = 600;
const MAX_STARTS: usize = 24;
const SWEEPS: usize = 4;
const MAX_SIFTS: usize = 4;

/// A node without edges comes first in its layer if its number is lower than those of the others, and else last.
pub(super) fn reduce_crossings(slots: &mut Slots) {
    let split = |layer: &Vec<usize>| layer.iter().copied().partition::<Vec<usize>, _>(|slot| slots.is_single(*slot));
    let singles: Vec<Vec<usize>>;
    (singles, slots.layers) = slots.layers.iter().map(split).unzip();
    let connected: usize = slots.layers.iter().map(Vec::len).sum();
    let mut best: Option<(usize, Vec<Vec<usize>>)> = None;
    for start in 0..(BUDGET / connected.max(1)).clamp(1, MAX_STARTS) {
        let mut order = Order::new(slots, start);
        // A sweep undoes most of a shuffle, so every other start goes without.
        for sweep in 0..if start % 2 == 0 { SWEEPS } else { 0 } {
            order.sweep(sweep % 2);
        }
        for _ in 0..MAX_SIFTS {
            if (0..order.layers.len()).filter(|layer| order.sift(*layer)).count() == 0 {
                break;
            }
        }
        let crossings = order.crossings();
        if best.as_ref().is_none_or(|(least, _)| crossings < *least) {
            best = Some((crossings, order.layers));
        }
        if crossings == 0 {
            break;
        }
    }
    slots.layers = best.map_or_default(|(_, layers)| layers);
    for (layer, singles) in slots.layers.iter_mut().zip(singles) {
        // Edges that only pass run above the cards, so that their ends stay at the top.
        let first = layer.iter().copied().filter(|slot| *slot < slots.nodes).min().unwrap_or(0);
        let (above, below) = singles.split_at(singles.partition_point(|single| *single < first));
        *layer = [above, layer, below].concat();
    }
}

struct Order<'a> {
    sides: &'a [Vec<Vec<usize>>; 2],
    layers: Vec<Vec<usize>>,
    /// The position of each slot in its layer.
    place: Vec<usize>,
}

impl<'a> Order<'a> {
    /// Start 0 keeps the given order. The others shuffle it by a hash.
    fn new(slots: &'a Slots, start: usize) -> Self {
        let mut order = Self { sides: &slots.sides, layers: slots.layers.clone(), place: vec![0; slots.count()] };
        for layer in 0..order.layers.len() {
            if start > 0 {
                order.layers[layer].order_by_key(|slot| {
                    let mixed = (*slot as u64 + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15) ^ (start as u64).wrapping_mul(0xbf58_476d_1ce4_e5b9);
                    (mixed ^ mixed >> 31).wrapping_mul(0x94d0_49bb_1331_11eb)
                });
            }
            order.number(layer);
        }
        order
    }

    fn number(&mut self, layer: usize) {
        for (at, slot) in self.layers[layer].iter().enumerate() {
            self.place[*slot] = at;
        }
    }

    /// Sorts each layer by the mean position of its neighbours on one side, beginning on that side.
    fn sweep(&mut self, side: usize) {
        let count = self.layers.len();
        for layer in (1..count).map(|it| if side == 0 { it } else { count - 1 - it }) {
            let (place, neighbours) = (&self.place, &self.sides[side]);
            let mean = |slot: usize| match neighbours[slot].as_slice() {
                [] => place[slot] as f32,
                all => all.iter().map(|it| place[*it]).sum::<usize>() as f32 / all.len() as f32,
            };
            self.layers[layer].order_by(|a, b| mean(*a).total_cmp(&mean(*b)));
            self.number(layer);
        }
    }

    /// The crossings on one side between the edges of two slots, if `first` comes before `second`.
    fn crossings_of(&self, side: usize, first: usize, second: usize) -> usize {
        let (ones, others) = (&self.sides[side][first], &self.sides[side][second]);
        ones.iter().map(|one| others.iter().filter(|other| self.place[**other] < self.place[*one]).count()).sum()
    }

    /// Moves each slot of a layer to its best position. Returns whether that removed a crossing.
    fn sift(&mut self, layer: usize) -> bool {
        let mut has_improved = false;
        for slot in self.layers[layer].clone() {
            let own = self.layers[layer].iter().position(|it| *it == slot).unwrap_or(0);
            self.layers[layer].remove(own);
            let cost = |first, second| (self.crossings_of(0, first, second) + self.crossings_of(1, first, second)).cast_signed();
            let mut costs = vec![0];
            for &other in &self.layers[layer] {
                costs.push(costs[costs.len() - 1] + cost(other, slot) - cost(slot, other));
            }
            let best = (0..costs.len()).min_by_key(|at| (costs[*at], at.abs_diff(own))).unwrap_or(own);
            has_improved |= costs[best] < costs[own];
            self.layers[layer].insert(best, slot);
        }
        self.number(layer);
        has_improved
    }

    fn crossings(&self) -> usize {
        let of_layer = |layer: &Vec<usize>| -> usize {
            layer
                .iter()
                .enumerate()
                .map(|(at, first)| layer[at + 1..].iter().map(|it| self.crossings_of(1, *first, *it)).sum::<usize>())
                .sum()
        };
        self.layers.iter().map(of_layer).sum()
    }
}

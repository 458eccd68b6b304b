//! The coordinates of ordered slots, and the lines through them. It works from left to right; a downward drawing is its mirror image.

use porthole_base::order::SharedSort;

use crate::geometry::{Point, Rect, Size};
use crate::layered::gaps::Gaps;
use crate::layered::slots::Slots;
use crate::layered::{Drawing, Spacing};

/// The room that a passing edge takes in a layer.
const TRACK: f32 = 9.0;
/// The straight ends of a line. The longer one has room for the arrowhead.
const STUBS: (f32, f32) = (2.0, 9.0);
/// The greatest distance between two lines at one side of a card.
const PORT_PITCH: f32 = 11.0;
const CORNER: f32 = 12.0;
const SWEEPS: usize = 9;
/// The weight of keeping a passing edge straight. Keeping a card beside its neighbours has the weight 1.
const TRACK_WEIGHT: f32 = 4.0;
/// A node without edges only follows the others.
const SINGLE_WEIGHT: f32 = 0.001;
/// The least distance between a card and a passing edge, where the gap between two cards has that much.
const CLEARANCE: f32 = 7.0;

pub(super) fn rightwards(slots: &Slots, sizes: &[Size], spacing: Spacing, gaps: &Gaps) -> Drawing {
    draw(slots, sizes, spacing.within, gaps, f32::INFINITY)
}

pub(super) fn downwards(slots: &Slots, sizes: &[Size], spacing: Spacing, gaps: &Gaps) -> Drawing {
    let sizes: Vec<Size> = sizes.iter().map(|it| Size { w: it.h, h: it.w }).collect();
    let Drawing { size, cards, lines, .. } = draw(slots, &sizes, spacing.within, gaps, spacing.width);
    Drawing {
        size: Size { w: size.h, h: size.w },
        cards: cards.into_iter().map(|it| Rect { x: it.y, y: it.x, w: it.h, h: it.w }).collect(),
        lines: lines.into_iter().map(|line| line.into_iter().map(|it| Point { x: it.y, y: it.x }).collect()).collect(),
    }
}

/// The width that a downward drawing needs.
pub(super) fn widest_layer(slots: &Slots, sizes: &[Size], within: f32) -> f32 {
    let room = |slot: &usize| sizes.get(*slot).map_or(TRACK, |it| it.w + within);
    slots.layers.iter().map(|layer| layer.iter().map(room).sum::<f32>() - within).fold(0.0, f32::max)
}

fn draw(slots: &Slots, sizes: &[Size], within: f32, gaps: &Gaps, max_height: f32) -> Drawing {
    // Where the gaps can hold the excess of a higher card, all cards get equal places, so that the rows stay aligned.
    let heights = || sizes.iter().map(|size| size.h);
    let (least, most) = (heights().fold(f32::INFINITY, f32::min), heights().fold(0.0, f32::max));
    let (middle, height) = if max_height.is_infinite() && within - (most - least) >= 2.0 * CLEARANCE {
        middles(slots, &vec![Size { w: 0.0, h: most }; sizes.len()], within - (most - least), max_height)
    } else {
        middles(slots, sizes, within, max_height)
    };
    let mut boxes = vec![Rect::default(); slots.count()];
    // The left and right edge of the layer of each slot, with the straight run before it.
    let mut limits = vec![(0.0, 0.0); slots.count()];
    let (mut x, mut width, mut run) = (0.0, 0.0, 0.0);
    for (layer, gap) in slots.layers.iter().zip(&gaps.0) {
        let w = layer.iter().filter_map(|it| sizes.get(*it)).map(|it| it.w).fold(0.0, f32::max);
        for &slot in layer {
            let Size { w: own, h } = sizes.get(slot).copied().unwrap_or(Size { w, h: 0.0 });
            boxes[slot] = Rect { x, y: (middle[slot] - h / 2.0 + 0.25).floor().max(0.0), w: own, h };
            limits[slot] = (x - run, x + w);
        }
        width = x + w;
        (x, run) = (width + gap.width, gap.run);
    }
    let ports = ports(slots, &boxes, false).into_iter().zip(ports(slots, &boxes, true));
    let line = |((route, is_reversed), (start, end)): (&(Vec<usize>, bool), (f32, f32))| {
        let (first, last) = (route[0], route[route.len() - 1]);
        let (lead, tail) = if *is_reversed { (STUBS.1, STUBS.0) } else { STUBS };
        let mut corners = vec![(boxes[first].right(), start), (limits[first].1 + lead, start)];
        corners.extend(
            route[1..route.len() - 1].iter().flat_map(|it| [(limits[*it].0 - tail, boxes[*it].y), (limits[*it].1 + lead, boxes[*it].y)]),
        );
        corners.extend([(limits[last].0 - tail, end), (boxes[last].x, end)]);
        if *is_reversed {
            corners.reverse();
        }
        corners.into_iter().map(|(x, y)| Point { x, y }).collect()
    };
    let lines = slots.routes.iter().zip(ports).map(line).collect();
    boxes.truncate(slots.nodes);
    Drawing { size: Size { w: width, h: height }, cards: boxes, lines }
}

/// Where each line meets its first card, or its last one. The lines at one side are spread out in the order of their neighbours.
fn ports(slots: &Slots, boxes: &[Rect], at_last: bool) -> Vec<f32> {
    let mut at_card = vec![Vec::new(); slots.nodes];
    for (line, (route, _)) in slots.routes.iter().enumerate() {
        let (card, next) = if at_last { (route[route.len() - 1], route[route.len() - 2]) } else { (route[0], route[1]) };
        at_card[card].push((boxes[next].center().y, next, line));
    }
    let mut ports = vec![0.0; slots.routes.len()];
    for (card, mut lines) in boxes.iter().zip(at_card) {
        lines.order_by(|a, b| a.0.total_cmp(&b.0));
        // The lines of a bundle share a port.
        let bundles: Vec<_> = lines.chunk_by(|a, b| a.1 == b.1 && !slots.is_node(a.1)).collect();
        let gaps = bundles.len().saturating_sub(1) as f32;
        let pitch = ((card.h - 2.0 * CORNER).max(0.0) / gaps.max(1.0)).min(PORT_PITCH);
        for (at, bundle) in bundles.into_iter().enumerate() {
            for (.., line) in bundle {
                ports[*line] = (card.center().y + (at as f32 - gaps / 2.0) * pitch).round();
            }
        }
    }
    ports
}

/// The middle of each slot, near the median of its neighbours, and the total height, which is that of the fullest layer.
fn middles(slots: &Slots, sizes: &[Size], within: f32, max_height: f32) -> (Vec<f32>, f32) {
    // The middle of each slot if its layer is packed at the top, and the height of each layer.
    let (mut packed, mut heights) = (vec![0.0; slots.count()], Vec::new());
    for layer in &slots.layers {
        let cards = layer.iter().filter(|it| slots.is_node(**it)).count();
        let of_cards = layer.iter().filter_map(|it| sizes.get(*it)).map(|it| it.h + within).sum::<f32>() - within;
        let track = ((max_height - of_cards.max(0.0)) / (layer.len() - cards).max(1) as f32).clamp(0.0, TRACK);
        // Edges pass through the gap between two cards, and widen it only if they must, so that the rows stay aligned.
        let mut y = 0.0;
        for run in layer.chunk_by(|a, b| !slots.is_node(*a) && !slots.is_node(*b)) {
            let is_inner = run[0] != layer[0] && run[run.len() - 1] != layer[layer.len() - 1];
            let follows_card = run[0] != layer[0] && layer.windows(2).any(|it| it[1] == run[0] && slots.is_node(it[0]));
            let (before, after) = match sizes.get(run[0]) {
                Some(_) if follows_card => (within, 0.0),
                None if is_inner => {
                    let side = ((within - run.len() as f32 * track) / 2.0).max(CLEARANCE.min(within / 2.0));
                    (side, side)
                }
                None if max_height.is_infinite() && cards > 0 && run[0] == layer[0] => (0.0, CLEARANCE),
                None if max_height.is_infinite() && cards > 0 => (CLEARANCE, 0.0),
                _ => (0.0, 0.0),
            };
            y += before;
            for slot in run {
                let h = sizes.get(*slot).map_or(track, |it| it.h);
                packed[*slot] = y + h / 2.0;
                y += h;
            }
            y += after;
        }
        heights.push(y);
    }
    let height = heights.iter().copied().fold(0.0, f32::max);
    let mut middle = packed.clone();
    for (layer, own) in slots.layers.iter().zip(&heights) {
        for slot in layer {
            middle[*slot] += (height - own) / 2.0;
        }
    }
    let count = slots.layers.len();
    for side in (0..SWEEPS).map(|it| it % 2) {
        for at in (0..count).map(|it| if side == 0 { it } else { count - 1 - it }) {
            let target = |slot: &usize| {
                let near = [side, 1 - side].into_iter().find_map(|it| median(slots.sides[it][*slot].iter().map(|other| middle[*other])));
                let weight = if slots.is_node(*slot) { 1.0 } else { TRACK_WEIGHT };
                near.map_or((0.0, SINGLE_WEIGHT), |near| (near - packed[*slot], weight))
            };
            let shifts = ascending(slots.layers[at].iter().map(target));
            for (slot, shift) in slots.layers[at].iter().zip(shifts) {
                middle[*slot] = packed[*slot] + shift.clamp(0.0, height - heights[at]);
            }
        }
    }
    // The shares of the tracks can add up to a little more than their room.
    (middle, (height - 0.01).ceil())
}

fn median(values: impl Iterator<Item = f32>) -> Option<f32> {
    let mut all: Vec<f32> = values.collect();
    all.order_by(f32::total_cmp);
    Some(f32::midpoint(*all.get(all.len() / 2)?, all[(all.len() - 1) / 2]))
}

/// The ascending sequence nearest to the weighted values: isotonic regression by pooling adjacent violators.
fn ascending(values: impl Iterator<Item = (f32, f32)>) -> Vec<f32> {
    let mut pools: Vec<(f32, f32, usize)> = Vec::new();
    for (mut mean, mut weight) in values {
        let mut count = 1;
        while let Some((earlier, earlier_weight, earlier_count)) = pools.pop_if(|it| it.0 > mean) {
            mean = (mean * weight + earlier * earlier_weight) / (weight + earlier_weight);
            weight += earlier_weight;
            count += earlier_count;
        }
        pools.push((mean, weight, count));
    }
    pools.into_iter().flat_map(|(mean, _, count)| std::iter::repeat_n(mean, count)).collect()
}

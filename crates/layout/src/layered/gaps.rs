//! The distances between the layers, with room for lines, labels and the frame.

use crate::geometry::Size;
use crate::layered::layers::Layering;
use crate::layered::{Column, Edge, Spacing};

/// How much more of the free width a gap gets for each of its lines, which need it to stay apart where they fan out.
const WEIGHT_OF_LINE: f32 = 0.2;

/// The distance after a layer, and the part at its end in which lines are straight.
#[derive(Clone, Copy, Default)]
pub(super) struct Gap {
    pub width: f32,
    pub run: f32,
}

/// The gap after each layer. That of the last is empty.
pub(super) struct Gaps(pub Vec<Gap>);

impl Gaps {
    /// For layers from left to right; `None` if they do not fit.
    pub(crate) fn across(layering: &Layering, sizes: &[Size], edges: &[Edge], spacing: Spacing) -> Option<Self> {
        let count = layering.count();
        let mut widths = vec![0.0_f32; count];
        for (size, layer) in sizes.iter().zip(&layering.of_node) {
            widths[*layer] = widths[*layer].max(size.w);
        }
        let mut labels = vec![Vec::new(); count];
        for edge in edges.iter().filter(|edge| edge.label > 0.0) {
            labels[layering.of_node[edge.from].max(layering.of_node[edge.to]).saturating_sub(1)].push(edge.label.floor());
        }
        let (lines, frame) = (lines_after(layering, edges), frame_after(layering, spacing));
        let (least, most) = spacing.between;
        let mut gaps = vec![Gap::default(); count];
        let inner = 0..count.saturating_sub(1);
        for at in inner.clone() {
            let widest = labels[at].iter().copied().fold(0.0, f32::max);
            // Several labels among curves cannot be told apart, so their lines end in a straight run.
            let run = if labels[at].len() > 1 { widest } else { 0.0 };
            let plain = if lines[at] > 0 { least } else { spacing.apart };
            gaps[at] = Gap { width: (plain + frame[at] + run).max(widest), run };
        }
        let free = spacing.width - widths.iter().sum::<f32>() - gaps.iter().map(|gap| gap.width).sum::<f32>();
        let weight = |at: usize| 1.0 + WEIGHT_OF_LINE * lines[at] as f32;
        let total: f32 = inner.clone().map(weight).sum();
        for at in inner {
            gaps[at].width += (weight(at) * (free / total).min(most - least)).floor();
        }
        (free >= 0.0).then_some(Self(gaps))
    }

    /// For layers from top to bottom.
    pub(crate) fn down(layering: &Layering, edges: &[Edge], spacing: Spacing) -> Self {
        let gap = |(lines, frame): (usize, f32)| {
            let plain = if lines > 0 { spacing.between.0 + 3.0 * lines.min(12) as f32 } else { spacing.apart };
            Gap { width: plain + frame, run: 0.0 }
        };
        // A line that only passes needs no room to bend.
        let mut ends = vec![0; layering.count()];
        for edge in edges {
            let (from, to) = (layering.of_node[edge.from], layering.of_node[edge.to]);
            (ends[from.min(to)], ends[from.max(to) - 1]) = (1, 1);
        }
        let lines = lines_after(layering, edges).into_iter().zip(ends).map(|(lines, has_end)| lines * has_end);
        let mut gaps: Vec<Gap> = lines.zip(frame_after(layering, spacing)).map(gap).collect();
        for start in layering.starts().into_iter().skip(1) {
            gaps[start - 1].width += spacing.title;
        }
        Self(gaps)
    }
}

/// How many edges cross the gap after each layer.
fn lines_after(layering: &Layering, edges: &[Edge]) -> Vec<usize> {
    let mut lines = vec![0; layering.count()];
    for edge in edges {
        let (from, to) = (layering.of_node[edge.from], layering.of_node[edge.to]);
        for count in &mut lines[from.min(to)..from.max(to)] {
            *count += 1;
        }
    }
    lines
}

/// The room for the frame in the gap after each layer.
fn frame_after(layering: &Layering, spacing: Spacing) -> Vec<f32> {
    let mut room = vec![0.0; layering.count()];
    let inside = layering.layers_of(Column::is_in_frame);
    if !inside.is_empty() {
        room[inside.end - 1] = spacing.frame.1;
        if let Some(before) = inside.start.checked_sub(1) {
            room[before] = spacing.frame.0;
        }
    }
    room
}

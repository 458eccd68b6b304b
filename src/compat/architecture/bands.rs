//! Large groups of nodes as bands: a heading with a bar, a square for each node, and cards for unhealthy ones.

use crate::layout::architecture::flow::GAP;
use crate::layout::architecture::plan::Pool;
use crate::layout::architecture::{grid, tile_width};
use crate::layout::canvas::{Canvas, MARGIN};
use crate::layout::geometry::{Point, Rect};
use crate::layout::nodes::groups::bar;
use crate::layout::nodes::level::{BETWEEN, PAD, heading_font};
use crate::layout::nodes::place::{BAR, columns, squares_per_row, words_width};
use crate::layout::scene::{Cells, Shape};

const HEAD: f32 = 36.0;
/// More bands side by side would be too narrow to compare.
const ABREAST: usize = 3;

/// Width needed by the widest heading.
pub fn width(pools: &[Pool]) -> f32 {
    let font = heading_font(HEAD);
    pools.iter().map(|it| words_width(&it.card.captions, font) + BAR + font).fold(0.0, f32::max).ceil()
}

/// Draws the bands below `y`; returns their lower edge.
pub fn draw(canvas: &mut Canvas, pools: &mut [Pool], y: f32, w: f32) -> f32 {
    let pitch = match pools.iter().map(|it| it.nodes.len()).sum() {
        0..=400 => 18.0,
        401..=1_500 => 12.0,
        _ => 8.0,
    };
    let needed = width(pools);
    // A single large group gets a full-width band; several small ones are placed side by side.
    let per_row = (1..=ABREAST.min(pools.len()).max(1)).rev().find(|n| needed * *n as f32 + BETWEEN * (*n as f32 - 1.0) <= w).unwrap_or(1);
    let own = (w - BETWEEN * (per_row as f32 - 1.0)) / per_row as f32;
    let mut top = y;
    for row in pools.chunks_mut(per_row) {
        let mut bottom = top;
        let mut drawn = Vec::new();
        for (i, pool) in row.iter_mut().enumerate() {
            let rect = Rect { x: MARGIN + i as f32 * (own + BETWEEN), y: top, w: own, h: HEAD };
            let index = canvas.add(None, rect, Shape::Group, &pool.card);
            bar(canvas, index, rect, &pool.card, pool.ready);
            let cells = Cells {
                at: Point { x: rect.x + PAD, y: top + HEAD },
                columns: columns(squares_per_row(own, pitch)),
                pitch,
                of: std::mem::take(&mut pool.nodes),
            };
            let mut end = cells.at.y + cells.height();
            canvas.set_cells(index, cells);
            if !pool.ill.is_empty() {
                let area = Rect { x: rect.x + PAD, y: end + GAP, w: own - 2.0 * PAD, h: 0.0 };
                end = grid::draw(canvas, Some(index), &pool.ill, area, tile_width(&pool.ill).min(area.w));
            }
            bottom = bottom.max(end + PAD);
            drawn.push(index);
        }
        for index in drawn {
            canvas.stretch(index, bottom);
        }
        top = bottom + BETWEEN;
    }
    top - BETWEEN
}

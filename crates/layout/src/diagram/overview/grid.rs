//! The namespaces of a small cluster as frames of cards, which share the columns of the bands above and below.

use porthole_model::part::PartId;

use crate::canvas::Canvas;
use crate::diagram::card::ObjectCard;
use crate::diagram::map::panel;
use crate::diagram::map::plan::{Plan, Style};
use crate::diagram::overview::scale::Scale;
use crate::diagram::overview::tile::Tile;
use crate::geometry::{Point, Rect};
use crate::scene::Head;

pub(super) struct Grid<'a> {
    scale: Scale,
    columns: usize,
    width: f32,
    /// The rows of frames.
    rows: Vec<Vec<Frame<'a>>>,
}

struct Frame<'a> {
    tile: &'a Tile,
    columns: usize,
    /// If its workloads call each other, their map takes the whole row.
    plan: Option<&'a Plan>,
}

/// The map of each tile that has one.
pub(super) fn plans(tiles: &[Tile], scale: Scale, width: f32) -> Vec<Option<Plan>> {
    let style = if scale.head == Head::Tall { Style::Roomy } else { Style::Cut };
    tiles.iter().map(|tile| tile.map.as_ref().map(|map| Plan::new(map, map.items.len(), style, width))).collect()
}

impl<'a> Grid<'a> {
    /// The lowest arrangement of the tiles.
    pub(crate) fn new(tiles: &'a [Tile], plans: &'a [Option<Plan>], scale: Scale, width: f32) -> Self {
        let most = tiles.iter().map(|tile| tile.cards.len()).max().unwrap_or(1);
        let mut best = Self::with_depth(tiles, plans, scale, width, 1);
        for depth in 2..=most {
            let grid = Self::with_depth(tiles, plans, scale, width, depth);
            if grid.height() < best.height() {
                best = grid;
            }
        }
        best
    }

    /// Each frame gets the columns that it needs to have at most `depth` cards above each other. The most crowded also get those that are left.
    fn with_depth(tiles: &'a [Tile], plans: &'a [Option<Plan>], scale: Scale, width: f32, depth: usize) -> Self {
        let columns = scale.columns(width);
        let used = |row: &[Frame<'_>]| row.iter().map(|frame| frame.columns).sum::<usize>();
        let mut rows: Vec<Vec<Frame<'_>>> = Vec::new();
        for (tile, plan) in tiles.iter().zip(plans) {
            let needed = if plan.is_some() { columns } else { tile.cards.len().div_ceil(depth).clamp(1, columns) };
            let frame = Frame { tile, columns: needed, plan: plan.as_ref() };
            match rows.iter_mut().find(|row| used(row) + needed <= columns) {
                Some(row) => row.push(frame),
                None => rows.push(vec![frame]),
            }
        }
        for row in &mut rows {
            for _ in used(row)..columns {
                if let Some(frame) = row.iter_mut().min_by_key(|frame| frame.columns * 100 / frame.tile.cards.len().max(1)) {
                    frame.columns += 1;
                }
            }
        }
        Self { scale, columns, width, rows }
    }

    /// The frames, if they are all side by side.
    pub(crate) fn only_row(&self) -> Option<Vec<PartId>> {
        let [row] = self.rows.as_slice() else { return None };
        Some(row.iter().map(|frame| frame.tile.heading.id.clone()).collect())
    }

    fn card_width(&self) -> f32 {
        self.scale.card_width(self.width, self.columns)
    }

    /// The distance between two frames.
    fn gap(&self) -> f32 {
        self.scale.across - 2.0 * self.scale.pad
    }

    /// The cards of one line have one head.
    fn head(&self, line: &[ObjectCard]) -> Head {
        ObjectCard::shared_head(line, self.scale.head, self.card_width())
    }

    fn row_height(&self, row: &[Frame<'_>]) -> f32 {
        let content = |frame: &Frame<'_>| match frame.plan {
            Some(plan) => plan.size.h,
            None => {
                let lines = frame.tile.cards.chunks(frame.columns);
                lines.map(|line| ObjectCard::line_height(line, self.head(line), self.card_width()) + self.scale.down).sum::<f32>()
                    - self.scale.down
            }
        };
        self.scale.heading + row.iter().map(content).fold(0.0, f32::max) + self.scale.pad
    }

    pub(crate) fn height(&self) -> f32 {
        self.rows.iter().map(|row| self.row_height(row) + self.gap()).sum::<f32>() - self.gap()
    }

    pub(crate) fn draw(&self, canvas: &mut Canvas, band: usize, corner: Point) {
        let (scale, w) = (self.scale, self.card_width());
        let mut y = corner.y;
        for row in &self.rows {
            let (h, mut x) = (self.row_height(row), corner.x);
            for (at, frame) in row.iter().enumerate() {
                let width = frame.columns as f32 * (w + scale.across) - self.gap();
                let rect = Rect { x, y, w: if at + 1 == row.len() { corner.x + self.width - x } else { width }, h };
                let parent = canvas.add(Some(band), rect, frame.tile.frame());
                let mut top = y + scale.heading;
                if let Some((plan, map)) = frame.plan.zip(frame.tile.map.as_ref()) {
                    panel::draw_plan(canvas, (parent, Some(parent)), map, plan, Point { x, y: top });
                } else {
                    for line in frame.tile.cards.chunks(frame.columns) {
                        top += ObjectCard::draw_line(
                            canvas,
                            parent,
                            line,
                            Rect { x: x + scale.pad, y: top, w, h: 0.0 },
                            self.head(line),
                            scale.across,
                        ) + scale.down;
                    }
                }
                x += width + self.gap();
            }
            y += h + self.gap();
        }
    }
}

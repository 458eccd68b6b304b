//! The node picture: every node is a tile with its pods as squares. The order is stable, so that two pastes can be compared by eye. The
//! number of nodes decides between three levels of detail.
#![allow(deprecated, reason = "these items refer to each other")]

#[deprecated(note = "use `layout::diagram::draw`")]
pub mod gather;
#[deprecated(note = "use `layout::diagram::draw`")]
pub mod groups;
// The test harness refers to its tests from outside.
#[cfg_attr(not(test), deprecated(note = "use `layout::diagram::draw`"))]
pub mod names;
#[deprecated(note = "use `layout::diagram::draw`")]
pub mod place;
#[deprecated(note = "use `layout::diagram::draw`")]
pub mod tile;

use crate::layout::architecture::gather::notes;
use crate::layout::canvas::{Canvas, MARGIN};
use crate::layout::card::Card;
use crate::layout::geometry::Rect;
use crate::layout::measure::{DETAIL, caption_ems};
use crate::layout::nodes::level::{BETWEEN, Level};
use crate::layout::nodes::place::Grid;
use crate::layout::request::LayoutRequest;
use crate::layout::scene::{Caption, Drawn, Health, Scene, Shape};
use crate::model::part::PartId;
use crate::report::Report;

/// Draws the picture.
#[deprecated(note = "use `layout::diagram::draw`")]
pub fn layout(report: &Report, request: &LayoutRequest) -> Scene {
    let mut plan = gather::plan(report, request);
    let mut canvas = Canvas::default();
    let level = Level::for_nodes(plan.nodes());
    let names = names::Names::new(&plan, &level);
    let is_column = request.narrow && level.is_rich();
    let grid = if is_column { Grid::with(&plan, level, names.width, 1) } else { Grid::best_fit(&plan, level, names.width) };
    let mut y = groups::draw(&mut canvas, &mut plan, &grid, &names);
    for tile in &mut plan.elsewhere {
        y = groups::elsewhere(&mut canvas, tile, &grid, y);
    }
    let mut note = notes(report).map_or_else(Vec::new, |it| it.captions);
    if plan.nodes() > 0 && level.is_rich() && plan.groups.iter().flat_map(|it| &it.tiles).all(|it| it.meters.is_empty()) {
        note.push(Caption::CapacityNotShown);
    }
    if !note.is_empty() {
        let w = grid.width.max(320.0);
        let lines: f32 = note.iter().map(|it| (caption_ems(it) * DETAIL / (w - 56.0)).ceil()).sum();
        let card = Card { presence: Drawn::NotShown, health: Health::Unknown, ..Card::new(PartId::NotShown, note) };
        canvas.add(None, Rect { x: MARGIN, y: y + BETWEEN, w, h: 20.0 + 18.0 * lines }, Shape::Note, &card);
    }
    canvas.finish()
}

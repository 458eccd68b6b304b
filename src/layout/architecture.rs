//! The cards of the architecture: kubectl, the endpoint, the control plane with its quorum, and the nodes with their pods.
//! `diagram` lays them out.

pub mod bands;
pub mod cards;
pub mod columns;
pub mod flow;
pub mod gather;
pub mod grid;
pub mod nodes;
pub mod placement;
pub mod plan;
pub mod pools;
pub mod routes;
pub mod talks;
pub mod workload;

use crate::layout::architecture::flow::two_line_width;
use crate::layout::card::Card;
use crate::layout::diagram::{DiagramRequest, draw};
use crate::layout::request::LayoutRequest;
use crate::layout::scene::Scene;
use crate::report::Report;

/// The widths of the diagram where no room is given, as in a file.
const WIDTH: u32 = 1200;
const PHONE_WIDTH: u32 = 390;

/// Draws the architecture as tall as it gets, with the first incident on top in each band.
pub fn layout(report: &Report, request: &LayoutRequest) -> Scene {
    let (width, namespace) = (if request.narrow { PHONE_WIDTH } else { WIDTH }, request.namespace().map(str::to_owned));
    draw(report, &DiagramRequest { width, incident: Some(0), namespace, ..DiagramRequest::default() })
}

/// Width of a node's card.
pub fn tile_width(tiles: &[Card]) -> f32 {
    if tiles.len() > 60 { 168.0 } else { tiles.iter().map(two_line_width).fold(168.0, f32::max).min(300.0) }
}

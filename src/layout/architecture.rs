//! The cards of the architecture: kubectl, the endpoint, the control plane with its quorum, and the nodes with their pods.
//! `diagram` lays them out.

pub mod cards;
pub mod flow;
pub mod gather;
pub mod nodes;
pub mod placement;
pub mod plan;
pub mod talks;
pub mod workload;

#[doc(hidden)]
#[expect(deprecated, reason = "the released paths")]
pub use crate::compat::architecture::{bands, columns, grid, pools, routes, tile_width};
use crate::layout::diagram::{DiagramRequest, draw};
use crate::layout::request::LayoutRequest;
use crate::layout::scene::Scene;
use crate::report::Report;

/// The widths of the diagram where no room is given, as in a file.
const WIDTH: u32 = 1200;
const PHONE_WIDTH: u32 = 390;

/// Draws the architecture as tall as it gets, with the first incident on top in each band.
pub fn layout(report: &Report, request: &LayoutRequest) -> Scene {
    draw(report, &diagram_request(request))
}

/// What [`layout`] draws.
pub(crate) fn diagram_request(request: &LayoutRequest) -> DiagramRequest {
    let (width, namespace) = (if request.narrow { PHONE_WIDTH } else { WIDTH }, request.namespace().map(str::to_owned));
    DiagramRequest { width, incident: Some(0), namespace, ..DiagramRequest::default() }
}

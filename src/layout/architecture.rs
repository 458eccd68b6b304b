//! The parts of the node level that are no objects: kubectl, the endpoint, the quorum, and the purposes of the lines between them.

pub mod gather;
pub mod plan;
pub mod talks;

#[doc(hidden)]
#[expect(deprecated, reason = "the released paths")]
pub use crate::compat::architecture::{bands, cards, columns, flow, grid, nodes, placement, pools, routes, tile_width, workload};
#[doc(hidden)]
pub use crate::layout::diagram::layout;

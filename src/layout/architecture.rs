//! The cards of the architecture: kubectl, the endpoint, the control plane with its quorum, and the nodes with their pods.
//! `diagram` lays them out, and the other pictures reuse their sizes and names.

pub mod cards;
pub mod gather;
pub mod nodes;
pub mod placement;
pub mod plan;
pub mod talks;

#[doc(hidden)]
#[expect(deprecated, reason = "the released paths")]
pub use crate::compat::architecture::{bands, columns, flow, grid, pools, routes, tile_width, workload};
#[doc(hidden)]
pub use crate::layout::diagram::layout;

//! The capacity of a node, and the sizes with which a tile of one is painted.

pub mod capacity;
pub(crate) mod captions;
pub mod level;

#[doc(hidden)]
#[expect(deprecated, reason = "the released paths")]
pub use crate::compat::nodes::{gather, groups, layout, names, place, tile};

//! The workloads of a cluster, each with its pods.

mod alike;
pub mod gather;
pub mod owner;

#[doc(hidden)]
#[expect(deprecated, reason = "the released paths")]
pub use crate::compat::workloads::{draw, grow, guards, layout, tree};

//! Released paths of items that have moved.

#[expect(deprecated, reason = "the released paths")]
pub use crate::compat::commands::{is_command, is_mutating};

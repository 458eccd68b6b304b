//! Released paths of items that have moved.

#[expect(deprecated, reason = "the released path")]
pub use crate::compat::rules::fix;
#[expect(deprecated, reason = "the released paths")]
pub use crate::compat::statements::{MatchedStatement, findings, is_meaning, quotes};
pub use crate::diagnose::render::entry::texts;

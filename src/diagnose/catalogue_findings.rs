//! Released paths of items that have moved.

#[expect(deprecated, reason = "the released paths")]
pub use crate::compat::statements::{MatchedStatement, findings, is_meaning, quotes};
pub use crate::diagnose::entry_fix::fix;
pub use crate::diagnose::render::entry::texts;

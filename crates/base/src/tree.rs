//! JSON and YAML parsed into a tree in which every value has a source position.
//!
//! Not serde, which drops the positions needed to quote evidence and rejects a truncated or hand-edited paste as a whole.
//!
//! Every byte of a large input passes through here. The page is optimised for size, where plain `#[inline]` is often ignored;
//! `#[inline(always)]` doubles the speed of JSON parsing there. For the same reason bytes are matched with patterns: `==` on options and
//! slices compiles to a call.
#![expect(clippy::inline_always, reason = "see above")]

pub mod bytes;
pub mod json;
mod node;
pub(crate) mod place;
pub(crate) mod value;
pub mod yaml;

pub use crate::tree::node::{Sort, Tree};
pub use crate::tree::place::Place;
pub use crate::tree::value::Value;

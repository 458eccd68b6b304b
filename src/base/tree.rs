//! JSON and YAML text as a tree whose every value knows where it stands.
//!
//! Every byte of a large input passes through it. Knows nothing of Kubernetes.
//! The page is compiled for size, where `#[inline]` alone is no reason to inline: `always` reads JSON twice as fast there. Bytes are matched
//! with patterns for the same reason: `==` between options and slices is a call, which compares byte by byte.
//!
//! Deserialising into structures would lose the place of each value, which Porthole needs to quote the line that proves a fact,
//! and fails as a whole where a paste is cut or was edited by hand. A tree keeps what was read so far.
#![expect(clippy::inline_always, reason = "see above")]

pub mod bytes;
pub mod json;
pub mod needles;
mod node;
pub mod place;
pub mod value;
pub mod yaml;

pub use crate::base::tree::node::Tree;
pub use crate::base::tree::place::Place;
pub use crate::base::tree::value::{Sort, Value};

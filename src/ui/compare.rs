//! The comparison of two outputs.

pub mod strings;
#[cfg(feature = "web")]
pub mod view;

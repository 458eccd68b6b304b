//! The comparison of two outputs.

pub mod strings;
pub mod view;

//! The comparison of two outputs.

pub(crate) mod strings;
pub(crate) mod view;

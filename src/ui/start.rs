//! The first screen, and the ways in which input arrives: paste, drop, the file dialog, and shared links and files.

pub(crate) mod add_overlay;
pub(crate) mod collect;
pub(crate) mod drop;
mod files;
pub(crate) mod input_area;
pub(crate) mod paste;
pub(crate) mod preview;
pub(crate) mod privacy;
pub(crate) mod refusal;
pub(crate) mod shared;
pub(crate) mod strings;
pub(crate) mod unusable;
pub(crate) mod view;

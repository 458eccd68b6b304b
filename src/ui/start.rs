//! The first screen, and the ways in which input arrives: paste, drop, the file dialog, and shared links and files.

pub mod add_overlay;
pub(crate) mod collect;
pub mod drop;
mod files;
pub mod input_area;
pub mod paste;
pub mod preview;
pub mod privacy;
pub mod refusal;
pub mod shared;
pub mod strings;
pub mod unusable;
pub mod view;

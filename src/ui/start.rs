//! The first screen, and the ways in which input arrives: paste, drop, file dialog and gallery.

#[cfg(feature = "web")]
pub mod add_overlay;
#[cfg(feature = "web")]
pub mod drop;
#[cfg(feature = "web")]
pub mod gallery;
pub mod gallery_strings;
#[cfg(feature = "web")]
pub mod input_area;
#[cfg(feature = "web")]
pub mod input_store;
#[cfg(feature = "web")]
pub mod paste;
#[cfg(feature = "web")]
pub mod preview;
#[cfg(feature = "web")]
pub mod refusal;
pub mod strings;
#[cfg(feature = "web")]
pub mod unusable;
#[cfg(feature = "web")]
pub mod view;

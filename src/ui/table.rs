//! The table view.

pub mod state;
pub mod strings;
#[cfg(feature = "web")]
pub mod view;

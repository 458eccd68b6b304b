//! The table view.

pub mod state;
pub mod strings;
pub mod view;

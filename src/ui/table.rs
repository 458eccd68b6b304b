//! The table view.

pub(crate) mod state;
pub(crate) mod strings;
pub(crate) mod view;

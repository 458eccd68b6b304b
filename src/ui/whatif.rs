//! What-if: simulates a failure on the diagram.

pub(crate) mod effects;
pub(crate) mod state;
pub(crate) mod strings;
pub(crate) mod view;

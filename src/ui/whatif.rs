//! What-if: simulates a failure on the diagram.

pub mod effects;
pub mod state;
pub mod strings;
pub mod view;

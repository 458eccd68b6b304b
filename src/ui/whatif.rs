//! What-if: simulates a failure on the diagram.

#[cfg(feature = "web")]
pub mod effects;
pub mod state;
pub mod strings;
#[cfg(feature = "web")]
pub mod view;

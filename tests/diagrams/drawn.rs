//! Helpers for the tests of diagrams.

pub mod clusters;
pub mod edges;
pub mod invariants;
pub mod many;
pub mod print;

//! The capacity of a node.

pub mod capacity;

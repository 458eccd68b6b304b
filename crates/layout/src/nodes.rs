//! The capacity of a node.

pub(crate) mod capacity;

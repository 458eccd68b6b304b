//! Paths and items of earlier releases. Each is re-exported, hidden, at its released path, and the product uses none of them.

pub(crate) mod architecture;
pub(crate) mod catalogue;
pub(crate) mod commands;
#[cfg(feature = "web")]
pub(crate) mod components;
pub(crate) mod excerpts;
pub(crate) mod f09e732;
pub mod fields;
pub(crate) mod order;
pub(crate) mod paths;
pub(crate) mod statements;
pub mod wire;
#[cfg(feature = "web")]
pub(crate) mod worker_exports;

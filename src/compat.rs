//! Paths and items of earlier releases. Each is re-exported, hidden, at its released path, and the product uses none of them.

pub(crate) mod architecture;
pub(crate) mod catalogue;
pub(crate) mod commands;
#[cfg(feature = "web")]
pub(crate) mod components;
pub(crate) mod draft;
pub(crate) mod excerpts;
pub(crate) mod explains;
pub(crate) mod f09e732;
pub mod fields;
mod machine;
pub(crate) mod nodes;
pub(crate) mod order;
pub(crate) mod owner_sets;
#[cfg(feature = "web")]
pub mod paint;
pub(crate) mod paths;
pub(crate) mod products;
pub(crate) mod rules;
pub(crate) mod selectors;
pub mod spaces;
pub mod squares;
pub(crate) mod statements;
pub(crate) mod strings;
pub(crate) mod summary;
pub(crate) mod traffic;
pub(crate) mod unused;
pub(crate) mod views;
pub mod wire;
#[cfg(feature = "web")]
pub(crate) mod worker_exports;
pub(crate) mod workloads;

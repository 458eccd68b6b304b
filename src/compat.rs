//! Released items that the product no longer uses. Each is re-exported at its released path, and nothing else calls it.

pub(crate) mod architecture;
pub(crate) mod catalogue;
pub(crate) mod commands;
pub mod fields;
pub(crate) mod paths;
pub(crate) mod statements;
pub mod wire;
#[cfg(feature = "web")]
pub(crate) mod worker_exports;

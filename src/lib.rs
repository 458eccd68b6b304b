//! Porthole: a Kubernetes cluster from nothing but its kubectl output.
//!
//! ```text
//! bytes ─ingest→ blocks ─parse→ records ─model→ Cluster ─diagnose→ findings, incidents ─layout→ Scene ─ui→ page
//! ```
//! Each layer imports only what stands to its left; `tests/architecture.rs` reads the imports.

pub mod base;
pub mod catalogue;
pub mod export;
pub mod link;
pub mod teach;

pub mod compare;
mod compat;
pub mod diagnose;
pub mod explain;
pub mod ingest;
pub mod layout;
pub mod model;
pub mod parse;
pub mod redact;
pub mod report;
pub mod session;
pub mod ui;
pub mod whatif;

#[doc(hidden)]
pub use crate::compat::paths::root::*;
#[doc(hidden)]
pub use crate::compat::wire;

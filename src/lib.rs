//! Porthole: a Kubernetes cluster from nothing but its kubectl output.
//!
//! ```text
//! bytes ─ingest→ blocks ─parse→ records ─model→ Cluster ─diagnose→ findings, incidents ─layout→ Scene ─ui→ page
//! ```
//! Each layer imports only what stands to its left; `tests/architecture.rs` reads the imports.

pub mod i18n;
pub mod kind;
pub mod licences;
pub mod order;
pub mod span;
pub mod strings;
pub mod time;
pub mod tree;
pub mod wire;

pub mod compare;
mod compat;
pub mod conversation;
pub mod diagnose;
pub mod drill;
pub mod examples;
pub mod explain;
pub mod fault;
pub mod gallery;
pub mod ingest;
pub mod layout;
pub mod lesson;
pub mod link_codec;
pub mod meanings;
pub mod model;
pub mod parse;
pub mod redact;
pub mod report;
pub mod report_summary;
pub mod session;
pub mod share;
pub mod sharing;
pub mod table;
pub mod ui;
pub mod whatif;

/// The old name of [`i18n`], under which programs know it.
pub use crate::i18n as text;

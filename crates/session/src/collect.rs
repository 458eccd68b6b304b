//! What to request from a live cluster. This module only builds commands; the terminal program or the user's shell runs them.
//!
//! No command requests Secrets, not even their names. The metadata that kubectl downloads for a table includes the annotation
//! `last-applied-configuration`, which holds the values of a Secret that was created with `kubectl apply`.

pub mod chain;
pub mod follow_up;
pub mod kuberc;
pub mod logs;
pub mod other_kinds;
pub mod query;
pub mod resources;
pub mod script;
pub mod table;
pub mod transcript;

//! Explains components, flags, states and terms, the parts of a report and the whole cluster. [`compare`] compares two reports, and
//! [`whatif`] simulates failures.
//!
//! It must not know the parsers or the layout. Start reading at `panel.rs`, which gathers what the inspector shows for a part.

pub mod article;
pub mod articles;
pub mod compare;
pub mod components;
pub mod connection;
pub mod explanation;
pub mod find;
pub mod flags;
pub mod glossary;
pub mod incident;
pub mod inspection;
pub mod journey;
pub mod overview;
pub mod panel;
pub mod purpose;
pub mod reference;
pub mod whatif;
pub mod words;

#[cfg(test)]
#[path = "../../../tests/support/prose.rs"]
mod prose;

//! Explains components, flags, states and terms, the parts of a report and the whole cluster.

pub mod article;
pub mod articles;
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
pub mod words;

#[cfg(test)]
#[path = "../tests/support/prose.rs"]
mod prose;

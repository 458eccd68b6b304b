//! Teaching material: lessons, drills, the gallery of clusters and the examples.

pub mod drill;
pub mod examples;
pub mod gallery;
pub mod lesson;

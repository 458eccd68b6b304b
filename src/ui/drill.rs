//! Drills: playing one, making one from the current cluster, and the gallery of ready-made ones.

pub mod answer;
pub mod effects;
pub mod gallery;
pub mod gallery_strings;
pub mod make;
mod repair;
pub mod state;
pub mod strings;
pub mod view;

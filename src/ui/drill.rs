//! Drills: playing one, making one from the current cluster, and the gallery of ready-made ones.

pub(crate) mod answer;
pub(crate) mod effects;
pub(crate) mod gallery;
pub(crate) mod gallery_strings;
pub(crate) mod make;
mod repair;
pub(crate) mod state;
pub(crate) mod strings;
pub(crate) mod view;

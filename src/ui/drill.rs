//! Drills: playing one, and making one from the current cluster.

#[cfg(feature = "web")]
pub mod answer;
#[cfg(feature = "web")]
pub mod effects;
#[cfg(feature = "web")]
pub mod make;
pub mod state;
pub mod strings;
#[cfg(feature = "web")]
pub mod view;

//! The user's own text: what was read, its lines, corrections and the notice about secrets.

#[cfg(feature = "web")]
pub mod chips;
#[cfg(feature = "web")]
pub mod correction;
pub mod correction_strings;
#[cfg(feature = "web")]
pub mod drawer;
pub mod secret_strings;
#[cfg(feature = "web")]
pub mod secrets;
#[cfg(feature = "web")]
pub mod source_card;
pub mod strings;
#[cfg(feature = "web")]
pub mod text_viewer;

//! The user's own text: what was read, its lines, corrections and the notice about secrets.

pub mod chips;
pub mod correction;
pub mod correction_strings;
pub mod drawer;
pub mod secret_strings;
pub mod secrets;
pub mod source_card;
pub mod strings;
pub mod text_viewer;

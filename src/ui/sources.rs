//! The user's own text: what was read, its lines, corrections and the notice about secrets.

pub(crate) mod chips;
pub(crate) mod correction;
pub(crate) mod correction_strings;
pub(crate) mod drawer;
pub(crate) mod secret_strings;
pub(crate) mod secrets;
pub(crate) mod source_card;
pub(crate) mod strings;
pub(crate) mod text_viewer;

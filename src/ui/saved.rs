//! Sessions that the browser stores.

#[cfg(feature = "web")]
mod delete_button;
#[cfg(feature = "web")]
pub mod effects;
pub mod session_file;
pub mod state;
pub mod strings;
#[cfg(feature = "web")]
pub mod view;

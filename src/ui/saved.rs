//! Sessions that the browser stores.

mod delete_button;
pub mod effects;
pub mod session_file;
pub mod state;
pub mod strings;
pub mod view;

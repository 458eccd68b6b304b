//! Sessions that the browser stores.

#[cfg(feature = "web")]
pub mod effects;
pub mod session_file;
pub mod state;
#[cfg(feature = "web")]
pub mod storage;
pub mod strings;
#[cfg(feature = "web")]
pub mod view;

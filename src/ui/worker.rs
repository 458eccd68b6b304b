//! The other thread: what it exports, how the page calls it, and what can go wrong there.

mod comparison;
pub mod fault;
mod pictures;
pub mod state;
pub mod storable;

#[cfg(feature = "web")]
pub mod browser_file;
#[cfg(feature = "web")]
pub mod client;
#[cfg(feature = "web")]
pub mod exports;
#[cfg(feature = "web")]
pub mod gb18030;
mod masked;
#[cfg(feature = "web")]
pub mod panic_hook;
#[cfg(feature = "web")]
mod progress;

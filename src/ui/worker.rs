//! The Web Worker that runs analysis and layout off the main thread.
//!
//! The page's `client` sends a [`protocol::Request`]; in the worker, `exports` passes it to the [`handler`], which answers from the
//! [`state`].

#[cfg(feature = "web")]
pub mod analyse;
mod comparison;
pub mod fault;
#[cfg(feature = "web")]
pub mod fetch_details;
pub mod further_input;
pub mod handler;
mod output_form;
mod pictures;
mod prepared;
pub mod protocol;
pub mod report_summary;
pub mod sharing;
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

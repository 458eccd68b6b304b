//! The Web Worker that runs analysis and layout off the main thread.
//!
//! The page's `client` sends a [`protocol::Request`]; in the worker, `exports` passes it to the [`handler`], which answers from the
//! [`state`].

pub mod analyse;
pub mod browser_file;
pub mod client;
mod comparison;
pub mod exports;
pub mod fault;
pub mod fetch_details;
pub mod further_input;
pub mod gb18030;
pub mod handler;
mod masked;
mod output_form;
pub mod panic_hook;
mod pictures;
mod prepared;
mod progress;
pub mod protocol;
pub mod report_summary;
pub mod sharing;
pub mod state;
pub mod storable;

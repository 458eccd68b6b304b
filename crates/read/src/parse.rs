//! Text → records and issues. Knows what kubectl prints, but not what a record means for the cluster.
//!
//! [`reader`] tries the formats in the order of `formats!` at each line. A format consumes lines for as long as they belong to it, and
//! sends records that borrow from the text to a sink. A command applies to the output below it. The user's corrections ([`correction`])
//! override what is detected, and lines that no format recognises are reported ([`unrecognised`]).

mod boundary;
pub mod cell;
pub(crate) mod common;
pub mod correction;
pub mod describe;
pub mod fence;
pub mod format;
pub mod formats;
pub mod inner_table;
pub mod issue;
pub mod kube_context;
pub mod log;
pub mod message;
pub mod objects;
pub mod outline;
pub mod reader;
pub mod record;
pub mod skim;
pub(crate) mod stated;
pub mod table;
mod talk;
pub(crate) mod unit;
pub mod unit_report;
pub mod unrecognised;

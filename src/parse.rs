//! Text → records and issues. Knows what kubectl prints; does not know what a record means to the cluster.
//!
//! [`reader`] asks the formats, in the order of `formats!`, which of them begins at the line ahead. A format takes lines until they are no
//! longer its own and sends records, borrowed from the text, to a sink. A command holds for what stands below it. What the user says of a block
//! ([`correction`]) counts before what the text seems to say; lines that no format knows are shown ([`unrecognised`]).

mod boundary;
pub mod cell;
pub mod common;
pub mod correction;
pub mod describe;
pub mod fence;
pub mod format;
pub mod formats;
pub mod inner_table;
pub mod issue;
pub mod kube_context;
pub mod kubectl_command;
pub mod log;
pub mod message;
pub mod objects;
pub mod outline;
pub mod reader;
pub mod record;
pub(crate) mod skim;
pub mod table;
pub(crate) mod unit;
pub mod unrecognised;

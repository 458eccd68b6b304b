//! Bytes → clean lines of text, read as a stream, and the commands in them.
//! Knows encodings, escape codes, prompts and fences; knows nothing about Kubernetes.
//!
//! An input is an [`origin::Origin`]: bytes that can be read again from any position, in the page from a file that the browser holds.
//! Neither the input nor its text is ever completely in memory: [`window`] shows a few lines ahead and drops what was read. Quoted lines
//! are read again.

pub mod bare_command;
pub mod bundle;
pub mod clean;
pub mod command;
pub mod decode;
pub mod line_prefix;
pub mod link_format;
pub mod magic;
pub mod origin;
pub mod prompt;
pub(crate) mod repair;
pub mod sources;
pub mod unpack;
pub mod viewer_prefix;
mod white_space;
pub mod window;

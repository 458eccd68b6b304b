//! Streams input bytes as clean lines of text and finds the commands in them. Handles archives, encodings, escape codes, prompts and code
//! fences.
//!
//! An input is an [`origin::Origin`], which supports random access. Neither the input nor its text is ever fully in memory: [`window`]
//! buffers a few lines ahead and drops those that were consumed. Lines are read again when they are quoted.

pub(crate) mod bare_command;
pub mod bundle;
pub(crate) mod clean;
pub mod command;
pub mod encoding;
pub(crate) mod line_prefix;
pub mod link_format;
pub(crate) mod magic;
pub mod origin;
pub mod prompt;
pub(crate) mod repair;
pub mod sources;
pub mod unpack;
pub(crate) mod viewer_prefix;
mod white_space;
pub mod window;

//! Turns bytes into lines ([`ingest`]), and lines of kubectl output into records ([`parse`]).
//!
//! It must not know what a record means for the cluster. Start reading at `parse/reader.rs`, and then at one format in `parse/formats/`.
//!
//! Input is streamed. Damaged copies are repaired first, so that parsers, quotes and masking see whole lines. The indentation of
//! hand-written manifests is not repaired, because it may be the fault.

pub mod ingest;
pub mod parse;

//! All integration tests, in one crate so that they link once. Each folder is a subject. The fixtures of a file are in the folder of the
//! same name beside it; those that many subjects use are in `corpus/` and `rules/`. `support/fixture.rs` describes the fixture format.
#![expect(unreachable_pub, reason = "a test program exports nothing")]
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    clippy::string_slice,
    clippy::format_collect,
    clippy::case_sensitive_file_extension_comparisons,
    reason = "a panic is how a test fails"
)]

mod support;

mod architecture;
mod diagnosis;
mod diagrams;
mod input;
mod page;
mod project;
mod released;
mod sharing;
mod simulation;
mod teaching;
mod terminal;

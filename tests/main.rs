//! All integration tests, in one crate so that they link once. Each file has one subject, and its fixtures are in the folder of the same
//! name. `cargo nextest run NAME::` runs one file. `support/fixture.rs` describes the fixture format.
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
/// Helpers for the tests of diagrams.
#[path = "scene"]
mod drawn {
    pub mod clusters;
    pub mod edges;
    pub mod invariants;
    pub mod many;
    pub mod pasted;
    pub mod print;
}

mod advice;
mod answers;
mod architecture;
mod bad_input;
mod bundles;
mod calls;
mod catalogue_entries;
#[cfg(feature = "cli")]
mod cli;
#[cfg(feature = "cli")]
#[cfg(unix)]
mod cli_collect;
mod cli_commands;
mod cli_conventions;
mod collection;
mod compare;
mod diagram;
mod drains;
mod drill;
mod escaping;
mod examples;
mod explain_overview;
mod explain_panel;
mod export;
mod export_diagrams;
mod export_summary;
mod first_answers;
mod fix_diffs;
mod formats;
mod forms;
mod gallery;
mod impact;
mod incident_view;
mod incidents;
mod later_pastes;
mod laws;
mod lesson;
mod lesson_cluster;
mod licences;
mod link;
mod link_format;
mod link_large;
mod logs;
mod mangled;
mod map;
mod map_rules;
mod next_steps;
mod reach;
mod recorded_outputs;
mod redact;
mod redact_outputs;
mod released;
mod robustness;
mod rules;
mod saved_inputs;
mod scene_architecture;
mod scene_nodes;
mod scene_timeline;
mod scene_traffic;
mod scene_workloads;
mod search;
mod suggested_commands;
mod table_columns;
mod table_view;
mod translations;
#[path = "tree/main.rs"]
mod tree;
mod truncated_input;
#[path = "unpack/main.rs"]
mod unpack;
mod verdicts;
mod whatif;
mod worker;

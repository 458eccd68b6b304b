//! The names of release `f09e732` that later releases changed. `docs/upgrading.md` lists those that have no alias.
//!
//! Each inline module holds the earlier names of one module's items, and is glob-imported, hidden, by that module.
#![allow(deprecated, reason = "some of these names lead to deprecated items")]

mod methods;
pub mod modules;
pub mod removed;
pub mod services;
mod view_methods;

/// The earlier name of `wire!`.
#[doc(hidden)]
#[macro_export]
macro_rules! crosses {
    ($($definition:tt)*) => {
        $crate::wire! { $($definition)* }
    };
}

pub mod compare_comparison {
    pub use crate::compare::comparison::{ObjectChange as Fate, OnlyInOne as Unseen, SameCluster as Kin};
}

pub mod explain_flags_config {
    pub use crate::explain::flags::config::configured_component as of;
}

pub mod explain_glossary {
    pub use crate::explain::glossary::{TermKind as Sort, term_meaning as meaning};
}

pub mod explain_words {
    #[expect(deprecated, reason = "an earlier name of a deprecated function")]
    pub use crate::explain::words::where_to_run as place;
}

pub mod ingest_window {
    pub use crate::ingest::window::Lookahead as Look;
}

pub mod layout_architecture_cards {
    pub use crate::layout::architecture::cards::{cap_cards as capped, group_card as of_many, pod_card as of_one};
}

pub mod layout_architecture_talks {
    pub use crate::layout::architecture::talks::set_edge_purposes as tell;
}

pub mod layout_health {
    pub use crate::layout::health::{node_health as of_node, object_health as of_object, pod_health as of_pod};
}

pub mod layout_measure {
    pub use crate::base::strings::truncate as cut;
    pub use crate::layout::measure::truncate_to_width as fitted;
}

pub mod layout_natural {
    pub use crate::layout::natural::compare_names as natural;
}

pub mod layout_nodes_place {
    pub use crate::layout::nodes::place::squares_per_row as abreast;
}

pub mod layout_nodes_tile {
    pub use crate::layout::nodes::tile::{count_pods as count, node_tile as of};
}

pub mod layout_objects {
    pub use crate::layout::objects::{
        controller_of as owner, find_object as find, object_ref as named, pod_image as image, ready_health as rank,
        template_image as image_of,
    };
}

pub mod layout_spaces {
    pub use crate::layout::spaces::{open_namespace as opened, rows_per_namespace as room, sort_faults_first as sort};
}

pub mod layout_workloads_gather {
    pub use crate::layout::workloads::gather::attach_guards as guard;
}

pub mod layout_workloads_owner {
    #[allow(deprecated)]
    pub use crate::layout::workloads::owner::{find_workload as place, owner_set as set};
}

pub mod layout_workloads_tree {
    pub use crate::layout::workloads::tree::edge_health as along;
}

pub mod model_change {
    pub use crate::model::change::{node_changes as of_node, object_changes as of_other, pod_changes as of_pod};
}

pub mod model_cluster {
    pub use crate::model::cluster::KubectlMessage as Said;
}

pub mod model_moment {
    pub use crate::model::moment::{MomentKind as What, all_moments as all, moments_of as of, newest_time as end};
}

pub mod model_products {
    pub use crate::model::products::all_products as all;
}

pub mod parse_describe_keys {
    pub use crate::parse::describe::keys::{resource_from_fields as told_by, split_key as key};
}

pub mod parse_format {
    pub use crate::parse::format::MatchCertainty as Sure;
}

pub mod parse_formats {
    pub use crate::parse::formats::any_matches as begins;
}

pub mod parse_formats_foreign_helm {
    pub use crate::parse::formats::foreign::helm::helm_table_kind as kind;
}

pub mod parse_formats_foreign_sign {
    pub use crate::parse::formats::foreign::sign::{find_sign as begins, matches_sign as stands};
}

pub mod parse_log_begin {
    pub use crate::parse::log::begin::{LogEvidence as How, detect_log as begins};
}

pub mod parse_log_clock {
    pub use crate::parse::log::clock::matches_pattern as fits;
}

pub mod parse_log_level {
    pub use crate::parse::log::level::{
        level_of_field as field, level_of_letter as letter, level_of_word as word, reports_failure as fails,
    };
}

pub mod parse_log_program {
    pub use crate::parse::log::program::{program_of_line as of_line, program_of_pod as of_pod};
}

pub mod parse_log_said {
    pub use crate::parse::log::said::{message_of_line as said, time_of_line as when};
}

pub mod parse_log_section {
    pub use crate::parse::log::section::{is_section_end as ends, section_start as start};
}

pub mod parse_log_shapes {
    pub use crate::parse::log::shapes::read_inner as inner;
}

pub mod parse_log_shapes_klog {
    pub use crate::parse::log::shapes::klog::split_klog as split;
}

pub mod parse_log_shapes_leveled {
    pub use crate::parse::log::shapes::leveled::leading_level as ahead;
}

pub mod parse_log_words {
    pub use crate::parse::log::words::describe_log as taken_for;
}

pub mod parse_message {
    pub use crate::parse::message::describe_message as words;
}

pub mod parse_objects_yaml_lines {
    pub use crate::parse::objects::yaml_lines::split_yaml_key as key;
}

pub mod parse_reader {
    pub use crate::parse::reader::empty_part as nothing;
}

pub mod parse_table_cell {
    pub use crate::parse::table::cell::CellKind as Sort;
}

pub mod parse_table_counted {
    pub use crate::parse::table::counted::{count_phrase as counted, resource_names as named};
}

pub mod parse_table_headless {
    pub use crate::parse::table::headless::{is_headless_table as begins, open_headless as open};
}

pub mod parse_table_wrap {
    pub use crate::parse::table::wrap::unwrap_lines as joined;
}

pub mod redact {
    pub use crate::redact::mask_text as text;
}

pub mod redact_aliases {
    pub use crate::redact::aliases::{AliasKind as What, HideOptions as Hide};
}

pub mod ui_diagram_camera {
    pub use crate::ui::diagram::camera::clamp as within;
}

pub mod ui_diagram_raster {
    pub use crate::ui::diagram::raster::part_at as hit;
}

pub mod ui_diagram_steer {
    pub use crate::ui::diagram::steer::next_in_direction as next;
}

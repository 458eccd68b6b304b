//! What `build.rs` computes from the catalogue, so that a program parses only the entries that a text needs.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use super::literals::Literals;

#[derive(Default, Deserialize, Serialize)]
pub(crate) struct Index<'a> {
    /// The bytes of each entry in `catalogue.json`.
    pub entries: Vec<Range<usize>>,
    /// Each id and alias with the position of its entry, sorted.
    #[serde(borrow)]
    pub ids: Vec<(&'a str, usize)>,
    /// For each pattern, the position of its entry and its position in that entry.
    pub patterns: Vec<(usize, usize)>,
    /// The stems that many entries use, separated by spaces.
    pub common_words: &'a str,
    /// One for each pattern.
    pub anchors: Literals<'a>,
    /// The same, but empty unless the entry applies at level info. Most log lines have that level, and few entries do.
    pub anchors_for_info: Literals<'a>,
}

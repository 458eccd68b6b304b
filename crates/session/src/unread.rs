//! What the inputs contain that could not be read, and that therefore limits the diagnosis.

use porthole_base::span::{SourceId, Span};
use porthole_base::strings::contains_word;
use porthole_model::observations::Unrendered;
use porthole_read::parse::issue::damage::{damaged_row, unused_failure};

use crate::report::{BlockReport, SourceReport};
use crate::selection::renderer;
use crate::text::UNRENDERED;

/// Number of lines that could not be read and may hide a fault: those inside objects and tables, and those that show a failure.
pub(super) fn unread_lines(sources: &[SourceReport]) -> usize {
    let failures = [unused_failure(), damaged_row()];
    let count = |block: &BlockReport| {
        block
            .issues
            .iter()
            .filter(|issue| !issue.is_about_encoding())
            .filter(|issue| block.may_have_lost_data() && !issue.is_read() || failures.contains(&issue.message))
            .count()
    };
    let is_bundle = sources.len() > 1;
    let sources = sources.iter().filter(|source| !(is_bundle && is_side_file(source)));
    sources.flat_map(|source| &source.blocks).map(count).sum()
}

/// The charts and overlays, by the files that mark them.
pub(super) fn unrendered(sources: &[SourceReport], first: u32) -> Vec<Unrendered> {
    let markers = (first..).zip(sources).filter(|(_, it)| it.blocks.iter().any(|block| block.format == UNRENDERED));
    let of_marker = |(id, source): (u32, &SourceReport)| {
        let span = Span { source: SourceId(id), line: 1, last: 1, ..Span::default() };
        Some(Unrendered { renderer: renderer(&source.name)?, folder: source.name.rsplit_once('/')?.0.to_owned(), span })
    };
    markers.filter_map(of_marker).collect()
}

/// Whether charts or overlays were skipped, and nothing else was understood.
pub fn has_only_unrendered(sources: &[SourceReport]) -> bool {
    let mut formats = sources.iter().flat_map(|source| &source.blocks).map(|block| block.format.as_str());
    formats.clone().any(|format| format == UNRENDERED)
        && formats.all(|format| matches!(format, UNRENDERED | super::text::KUSTOMIZATION | "unknown"))
}

/// Whether a file of a bundle holds the results of tests or the schemas of custom resources. Neither shows the state of the cluster.
fn is_side_file(source: &SourceReport) -> bool {
    let Some((folders, file)) = source.name.rsplit_once('/') else { return false };
    let is_of_test = (folders.split('/').any(|folder| folder == "results") && matches!(file.rsplit('.').next(), Some("log" | "xml")))
        || file.starts_with("e2e.");
    // Saved output of kubectl can have such a name too.
    let begins_with_objects = source.blocks.first().is_some_and(|block| block.resource.is_some() && block.may_have_lost_data());
    (is_of_test && !begins_with_objects) || contains_word(&source.name.replace('-', ""), "customresourcedefinitions")
}

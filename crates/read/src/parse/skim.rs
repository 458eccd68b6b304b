//! Skims text that is evidently not kubectl output.
//!
//! Trying every format at a line takes as long as reading a hundred lines of a log. After many unrecognised lines, the formats are tried
//! only at lines that clearly begin output or report an error.

use crate::ingest::window::Lookahead;
use crate::parse::formats::sentence::sentence_meaning;
use crate::parse::log::level::reports_failure;
use crate::parse::log::section::section_start;
use crate::parse::log::shapes::line;
use crate::parse::table::header::header;

/// Skimming begins when this many more lines were unrecognised than recognised.
pub const MAX_MISSES: u32 = 300;
/// The last lines of an output are always read in full, because a program that fails says why at its end.
const LAST_LINES: usize = 6;
/// How objects, descriptions and kubectl's errors begin.
const STARTS: [&str; 8] =
    ["apiVersion:", "kind:", "- apiVersion:", "Name: ", "Name:\t", "Events:", "Error from server", "No resources found"];

/// Counts the lines since the last command that no format recognised.
#[derive(Debug, Default)]
pub(crate) struct Skim {
    misses: u32,
}

impl Skim {
    pub(crate) fn count_unrecognised(&mut self, lines: u32) {
        // The cap lets a long output after any amount of other text end the skimming.
        self.misses = self.misses.saturating_add(lines).min(2 * MAX_MISSES);
    }

    pub(crate) fn count_recognised(&mut self, lines: u32) {
        self.misses = self.misses.saturating_sub(lines);
    }

    /// Whether the first line ahead is not worth trying the formats on.
    pub(crate) fn skips(&self, look: Lookahead<'_>) -> bool {
        self.misses > MAX_MISSES && look.len() > LAST_LINES && !is_promising(look)
    }
}

fn is_promising(look: Lookahead<'_>) -> bool {
    let text = look.text(0).trim();
    let is_object = |text: &str| text.contains("\"apiVersion\"") || text.contains("\"kind\"");
    STARTS.iter().any(|start| text.starts_with(start))
        || text.starts_with('{') && (is_object(text) || is_object(look.text(1)))
        || header(text).is_some()
        || has_ready_count(text)
        || section_start(text).is_some()
        || !look.is_data(0) && (line(text).is_some_and(|it| it.weight > 0) || reports_failure(text) || sentence_meaning(text).is_some())
}

/// Whether a line can be the row of a pod: a cell such as `1/2` follows its name.
fn has_ready_count(text: &str) -> bool {
    let is_count = |cell: &str| cell.split_once('/').is_some_and(|(ready, all)| ready.parse::<u8>().is_ok() && all.parse::<u8>().is_ok());
    text.split_ascii_whitespace().skip(1).take(3).any(is_count)
}

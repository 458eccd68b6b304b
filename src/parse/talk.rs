//! Lines that a person has put between outputs.

use crate::parse::log::begin::is_prose;
use crate::parse::table::header::header;
use crate::parse::table::kinds::identify;

/// Whether a line is a sentence by the author, or the header of a kubectl table.
pub(super) fn is_talk(text: &str) -> bool {
    let sentence = text.starts_with(|c: char| c.is_ascii_uppercase()) && !text.contains("  ") && text.trim_end().ends_with([':', '?', '.']);
    let known = || header(text).is_some_and(|it| !identify(&it.columns.iter().map(|col| col.name.as_str()).collect::<Vec<_>>()).is_empty());
    is_prose(text) || sentence && text.split(' ').nth(3).is_some() || known()
}

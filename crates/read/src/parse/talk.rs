//! Lines that a person has put between outputs.

use porthole_base::failure::{Strength, has_phrase};
use porthole_catalogue::complaint::is_of_people;

use crate::parse::log::begin::is_prose;
use crate::parse::log::shapes::line;
use crate::parse::table::header::header;
use crate::parse::table::kinds::identify;

/// What people say about an application that does not work, beside the words for any failure.
const COMPLAINTS: [&str; 14] = [
    "slow",
    "not work",
    "n't work",
    "not load",
    "not respond",
    "offline",
    "blank page",
    " 50",
    "打不开",
    "慢",
    "挂了",
    "没反应",
    "白屏",
    "宕",
];

/// Whether a person wrote a line that no format reads: words without the separators and times of a program's line.
pub(super) fn is_written_by_person(text: &str) -> bool {
    let is_plain = !text.trim().contains("  ") && !text.contains(['=', '{', '[', '\t']) && line(text).is_none();
    is_plain && (is_of_people(text) || is_talk(text) || is_complaint(text))
}

/// Whether a line says in plain words that something does not work.
pub(super) fn is_complaint(text: &str) -> bool {
    let lower = text.to_lowercase();
    !text.contains(": ") && (has_phrase(text, Strength::Informal) || COMPLAINTS.iter().any(|words| lower.contains(words)))
}

/// Whether a line is a sentence by the author, or the header of a kubectl table.
pub(super) fn is_talk(text: &str) -> bool {
    let sentence = text.starts_with(|c: char| c.is_ascii_uppercase()) && !text.contains("  ") && text.trim_end().ends_with([':', '?', '.']);
    let known = || header(text).is_some_and(|it| !identify(&it.columns.iter().map(|col| col.name.as_str()).collect::<Vec<_>>()).is_empty());
    is_prose(text) || sentence && text.split(' ').nth(3).is_some() || known()
}

//! Removes what a person has added to a row to point at it: `*web-1   0/1   Running*`, `→ web-1 …`, `… 3d  <-- this one`.

use crate::parse::table::cell::CellKind;

/// Bold, italic, struck-through and code in chats.
const EMPHASIS: [char; 4] = ['*', '_', '~', '`'];
/// A remark begins with one of these, or with a character that kubectl does not print.
const POINTERS: [&str; 7] = ["<-", "<=", "<<", "#", "//", "!", "--"];

/// The row without its marks; `None` if it has none.
pub(super) fn without_marks(row: &str) -> Option<String> {
    let is_remark = |word: &str| POINTERS.iter().any(|pointer| word.starts_with(pointer)) || word.starts_with(|c: char| !c.is_ascii());
    let words = row.trim_start_matches(|c: char| !c.is_alphanumeric()).split(' ').take_while(|word| !is_remark(word));
    let bare = words.map(without_emphasis).collect::<Vec<_>>().join(" ");
    (bare.trim() != row.trim()).then(|| bare.trim_end().to_owned())
}

/// A schedule and a wildcard host have asterisks of their own.
fn without_emphasis(word: &str) -> &str {
    let bare = word.trim_matches(EMPHASIS);
    if bare.is_empty() || bare.starts_with(['/', '.']) { word } else { bare }
}

/// Whether a line has gaps between columns, and values for two of these columns.
pub(super) fn resembles_row(line: &str, columns: &[CellKind]) -> bool {
    let is_distinctive = |kind: &&CellKind| matches!(kind, CellKind::Ready | CellKind::Age | CellKind::Version | CellKind::Phase);
    let has_value = |kind: &&CellKind| line.split_whitespace().any(|word| kind.proves(word.trim_matches(|c: char| !c.is_alphanumeric())));
    line.trim().contains("  ") && columns.iter().filter(is_distinctive).filter(has_value).count() >= 2
}

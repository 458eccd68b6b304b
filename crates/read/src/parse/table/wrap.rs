//! Restores the rows of tables that a terminal or a mail program wrapped.

use std::borrow::Cow;

use crate::ingest::window::Lookahead;
use crate::parse::outline::of_mount;
use crate::parse::record::Column;
use crate::parse::table::header::{Apart, Header, continued, header};
use crate::parse::table::kinds::is_column;

/// Minimum width of a terminal.
pub(crate) const NARROWEST: usize = 40;

/// Maximum lines of a wrapped header.
const MAX_HEADER_LINES: usize = 6;

/// How a table was wrapped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Wrap {
    /// The lines of the header. No row has fewer.
    pub lines: usize,
    /// The terminal's width, if the header was wrapped as well.
    pub width: Option<usize>,
    /// The longest line so far.
    longest: usize,
}

/// How lines are joined.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Join {
    /// Wrapped by a terminal: every line but the last has its full width.
    Hard(Option<usize>),
    /// Wrapped by a mail program: at spaces, which are lost.
    Soft,
}

impl Wrap {
    /// A table with one line for each row, as far as is known.
    pub(crate) fn none() -> Self {
        Self { lines: 1, width: None, longest: 0 }
    }

    /// The complete header at the first line ahead, given its first line, and how the table is wrapped.
    pub(crate) fn detect(first: Header, look: Lookahead<'_>) -> (Header, Self) {
        let longest = longest_line(look);
        if first.apart != Apart::Place {
            return (first, Self { longest, ..Self::none() });
        }
        let max_lines = 1 + (1..look.len().min(MAX_HEADER_LINES)).take_while(|at| is_header_like(look.text(*at))).count();
        let (header, lines) = terminal_header(look, max_lines, longest).unwrap_or_else(|| mail_header(first, look, max_lines, longest));
        (header, Self { lines, width: (lines > 1).then_some(longest), longest })
    }

    /// Notes the length of a line.
    pub(crate) fn note_length(&mut self, text: &str) {
        self.longest = self.longest.max(length(text));
    }

    /// Whether the first line ahead is as long as the terminal is wide and is followed by text that is not a command.
    pub(crate) fn continues(&self, look: Lookahead<'_>) -> bool {
        let text = look.text(0);
        // A space at the edge is lost when a line is copied. Then the only sign of a wrap is that the next line starts in mid-sentence.
        let is_mid_sentence = |word: &str| word.starts_with(|c: char| c.is_ascii_lowercase()) && !word.ends_with(':');
        let continues_sentence = || !look.text(1).contains("  ") && look.text(1).split(' ').next().is_some_and(is_mid_sentence);
        let width = self.width.unwrap_or(self.longest);
        let is_full = text.len() >= NARROWEST && (length(text) >= width || length(text) + 1 == width && continues_sentence());
        is_full && look.len() > 1 && !look.text(1).trim().is_empty()
    }
}

/// A terminal wraps at a fixed width, even inside a word. Returns the longest header of known columns, and its number of lines.
fn terminal_header(look: Lookahead<'_>, max_lines: usize, width: usize) -> Option<(Header, usize)> {
    for lines in (2..=max_lines).rev() {
        if let Some(joined) = header(&unwrap_lines(look, lines, Join::Hard(Some(width))))
            && joined.columns.iter().all(|column| is_column(&column.name))
        {
            return Some((joined, lines));
        }
    }
    None
}

/// A mail program wraps at a space. Returns the header with the columns of its further lines, and its number of lines.
fn mail_header(mut header: Header, look: Lookahead<'_>, max_lines: usize, width: usize) -> (Header, usize) {
    let mut lines = 1;
    while lines < max_lines
        && let Some(columns) = continued(look.text(lines))
    {
        header.columns.extend(columns.into_iter().map(|column| Column { start: width * lines + column.start, ..column }));
        lines += 1;
    }
    (header, lines)
}

/// The row of an event with the output of `mount`, which older releases of kubectl print below it. `lines` is how many the row has.
pub(crate) fn with_output<'l>(
    mut row: Cow<'l, str>,
    mut lines: usize,
    look: Lookahead<'l>,
    mut is_row: impl FnMut(&str) -> bool,
) -> (Cow<'l, str>, usize) {
    while let Some(next) = (lines..look.len()).find(|at| !look.text(*at).trim().is_empty()) {
        let text = look.text(next);
        // Some pages double the line breaks.
        let is_of_mount = ["Mounting ", "Output:"].iter().any(|begin| text.starts_with(begin));
        let follows_row = next == lines && header(text).is_none() && !is_row(text);
        if !(is_of_mount || follows_row) || !of_mount(&row, text) {
            break;
        }
        row = [row.as_ref(), " ", text.trim()].concat().into();
        lines = next + 1;
    }
    (row, lines)
}

/// Whether the second line ahead is the rest of the labels that end the first. A plain word might be prose, so it counts only if the
/// labels are incomplete without it or the row has a usual terminal width.
pub(super) fn labels_continue(columns: &[Column], look: Lookahead<'_>) -> bool {
    let (row, rest) = (look.text(0), look.text(1).trim_end());
    let has_labels = columns.last().is_some_and(|it| it.name.ends_with("SELECTOR") || it.name == "LABELS");
    let is_piece = rest.contains(|c: char| c.is_ascii_lowercase() || c.is_ascii_digit())
        && !rest.starts_with(|c: char| c.is_ascii_uppercase())
        && rest.chars().all(|c| c.is_ascii_alphanumeric() || "-_./=,".contains(c));
    let last = row.rsplit([' ', ',']).next().unwrap_or_default();
    let is_incomplete = !last.contains('=') || last.ends_with(['=', '-', '.']);
    has_labels
        && is_piece
        && !last.ends_with('>')
        && (is_incomplete || rest.contains('=') || matches!(length(row), 80 | 100 | 120 | 132 | 160))
}

/// Joins wrapped lines.
pub(crate) fn unwrap_lines(look: Lookahead<'_>, lines: usize, join: Join) -> Cow<'static, str> {
    let mut joined = String::new();
    for at in 0..lines {
        let text = look.text(at);
        match join {
            Join::Soft if at > 0 => joined.extend(["   ", text.trim()]),
            Join::Soft => joined.push_str(text.trim_end()),
            Join::Hard(width) => {
                joined.push_str(text);
                // Trailing spaces are lost when a line is copied.
                if at + 1 < lines {
                    let missing = match width {
                        Some(width) => (width * (at + 1)).saturating_sub(length(&joined)),
                        None => usize::from(length(text) + 1 == longest_line(look)),
                    };
                    joined.extend(std::iter::repeat_n(' ', missing));
                }
            }
        }
    }
    joined.into()
}

fn longest_line(look: Lookahead<'_>) -> usize {
    (0..look.len()).map(|at| length(look.text(at))).max().unwrap_or(0)
}

fn length(text: &str) -> usize {
    if text.is_ascii() { text.len() } else { text.chars().count() }
}

/// Whether a line consists only of header words and does not start another table.
fn is_header_like(text: &str) -> bool {
    !text.trim().is_empty() && text.chars().all(|c| c.is_ascii_uppercase() || " -()%…".contains(c)) && header(text).is_none()
}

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
    /// Lines of the header.
    pub lines: usize,
    /// Minimum lines of a row.
    pub pieces: usize,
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
        Self { lines: 1, pieces: 1, width: None, longest: 0 }
    }

    /// The complete header at the first line ahead, given its first line, and how the table is wrapped.
    pub(crate) fn detect(first: Header, look: Lookahead<'_>) -> (Header, Self) {
        let mut wrap = Self { longest: (0..look.len()).map(|at| length(look.text(at))).max().unwrap_or(0), ..Self::none() };
        let mut whole = first;
        if whole.apart != Apart::Place {
            return (whole, wrap);
        }
        let like = (1..look.len().min(MAX_HEADER_LINES)).take_while(|at| is_header_like(look.text(*at))).count();
        // A terminal wraps at a fixed width, even inside a word.
        let width = wrap.longest;
        let hard = |lines: usize| {
            header(&unwrap_lines(look, lines, Join::Hard(Some(width)))).filter(|it| it.columns.iter().all(|column| is_column(&column.name)))
        };
        if let Some((lines, more)) = (2..=like + 1).rev().find_map(|lines| Some((lines, hard(lines)?))) {
            whole = more;
            wrap.lines = lines;
        } else {
            // A mail program wraps at a space.
            while let Some(more) = continued(look.text(wrap.lines)).filter(|_| wrap.lines <= like) {
                let before = width * wrap.lines;
                whole.columns.extend(more.into_iter().map(|column| Column { start: before + column.start, ..column }));
                wrap.lines += 1;
            }
        }
        wrap.width = (wrap.lines > 1).then_some(width);
        wrap.pieces = wrap.lines;
        (whole, wrap)
    }

    /// Notes the length of a line.
    pub(crate) fn sees(&mut self, text: &str) {
        self.longest = self.longest.max(length(text));
    }

    /// Whether the first line ahead is as long as the terminal is wide and is followed by text that is not a command.
    pub(crate) fn continues(&self, look: Lookahead<'_>) -> bool {
        let text = look.text(0);
        // A space at the edge is lost when a line is copied. Then the only sign of a wrap is that the next line starts in mid-sentence.
        let is_mid_sentence = |word: &str| word.starts_with(|c: char| c.is_ascii_lowercase()) && !word.ends_with(':');
        let continues_sentence = || !look.text(1).contains("  ") && look.text(1).split(' ').next().is_some_and(is_mid_sentence);
        let width = self.width.unwrap_or(self.longest);
        let full = text.len() >= NARROWEST && (length(text) >= width || length(text) + 1 == width && continues_sentence());
        full && look.len() > 1 && !look.text(1).trim().is_empty()
    }
}

/// The row of an event with the output of `mount`, which older releases of kubectl print below it. `lines` is how many the row has.
pub(crate) fn with_output<'l>(
    row: Cow<'l, str>,
    mut lines: usize,
    look: Lookahead<'l>,
    mut is_row: impl FnMut(&str) -> bool,
) -> (Cow<'l, str>, usize) {
    let mut whole = row;
    while let Some(next) = (lines..look.len()).find(|at| !look.text(*at).trim().is_empty()) {
        let text = look.text(next);
        // Some pages double the line breaks.
        let named = ["Mounting ", "Output:"].iter().any(|begin| text.starts_with(begin));
        let near = next == lines && header(text).is_none() && !is_row(text);
        if !(named || near) || !of_mount(&whole, text) {
            break;
        }
        whole = [whole.as_ref(), " ", text.trim()].concat().into();
        lines = next + 1;
    }
    (whole, lines)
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
    let mut whole = String::new();
    let longest = || (0..look.len()).map(|at| length(look.text(at))).max().unwrap_or(0);
    for at in 0..lines {
        let text = look.text(at);
        match join {
            Join::Soft if at > 0 => whole.extend(["   ", text.trim()]),
            Join::Soft => whole.push_str(text.trim_end()),
            Join::Hard(width) => {
                whole.push_str(text);
                // Trailing spaces are lost when a line is copied.
                let missing = width
                    .map_or_else(|| usize::from(length(text) + 1 == longest()), |width| (width * (at + 1)).saturating_sub(length(&whole)));
                if at + 1 < lines {
                    whole.extend(std::iter::repeat_n(' ', missing));
                }
            }
        }
    }
    whole.into()
}

fn length(text: &str) -> usize {
    if text.is_ascii() { text.len() } else { text.chars().count() }
}

/// Whether a line consists only of header words and does not start another table.
fn is_header_like(text: &str) -> bool {
    !text.trim().is_empty() && text.chars().all(|c| c.is_ascii_uppercase() || " -()%…".contains(c)) && header(text).is_none()
}

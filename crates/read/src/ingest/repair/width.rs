//! Measures the width of text. Programs that wrap lines disagree about non-ASCII characters.

use porthole_base::width::cells;

/// What a program counts.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Measure {
    /// Cells of a terminal, where Chinese characters and emoji take two.
    Cells,
    Characters,
    Bytes,
}

impl Measure {
    pub(super) fn of(self, text: &str) -> usize {
        match self {
            Self::Cells if !text.is_ascii() => text.chars().map(cells).sum(),
            Self::Characters => text.chars().count(),
            Self::Cells | Self::Bytes => text.len(),
        }
    }
}

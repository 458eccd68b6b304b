//! The width of characters in a terminal. The layout uses it to tell narrow letters from square ones.

use unicode_width::UnicodeWidthChar;

/// The cells that a character takes: two for Chinese and emoji, and none for an accent.
pub fn cells(c: char) -> usize {
    c.width().unwrap_or(1)
}

pub fn is_wide(c: char) -> bool {
    cells(c) == 2
}

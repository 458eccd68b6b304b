//! Measures the width of text. Programs that wrap lines disagree about non-ASCII characters.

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

/// The number of terminal cells of a character. Source: the main wide ranges of Unicode Standard Annex 11.
pub(super) fn cells(c: char) -> usize {
    match c {
        '\u{300}'..='\u{36f}' | '\u{200b}'..='\u{200f}' | '\u{fe00}'..='\u{fe0f}' => 0,
        '\u{1100}'..='\u{115f}'
        | '\u{2705}'
        | '\u{274c}'
        | '\u{2e80}'..='\u{a4cf}'
        | '\u{ac00}'..='\u{d7a3}'
        | '\u{f900}'..='\u{faff}'
        | '\u{fe30}'..='\u{fe6f}'
        | '\u{ff00}'..='\u{ff60}'
        | '\u{ffe0}'..='\u{ffe6}'
        | '\u{1f300}'..='\u{1faff}'
        | '\u{20000}'..='\u{3fffd}' => 2,
        _ => 1,
    }
}

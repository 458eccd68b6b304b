//! Makes the white space of a decoded text ASCII, so that readers of characters, readers of bytes and the search for secrets all agree on
//! what a space is.

use porthole_base::scan;

/// Characters that end lines in a text without line feeds.
const OTHER_LINE_ENDS: [char; 5] = ['\r', '\u{b}', '\u{85}', '\u{2028}', '\u{2029}'];

/// Normalises a text that arrives in pieces.
#[derive(Debug, Default)]
pub(crate) struct WhiteSpace {
    /// Whether lines end in one of `OTHER_LINE_ENDS`; unknown until the first piece arrives.
    other_line_ends: Option<bool>,
}

impl WhiteSpace {
    /// Normalises the newest piece, which begins at the offset `from`.
    pub(crate) fn normalise(&mut self, text: &mut String, from: usize) {
        let piece = text.get(from..).unwrap_or_default().trim_end();
        // A carriage return among line feeds overwrites its line. Without line feeds, it is a line end.
        if *self.other_line_ends.get_or_insert_with(|| !piece.contains('\n') && piece.contains(OTHER_LINE_ENDS)) {
            let replaced = text.split_off(from).replace(OTHER_LINE_ENDS, "\n");
            text.push_str(&replaced);
        }
        if text.get(from..).is_some_and(|piece| !scan::is_ascii(piece) && piece.contains(is_unicode_space)) {
            let replaced = text.split_off(from).replace(is_unicode_space, " ");
            text.push_str(&replaced);
        }
    }
}

/// Whether a character is white space outside ASCII, such as a no-break space or an en space.
pub(crate) fn is_unicode_space(c: char) -> bool {
    !c.is_ascii() && c.is_whitespace()
}

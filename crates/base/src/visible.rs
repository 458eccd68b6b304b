//! Makes control characters and invisible characters visible.

/// Replaces every character that moves the cursor, reorders text or has no width, since such a name can look like another one: `␛` for
/// Escape,
/// `‹U+202E›` for a change of direction.
pub fn reveal_hidden(text: &str) -> String {
    let mut shown = String::with_capacity(text.len());
    for c in text.chars() {
        push(&mut shown, c);
    }
    shown
}

/// Like [`reveal_hidden`], but keeps tabs and line breaks, which are harmless on the page.
pub fn reveal_for_page(text: &str) -> String {
    let mut shown = String::with_capacity(text.len());
    for c in text.chars() {
        if matches!(c, '\t' | '\n') { shown.push(c) } else { push(&mut shown, c) }
    }
    shown
}

/// Appends a character, or a visible symbol for it.
pub fn push(shown: &mut String, c: char) {
    match c {
        // Unicode has a symbol for each.
        '\0'..='\u{1F}' => shown.extend(char::from_u32(0x2400 + u32::from(c))),
        '\u{7F}' => shown.push('\u{2421}'),
        c if hides(c) => *shown += &format!("‹U+{:04X}›", u32::from(c)),
        c => shown.push(c),
    }
}

/// Controls beyond ASCII, bidirectional and zero-width marks, line separators, tags, and characters that XML does not allow.
pub fn hides(c: char) -> bool {
    c.is_control()
        || matches!(c, '\u{AD}' | '\u{61C}' | '\u{180E}' | '\u{200B}'..='\u{200F}' | '\u{2028}'..='\u{202E}' | '\u{2060}'..='\u{206F}'
            | '\u{FEFF}' | '\u{FFF9}'..='\u{FFFB}' | '\u{FFFE}' | '\u{FFFF}' | '\u{E0000}'..='\u{E007F}')
}

#[cfg(test)]
mod tests {
    use super::reveal_hidden;

    #[test]
    fn what_hides_is_seen_and_what_is_seen_stays() {
        assert_eq!(reveal_hidden("\u{1b}[31mred\r\n\u{7f}"), "␛[31mred␍␊␡");
        assert_eq!(reveal_hidden("a\u{202e}b\u{200b}c\u{9b}d\u{feff}"), "a‹U+202E›b‹U+200B›c‹U+009B›d‹U+FEFF›");
        assert_eq!(reveal_hidden("节点-1 · ✓ <é>"), "节点-1 · ✓ <é>");
    }
}

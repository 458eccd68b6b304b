//! Checks that run over every byte of the input. The page is compiled for size, so its loops are not vectorised, and the standard
//! library's own searches use no vector instructions there.

/// A one in every byte.
pub(super) const ONES: u64 = u64::from_le_bytes([1; 8]);

/// Whether every byte is printable ASCII or is `allowed`.
pub fn is_printable(bytes: &[u8], allowed: u8) -> bool {
    let one_by_one = |bytes: &[u8]| bytes.iter().all(|byte| matches!(byte, b' '..=b'~') || *byte == allowed);
    // A high bit appears for a byte below the space, and for one above the tilde.
    let at_once = |word: u64| (word.wrapping_sub(ONES * 0x20) | word.wrapping_add(ONES) | word) & (ONES << 7) == 0;
    let (words, rest) = bytes.as_chunks();
    words.iter().all(|word| at_once(u64::from_le_bytes(*word)) || one_by_one(word)) && one_by_one(rest)
}

/// The text without the spaces at its start, which make up half of indented JSON.
pub fn skip_spaces(text: &str) -> &str {
    let mut bytes = text.as_bytes();
    while let Some((b"    ", rest)) = bytes.split_first_chunk() {
        bytes = rest;
    }
    while let [b' ', rest @ ..] = bytes {
        bytes = rest;
    }
    text.get(text.len() - bytes.len()..).unwrap_or_default()
}

/// [`str::trim_start`] for an indented line.
pub fn trim_start(text: &str) -> &str {
    skip_spaces(text).trim_start()
}

/// [`str::starts_with`] for one of many prefixes. The first byte rules out most without a call of `memcmp`.
#[inline]
pub fn starts_with(text: &str, prefix: &str) -> bool {
    (prefix.is_empty() || text.as_bytes().first() == prefix.as_bytes().first()) && text.starts_with(prefix)
}

/// [`str::is_ascii`] for a long text.
pub fn is_ascii(text: &str) -> bool {
    bytecount::num_chars(text.as_bytes()) == text.len()
}

/// [`str::lines`] for a long text.
pub fn lines(mut text: &str) -> impl Iterator<Item = &str> {
    std::iter::from_fn(move || {
        let Some(end) = memchr::memchr(b'\n', text.as_bytes()) else { return Some(std::mem::take(&mut text)).filter(|it| !it.is_empty()) };
        let line = text.get(..end)?;
        text = text.get(end + 1..)?;
        Some(line.strip_suffix('\r').unwrap_or(line))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn any_byte_is_judged_at_any_position() {
        for (byte, at) in (0..=u8::MAX).flat_map(|byte| (0..19).map(move |at| (byte, at))) {
            for mut bytes in [[b' '; 19], [b'~'; 19]] {
                bytes[at] = byte;
                assert_eq!(is_printable(&bytes, b'\t'), byte.is_ascii_graphic() || b" \t".contains(&byte), "{byte} at {at}");
            }
        }
    }

    proptest! {
        #[test]
        fn agrees_with_the_standard_library(text in " {0,12}[a \r\n]{0,40}例?[a\r\n]{0,4}") {
            prop_assert!(lines(&text).eq(text.lines()));
            prop_assert_eq!(skip_spaces(&text), text.trim_start_matches(' '));
            prop_assert_eq!(trim_start(&text), text.trim_start());
            for prefix in ["", "a", " a"] {
                prop_assert_eq!(starts_with(&text, prefix), text.starts_with(prefix));
            }
            prop_assert_eq!(is_ascii(&text), text.is_ascii());
        }
    }
}

//! Whether a word that looks private can instead be a name from a program's code.

use crate::personal::has_long_number;
use crate::random::is_random;

/// Alembic names a revision with the last twelve digits of a UUID.
const REVISION_LEN: usize = 12;
/// A date with a time to the millisecond.
const MAX_TIMESTAMP_LEN: usize = 17;
const MIN_WORD_LEN: usize = 3;
const SEPARATORS: [char; 4] = ['_', '-', '.', '$'];

/// `S3AsyncClient` and `OAuth2S3Signer` can. A token, a long number and a word with the symbols of a password cannot.
pub fn is_identifier(word: &str) -> bool {
    let is_token = |part: &str| is_random(part) && !is_mostly_words(part);
    word.trim_start_matches('@').chars().all(|c| c.is_ascii_alphanumeric() || SEPARATORS.contains(&c))
        && word.bytes().any(|byte| byte.is_ascii_alphabetic())
        && !has_long_number(word)
        && !is_token(word)
        && !word.split(SEPARATORS).any(is_token)
}

/// An identifier, a timestamp with or without one, or a revision: `20260914103000_add_index`, `ae1027a6acf3`.
pub fn is_migration_id(word: &str) -> bool {
    let version = word.strip_prefix('V').unwrap_or(word);
    let description = version.trim_start_matches(|c: char| c.is_ascii_digit());
    if is_timestamp(version.strip_suffix(description).unwrap_or_default()) {
        return description.is_empty() || is_identifier(description);
    }
    let is_revision = word.len() == REVISION_LEN
        && word.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'))
        && word.bytes().any(|byte| byte.is_ascii_alphabetic());
    is_revision || is_identifier(word)
}

/// Whether digits begin with a date of this century.
fn is_timestamp(digits: &str) -> bool {
    let number = |at: usize| digits.get(at..at + 2).and_then(|pair| pair.parse::<u8>().ok());
    digits.len() <= MAX_TIMESTAMP_LEN && matches!((number(0), number(4), number(6)), (Some(20), Some(1..=12), Some(1..=31)))
}

/// Whether three fifths of the letters and digits are in words. A word begins with a capital, or after a separator.
fn is_mostly_words(text: &str) -> bool {
    let (mut in_words, mut total) = (0, 0);
    for part in text.split(SEPARATORS) {
        total += part.len();
        for (at, after_capital) in part.split(|c: char| c.is_ascii_uppercase()).enumerate() {
            let length = after_capital.bytes().take_while(u8::is_ascii_lowercase).count() + usize::from(at > 0);
            if length >= MIN_WORD_LEN {
                in_words += length;
            }
        }
    }
    in_words * 5 >= total * 3
}

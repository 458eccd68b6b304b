//! Finds words and values in unstructured text, and distinguishes them from prose.

use memchr::memchr2_iter;
use porthole_base::shell;

/// The extent of a value: between its quotes, which may be escaped, or else up to whitespace or a delimiter.
pub(super) fn extent(text: &str, at: usize) -> (usize, usize) {
    let rest = text.get(at..).unwrap_or_default();
    let slashes = rest.bytes().take_while(|it| *it == b'\\').count();
    if let Some(quote) = rest.as_bytes().get(slashes).filter(|it| matches!(it, b'"' | b'\'')) {
        let from = at + slashes + 1;
        let mark = rest.get(..=slashes).unwrap_or_default();
        let inside = text.get(from..).unwrap_or_default();
        let mut seek = 0;
        while let Some(found) = inside.get(seek..).and_then(|it| it.find(mark)).map(|it| it + seek) {
            let before = inside.bytes().take(found).rev().take_while(|it| *it == b'\\').count();
            // One more backslash makes the quote a part of the value.
            if *quote == b'\'' || before.is_multiple_of(2) {
                return (from, from + found);
            }
            seek = found + mark.len();
        }
        return (from, text.len());
    }
    let end = |(at, c): (usize, char)| {
        let next = || rest.get(at + 1..).unwrap_or_default();
        match c {
            c if c.is_whitespace() => true,
            '"' | '\'' | '`' => true,
            // `a=1&token=x&b=2`: punctuation only ends the value before another pair or at the end.
            ',' | '&' | ';' | ')' | ']' | '}' => {
                let key = next().trim_start_matches(|c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.' | '/' | ' '));
                next().is_empty() || next().starts_with([' ', ',', ')', ']', '}', '"', '\'', '\\']) || key.starts_with(['=', ':'])
            }
            '\\' => next().starts_with(['"', '\'', 'n', 't', 'r']),
            _ => false,
        }
    };
    (at, at + rest.char_indices().find(|it| end(*it)).map_or(rest.len(), |(at, _)| at))
}

/// Whether `value` is the first word of a sentence: `invalid token: it has expired`.
pub(super) fn starts_sentence(value: &str, rest: &str) -> bool {
    let word = value.trim_end_matches([':', ',', '.']);
    let plain = word.bytes().skip(1).all(|it| it.is_ascii_lowercase() || matches!(it, b'-' | b'/' | b'\''));
    let continues = rest.trim_start().starts_with(|c: char| c.is_ascii_alphabetic() || matches!(c, '"' | '`' | '('));
    plain && (continues || rest.starts_with(" \\\""))
}

/// Whether the word after `token:` or `password:` in a sentence says why something failed: a status code, an exception, a request, `EOF`, or MySQL's
/// `(using password: NO)`.
pub(super) fn is_cause(value: &str, rest: &str) -> bool {
    let word = value.trim_end_matches([':', ',', '.', ')']);
    let is_status = word.parse::<u16>().is_ok_and(|code| (400..600).contains(&code)) && word.len() == 3;
    let is_class =
        word.bytes().all(|it| it.is_ascii_alphabetic() || it == b'.') && ["Exception", "Error"].iter().any(|it| word.ends_with(it));
    is_status
        || is_class
        || matches!(word, "EOF" | "GET" | "POST" | "PUT" | "oauth2")
        || matches!(word, "YES" | "NO") && (value.contains(')') || rest.starts_with(')'))
}

/// Words that follow a flag in prose: `--token is required`.
const PROSE_WORDS: [&str; 18] = [
    "flag", "flags", "option", "is", "are", "was", "must", "may", "can", "cannot", "has", "and", "or", "to", "for", "not", "argument",
    "requires",
];

/// Whether the word after a flag or a directive is prose and not its value.
pub(super) fn is_prose_about_flag(word: &str) -> bool {
    PROSE_WORDS.contains(&word.trim_end_matches([',', '.']))
}

/// The extent of a shell word, which may have several parts: `'it'\''s'`, `a\ b`.
pub(super) fn word_of(text: &str, at: usize) -> (usize, usize) {
    let (from, to) = extent(text, at);
    let after = text.get(to..).unwrap_or_default();
    let continues = if from > at {
        // `'a'"b"`, `'a'\''b'`, but not `"a","b"` or `\"a\"`.
        from == at + 1
            && after
                .get(1..)
                .is_some_and(|it| it.starts_with(|c: char| c.is_alphanumeric() || matches!(c, '"' | '\'')) || it.starts_with("\\'"))
    } else {
        text.get(from..to).is_some_and(|it| it.ends_with('\\')) && after.starts_with(' ')
    };
    if continues { (from, unquoted_end(text, at, |c| c == ' ')) } else { (from, to) }
}

/// Where a simple command ends.
pub(super) fn command_end(text: &str, from: usize) -> usize {
    unquoted_end(text, from, |c| matches!(c, '|' | ';' | '&'))
}

/// The offset of the first unquoted terminator at or after `from`, or the end of the text.
fn unquoted_end(text: &str, from: usize, is_terminator: impl Fn(char) -> bool) -> usize {
    shell::find_unquoted(text.get(from..).unwrap_or_default(), is_terminator).map_or(text.len(), |at| from + at)
}

/// Finds the lowercase `word`, ignoring case.
pub(super) fn position(text: &str, word: &str) -> Option<usize> {
    let (text, word) = (text.as_bytes(), word.as_bytes());
    let first = *word.first()?;
    memchr2_iter(first, first.to_ascii_uppercase(), text)
        .find(|at| text.get(*at..at + word.len()).is_some_and(|it| it.eq_ignore_ascii_case(word)))
}

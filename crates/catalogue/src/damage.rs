//! Undoes what copying did to a message, so that its pattern still matches.

use std::borrow::Cow;

use memchr::memmem;

use crate::complaint::tells_of_failure;
use crate::entry::Entry;
use crate::syntax::{Pattern, folded};

/// Without a mark that shows the cut, at most this many bytes of a pattern may be missing.
const MAX_MISSING_LEN: usize = 16;
/// No other sentence begins with this much of a pattern.
const DISTINCT_LEN: usize = 56;
/// Only this much of the end of a message has to state a failure.
const ENDING_LEN: usize = 60;

pub(super) fn with_single_spaces(text: &str) -> Cow<'_, str> {
    if memmem::find(text.as_bytes(), b"  ").is_none() && !text.contains('\t') {
        return text.into();
    }
    let mut spaced = String::with_capacity(text.len());
    for word in text.split_ascii_whitespace() {
        spaced.extend([word, " "]);
    }
    spaced.into()
}

/// The text with the rest of the pattern in which it ends.
pub(super) fn completed(text: &str, patterns: &[&(&'static Entry, Pattern)]) -> Option<String> {
    // A pager marks the cut with `>`. A pane does not, so its line could also be a whole sentence with another meaning.
    let marked = text.strip_suffix(['>', '…']).or_else(|| text.strip_suffix("...").filter(|kept| tells_of_failure(kept)));
    let kept = marked.unwrap_or(text.trim_end());
    let lower = folded(kept);
    let completions = patterns
        .iter()
        .filter_map(|(_, pattern)| pattern.completion(&lower).or_else(|| pattern.end_of_word(&lower).filter(|_| marked.is_some())));
    let (start, rest) = completions.min_by_key(|(_, rest)| rest.len())?;
    let ending = kept.get(kept.floor_char_boundary(kept.len().saturating_sub(ENDING_LEN))..)?;
    let has_meaning = || patterns.iter().any(|(entry, pattern)| !entry.general && pattern.read(kept, &lower).is_some());
    let is_cut = rest.len() <= MAX_MISSING_LEN && (start.len() >= DISTINCT_LEN || tells_of_failure(ending)) && !has_meaning();
    (marked.is_some() || is_cut).then(|| [kept, rest].concat())
}

/// Closes the quotes and brackets that are open at the end of a text. A selection often misses the last character.
pub(super) fn with_closing_marks(mut text: String) -> String {
    let mut open: Vec<char> = Vec::new();
    let marks = text.bytes().enumerate().filter(|(_, byte)| matches!(byte, b'"' | b'\'' | b'`' | b'(' | b')' | b'[' | b']'));
    for (at, byte) in marks {
        let c = char::from(byte);
        // An apostrophe follows a letter, and so does a closing quote whose opening one was cut off.
        let opens = !text.get(..at).is_some_and(|before| before.ends_with(char::is_alphanumeric));
        match c {
            _ if open.last() == Some(&c) => drop(open.pop()),
            '"' | '\'' | '`' if opens => open.push(c),
            '(' => open.push(')'),
            '[' => open.push(']'),
            _ => {}
        }
    }
    text.extend(open.iter().rev());
    text
}

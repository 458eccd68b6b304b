//! Splits English and Chinese prose into sentences.

use crate::i18n::Phrase;

/// The most characters that may stand for a title on a card: two lines.
pub const MAX_BRIEF_CHARS: usize = 45;

/// The sentences without the spaces between them. Code between backticks is never split.
pub fn sentences(text: &str) -> Vec<&str> {
    let mut all = Vec::new();
    let (mut start, mut is_code) = (0, false);
    // An unpaired backtick comes from the user's text.
    let has_code = text.matches('`').count().is_multiple_of(2);
    for (at, character) in text.char_indices() {
        is_code ^= has_code && character == '`';
        let (before, after) = text.split_at(at + character.len_utf8());
        if !is_code && (character == '。' || character == '.' && after.starts_with(' ') && !before.ends_with("..")) {
            all.extend(before.get(start..));
            start = before.len();
        }
    }
    all.extend(text.get(start..));
    all.into_iter().map(str::trim).filter(|sentence| !sentence.is_empty()).collect()
}

pub fn first_sentence(text: &Phrase) -> Phrase {
    let first = |text: &str| sentences(text).first().copied().unwrap_or_default().to_owned();
    Phrase { en: first(&text.en), zh: first(&text.zh) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_split_only_between_sentences() {
        for (text, count) in
            [("Set `a. b`. Use v1.2 now.", 2), ("先执行 `a。b`。再等待。", 2), ("An odd ` tick. Wait.", 2), ("a ... b", 1), ("", 0)]
        {
            assert_eq!(sentences(text).len(), count, "{text}");
        }
    }
}

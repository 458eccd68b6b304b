//! Distinguishes a program's error from what people write about it.

use porthole_base::failure::{Strength, has_phrase, phrases_in};

/// Words that people write, and programs do not.
const PERSONAL_WORDS: &[&str] = &["i ", "my ", "we ", "our ", "i'm ", "anyone ", "hi ", "hello ", "thanks "];
/// Words that programs also write, in the hints after an error.
const QUESTION_WORDS: &[&str] = &["please ", "how ", "why "];
/// The same as `PERSONAL_WORDS`, in Chinese.
const PERSONAL_WORDS_ZH: &[&str] = &["我", "请问", "怎么", "为什么", "求助", "大佬", "吗", "？"];

/// Whether a message reports a failure, a wait or a retry, regardless of its log level.
pub fn tells_of_failure(message: &str) -> bool {
    has_phrase(message, Strength::Wait)
}

/// Whether a line looks like a program's error: it has a failure phrase, plus quoted names, a colon or `[error]`.
pub fn complains(text: &str) -> bool {
    let lower = text.to_ascii_lowercase();
    let has_error_syntax = lower.contains(": ") || lower.matches(['"', '\'', '`']).count() > 1 || lower.contains("[error]");
    has_error_syntax && !is_of_people(text) && has_phrase(text, Strength::Weak)
}

/// Counts the lower-case words of a line. A sentence has several, a table row hardly any.
fn count_lower_case_words(text: &str) -> usize {
    text.split(' ').filter(|it| it.len() > 1 && it.bytes().all(|byte| byte.is_ascii_lowercase())).count()
}

/// Whether a line is a sentence about a failure, rather than a table row or a setting.
pub fn is_sentence(text: &str) -> bool {
    let words = count_lower_case_words(text);
    words > 2 && has_phrase(text, Strength::Weak)
}

/// Whether a person wrote the line.
pub fn is_of_people(text: &str) -> bool {
    let lower = text.to_ascii_lowercase();
    let has = |text: &str, words: &[&str]| text.split_inclusive(' ').any(|word| words.contains(&word));
    // A program's message begins with a time or a tag, and its hints and translated reasons follow a colon.
    let head = lower.split(": ").next().unwrap_or_default();
    let is_logged =
        head.trim_start_matches('[').split(' ').next().is_some_and(|it| it.starts_with(char::is_numeric) && it.contains([':', '-', '/']));
    let is_other_script = |c: char| c.is_alphabetic() && c >= '\u{370}';
    has(&lower, PERSONAL_WORDS)
        || lower.ends_with('?')
        || PERSONAL_WORDS_ZH.iter().any(|word| lower.contains(word))
        || !is_logged && (has(head, QUESTION_WORDS) || head.contains(is_other_script))
}

/// Words with which people introduce a quoted message.
const INTRODUCING_WORDS: &[&str] = &[
    "say", "said", "error", "get", "got", "give", "answer", "report", "show", "trace", "log", "message", "fail", "with", "is", "see",
    "throw", "return", "print",
];

/// The program message that a person quotes after an introducing word such as "says".
pub fn reported(text: &str) -> Option<&str> {
    let introduced = |before: &str| {
        let before = before.trim_end_matches(|c: char| !c.is_alphanumeric() && c != '=' && c != '>' && c != '.');
        let word = before.rsplit(' ').next().unwrap_or_default().to_ascii_lowercase();
        !word.is_ascii() || INTRODUCING_WORDS.iter().any(|it| word.starts_with(it)) || word.ends_with('.')
    };
    let long = |it: &&str| it.split_whitespace().count() > 2;
    let Some(quote) = quoted(text).filter(long) else {
        // `I get: http-01 self check failed for domain …`
        let (before, quote) = text.split_once(": ")?;
        return Some(quote.trim()).filter(long).filter(|_| is_of_people(before) && introduced(before));
    };
    introduced(text.split_once(quote)?.0).then_some(quote)
}

/// Whether a line may be an informal mention of a state, alone or in a sentence, rather than a table row or a program's message.
pub fn is_talk(text: &str) -> bool {
    let words = count_lower_case_words(text);
    !text.contains(' ') || words > 1 && !text.contains(": ") && !text.contains("  ")
}

/// The quoted text in a line. If there are several quotations, the first that reports a failure.
pub fn quoted(text: &str) -> Option<&str> {
    [('`', '`'), ('“', '”'), ('"', '"'), ('「', '」'), ('\'', '\'')].into_iter().find_map(|(open, close)| {
        let (_, rest) = text.split_once(open)?;
        let whole = rest.rsplit_once(close)?.0.trim();
        let single = text.split([open, close]).skip(1).step_by(2).find(|it| it.split_whitespace().count() > 2 && tells_of_failure(it));
        Some(single.map_or(whole, str::trim)).filter(|it| it.contains(' '))
    })
}

/// Whether a line is a sentence that reports a problem, however vaguely.
pub fn speaks_of_trouble(text: &str) -> bool {
    let sentence = text.split_whitespace().count() > 3 || !text.is_ascii();
    sentence && !text.contains("  ") && phrases_in(text, Strength::Informal).any(|(strength, _)| strength != Strength::Wait)
}

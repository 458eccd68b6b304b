//! Keyword heuristics for failure messages that are not in the catalogue, and for telling people's text from program output.

/// Phrases with which programs report a failure.
const COMPLAINTS: &[&str] = &[
    "failed to ",
    "unable to ",
    "could not ",
    "couldn't ",
    "cannot ",
    "can't ",
    "does not exist",
    "not found",
    "no such ",
    "timed out",
    "timeout",
    "refused",
    "denied",
    "forbidden",
    "invalid ",
    "unknown ",
    "missing ",
    "is not ",
    "not ready",
    "failed",
    "not allowed",
    "unexpected ",
    "unsupported ",
    "exceeded",
    "expired",
    "mismatch",
    "does not support",
    "error response",
    "runtime error",
    "exit status ",
    "corrupt",
    "crashed",
    "terminated",
    "conflict",
    "still updating",
    "likely due to",
];
/// Words that people write, and programs do not.
const PERSONAL_WORDS: &[&str] = &["i ", "my ", "we ", "our ", "i'm ", "anyone ", "hi ", "hello ", "thanks "];
/// Words that programs also write, in the hints after an error.
const QUESTION_WORDS: &[&str] = &["please ", "how ", "why "];
/// The same as `PERSONAL_WORDS`, in Chinese.
const PERSONAL_WORDS_ZH: &[&str] = &["我", "请问", "怎么", "为什么", "求助", "大佬", "吗", "？"];
/// Words with which people report a failure, in addition to `COMPLAINTS`.
const TROUBLE: &[&str] = &[
    "error",
    "fail",
    "crash",
    "stuck",
    "hang",
    "broken",
    "down",
    "doesn't",
    "does not",
    "won't",
    "restart",
    "失败",
    "报错",
    "错误",
    "异常",
    "无法",
    "不能",
    "不通",
    "不了",
    "不可用",
    "起不来",
    "卡",
    "超时",
    "拒绝",
    "故障",
    "重启",
];

/// Phrases with which programs report that they are waiting or retrying.
const WAITS: &[&str] = &["waiting for ", "retrying", "time out"];

/// Whether a message reports a failure, a wait or a retry, regardless of its log level.
pub fn tells_of_failure(message: &str) -> bool {
    let lower = message.to_ascii_lowercase();
    COMPLAINTS.iter().chain(WAITS).any(|it| lower.contains(it))
}

/// Whether a line looks like a program's error: it has a failure phrase, plus quoted names, a colon or `[error]`.
pub fn complains(text: &str) -> bool {
    let lower = text.to_ascii_lowercase();
    let has_error_syntax = lower.contains(": ") || lower.matches(['"', '\'', '`']).count() > 1 || lower.contains("[error]");
    has_error_syntax && !is_of_people(text) && COMPLAINTS.iter().any(|it| lower.contains(it))
}

/// Counts the lower-case words of a line. A sentence has several, a table row hardly any.
fn count_lower_case_words(text: &str) -> usize {
    text.split(' ').filter(|it| it.len() > 1 && it.bytes().all(|byte| byte.is_ascii_lowercase())).count()
}

/// Whether a line is a sentence about a failure, rather than a table row or a setting.
pub fn is_sentence(text: &str) -> bool {
    let lower = text.to_ascii_lowercase();
    let words = count_lower_case_words(text);
    words > 2 && COMPLAINTS.iter().any(|it| lower.contains(it))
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
    let lower = text.to_ascii_lowercase();
    let sentence = text.split_whitespace().count() > 3 || !text.is_ascii();
    sentence && !lower.contains("  ") && COMPLAINTS.iter().chain(TROUBLE).any(|it| lower.contains(it))
}

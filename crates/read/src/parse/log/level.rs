//! Names of log levels.

use crate::parse::record::Level;

/// Length of the longest level name.
const MAX_LEVEL_LEN: usize = 9;

/// Names of each level, in lower case.
const WORDS: &[(&str, Level)] = &[
    ("info", Level::Info),
    ("warn", Level::Warning),
    ("error", Level::Error),
    ("warning", Level::Warning),
    ("debug", Level::Debug),
    ("err", Level::Error),
    ("fatal", Level::Fatal),
    ("notice", Level::Info),
    ("trace", Level::Debug),
    ("critical", Level::Fatal),
    ("inf", Level::Info),
    ("wrn", Level::Warning),
    ("dbg", Level::Debug),
    ("crit", Level::Fatal),
    ("panic", Level::Fatal),
    ("dpanic", Level::Fatal),
    ("emerg", Level::Fatal),
    ("alert", Level::Fatal),
    ("severe", Level::Error),
    ("log", Level::Info),
    ("fine", Level::Debug),
    ("ftl", Level::Fatal),
    // Abbreviations of logrus on a terminal.
    ("erro", Level::Error),
    ("debu", Level::Debug),
    ("fata", Level::Fatal),
];

/// Values of a field such as `error` or `fatal` that are no message.
const NO_ERROR: [&str; 10] = ["", "0", "nil", "<nil>", "null", "none", "None", "undefined", "false", "true"];

/// The level with that name, in any case; `None` if there is none.
pub(crate) fn level_of_word(text: &str) -> Option<Level> {
    if text.is_empty() || text.len() > MAX_LEVEL_LEN {
        return None;
    }
    WORDS.iter().find(|(word, _)| word.eq_ignore_ascii_case(text)).map(|(_, level)| *level)
}

/// The level with that name in capitals: `error` may be any word of a message, `ERROR` hardly ever is.
pub(crate) fn capitals(text: &str) -> Option<Level> {
    text.bytes().all(|byte| byte.is_ascii_uppercase()).then(|| level_of_word(text)).flatten()
}

/// The one-letter level of klog, capnslog and similar loggers.
pub(crate) fn level_of_letter(letter: u8) -> Option<Level> {
    match letter {
        b'I' | b'N' => Some(Level::Info),
        b'W' => Some(Level::Warning),
        b'E' => Some(Level::Error),
        b'F' | b'C' => Some(Level::Fatal),
        b'D' => Some(Level::Debug),
        _ => None,
    }
}

/// The level in a field of JSON or logfmt: a word, a letter, or a number as written by bunyan and pino.
pub(crate) fn level_of_field(value: &str) -> Option<Level> {
    let number = |value: &str| match value.parse::<u32>().ok()? {
        10 | 20 => Some(Level::Debug),
        30 => Some(Level::Info),
        40 => Some(Level::Warning),
        50 => Some(Level::Error),
        60 => Some(Level::Fatal),
        _ => None,
    };
    match value.as_bytes() {
        [one] => level_of_letter(one.to_ascii_uppercase()),
        _ => level_of_word(value).or_else(|| number(value)),
    }
}

/// Whether a line without a log format reports a failure, as runtimes and tools do: `ValueError: …`, `initdb: error: …`.
pub fn reports_failure(text: &str) -> bool {
    let failure = |word: &str| {
        word.ends_with("Error") || word.ends_with("Exception") || ["error", "fatal"].iter().any(|it| word.eq_ignore_ascii_case(it))
    };
    let mut rest = text.trim();
    for _ in 0..2 {
        // How the checks of Linkerd, Istio, Flux and Cilium mark failures.
        if rest.starts_with("[emerg]")
            || rest.starts_with("An error occurred")
            || rest.starts_with(['×', '✗', '✘', '❌']) && rest.contains(' ')
        {
            return true;
        }
        let Some((before, after)) = rest.split_once(':') else { break };
        let mut words = before.split_whitespace().rev();
        // `error: 0`, `error: <nil>` and the field `fatal: false` report no error.
        let nothing = NO_ERROR.contains(&after.trim().trim_end_matches(','));
        if words.next().is_some_and(failure) && words.count() < 3 {
            return !nothing;
        }
        rest = after.trim_start();
    }
    (text.contains("Error") || text.contains("Exception")) && names_exception(text)
}

/// Whether the class of an exception introduces a message, or follows it in parentheses.
fn names_exception(text: &str) -> bool {
    let is_class = |word: &str| {
        let name = word.rsplit([':', '.']).next().unwrap_or_default();
        let stem = name.strip_suffix("Error").or_else(|| name.strip_suffix("Exception")).unwrap_or_default();
        stem.starts_with(|c: char| c.is_ascii_uppercase()) && stem.chars().all(|c| c.is_ascii_alphanumeric())
    };
    let introduces = text.rsplit(" - ").skip(1).filter_map(|part| part.rsplit(' ').next()).any(is_class);
    let follows = text.strip_suffix(')').and_then(|text| text.rsplit_once(" (")).is_some_and(|(_, last)| is_class(last));
    introduces || follows
}

/// The level of a message whose line has the level `outer`. A supervisor relays the fatal errors of its workers as notices.
pub(crate) fn level_of_message(outer: Level, message: &str) -> Level {
    let may_be_error = outer == Level::Unknown || outer == Level::Info && message.contains("atal error:");
    if may_be_error && reports_failure(message) { Level::Error } else { outer }
}

/// The level in brackets, as a word or as a capital letter: `[error]`, `[E]`.
pub(super) fn level_in_brackets(inside: &str) -> Option<Level> {
    match inside.as_bytes() {
        // Other letters number threads or choices just as often.
        [letter @ (b'D' | b'I' | b'W' | b'E' | b'F')] => level_of_letter(*letter),
        _ => level_of_word(inside),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn failures_of_lines_without_a_level() {
        for text in [
            "ModuleNotFoundError: No module named 'flask'",
            "Error: connect ECONNREFUSED 127.0.0.1:5432",
            "initdb: error: directory \"/data\" exists but is not empty",
            "nginx: [emerg] host not found in upstream \"backend\"",
            "Unhandled exception. System.InvalidOperationException: no connection string",
            "java.lang.IllegalStateException: closed",
            "2026-03-04 09:10:00 - Store::BusyException - database is locked:",
            "app.rb:7:in `open': not a database (Store::FormatError)",
        ] {
            assert!(reports_failure(text), "{text}");
        }
        for text in [
            "errors: 3",
            "registered onError - ready",
            "at Object.TypeError (y.js:1:2)",
            "error: <nil>",
            "listening on :8080",
            "handles every kind of possible network error: see the manual",
            "at x (y.js:1:2)",
        ] {
            assert!(!reports_failure(text), "{text}");
        }
    }

    #[test]
    fn levels_by_words_letters_and_numbers() {
        for (text, level) in
            [("warn", Some(Level::Warning)), ("WARNING", Some(Level::Warning)), ("Error", Some(Level::Error)), ("errors", None), ("", None)]
        {
            assert_eq!(level_of_word(text), level, "{text}");
        }
        assert_eq!((capitals("ERROR"), capitals("error"), capitals("Error")), (Some(Level::Error), None, None));
        assert_eq!(
            (level_of_field("50"), level_of_field("W"), level_of_field("200"), level_of_field("info")),
            (Some(Level::Error), Some(Level::Warning), None, Some(Level::Info))
        );
    }
}

//! Names that only suggest a secret, such as `routing_key`, `signature` or `sessionId`. Their values are masked if they look generated.

use crate::hit::{Finds, Secret};
use crate::keys::{ends_with_word, is_harmless_value, is_label, secret_of_key};
use crate::random::{is_mixed_case, is_random};
use crate::words::extent;

/// The most words of prose between a name and its value: "API key provided: …".
const MAX_WORDS_BETWEEN: usize = 2;

/// Finds the generated values that follow such a name, in any syntax. Returns whether the text ends with a name whose value may be on the
/// next line.
pub(super) fn find(text: &str, finds: &mut Finds<'_>) -> bool {
    // The latest words, newest first, each with the text between it and the word after it.
    let mut before = [("", ""); MAX_WORDS_BETWEEN + 1];
    let (mut previous, mut end) = ("", 0);
    while let Some((from, to)) = next_word(text, end) {
        let word = text.get(from..to).unwrap_or_default();
        let gap = text.get(end..from).unwrap_or_default();
        before.rotate_right(1);
        before[0] = (previous, gap);
        (previous, end) = (word, to);
        if is_random(word) && is_labelled(&before, word) {
            end += text.bytes().skip(to).take_while(|it| *it == b'=').count();
            finds.push(from, end, Secret::Token);
        } else if let Some(password_end) = basic_auth(text, before[0], to) {
            finds.push(to + 1, password_end, Secret::Password);
            (previous, end) = ("", password_end);
        }
    }
    let rest = text.get(end..).unwrap_or_default().trim_matches(['"', '\'', ',', ' ']);
    (rest == ":" || rest.is_empty() && previous.starts_with("--")) && is_label(previous)
}

/// The next run of the characters that names and tokens consist of, without the full stop of a sentence.
fn next_word(text: &str, from: usize) -> Option<(usize, usize)> {
    let bytes = text.as_bytes();
    let is_part = |it: &u8| it.is_ascii_alphanumeric() || b"_-+/.%~".contains(it);
    let from = from + bytes.get(from..)?.iter().position(|it| is_part(it) && *it != b'.')?;
    let to = from + bytes.get(from..)?.iter().take_while(|it| is_part(it)).count();
    Some((from, from + text.get(from..to)?.trim_end_matches('.').len()))
}

/// Whether the words before a generated value name it as a secret.
fn is_labelled(before: &[(&str, &str)], value: &str) -> bool {
    let Some(&(name, gap)) = before.first() else { return false };
    let separator = gap.trim_matches(['"', '\'', '\\', ' ', '\t']);
    let flag = name.starts_with("--") && matches!(separator, "" | ",");
    // In `auth:3f2a…` the value is the tag of an image.
    let assigned = matches!(separator, "=" | "=>" | ":") && (gap != ":" || is_mixed_case(value));
    if (flag || assigned) && is_label(name) {
        return true;
    }
    // In prose, a lowercase value is more likely an id or the name of an object.
    if !matches!(separator, "" | ":") || gap.contains("  ") || !is_mixed_case(value) && !name.contains(['-', '_']) {
        return false;
    }
    for (at, (word, gap)) in before.iter().enumerate() {
        if at > 0 && *gap != " " {
            return false;
        }
        if secret_of_key(word).is_some() || is_label(word) {
            return is_mixed_case(value) || gap.contains('"');
        }
        if !word.bytes().all(|it| it.is_ascii_lowercase()) {
            return false;
        }
    }
    false
}

/// Where the password ends in `--basic-auth=user:password`. The user name ends at `user_end`.
fn basic_auth(text: &str, (name, gap): (&str, &str), user_end: usize) -> Option<usize> {
    let rest = text.get(user_end..)?.strip_prefix(':')?;
    let separator = gap.trim_matches(['"', '\'', '\\', ' ']);
    let assigned = separator == "=" || separator == ":" && gap != ":" || separator.is_empty() && name.starts_with("--");
    if !assigned || !ends_with_word(name, "auth") {
        return None;
    }
    let port = rest.bytes().take_while(u8::is_ascii_digit).count();
    let is_port = (1..6).contains(&port) && !rest.get(port..)?.starts_with(|c: char| c.is_ascii_alphabetic());
    if is_port || rest.starts_with(['/', ' ', '"', '\'', '\\']) {
        return None;
    }
    let (from, to) = extent(text, user_end + 1);
    (!is_harmless_value(text.get(from..to)?)).then_some(to)
}

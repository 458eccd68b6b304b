//! Lines that begin with their level: `ERROR message`, `WARNING:root:message`. Also finds the level after a time.

use crate::parse::log::clock::matches_pattern;
use crate::parse::log::level::{capitals, level_in_brackets, level_of_letter, level_of_word};
use crate::parse::log::line::Line;
use crate::parse::log::shapes::{klog, note};
use crate::parse::record::Level;

/// How many words may come between the time and the level: a zone, a thread, a process, a logger.
const MAX_WORDS_BEFORE_LEVEL: usize = 5;
/// Longer text in brackets belongs to the message.
const MAX_GROUP_LEN: usize = 80;

/// Parses a line that begins with its level.
pub(crate) fn read<'a>(text: &'a str, line: &mut Line<'a>) -> bool {
    let letters = text.bytes().take_while(u8::is_ascii_uppercase).count();
    let (first, rest) = text.split_at_checked(letters).unwrap_or_default();
    let Some(level) = capitals(first) else { return ruby(text, line) };
    if !rest.starts_with([' ', ':', '\t', '[', '|', '(', ']']) {
        return false;
    }
    // glog prints this before every line if no output was configured.
    if let Some(line_of_glog) = rest.strip_prefix(": logging before flag.Parse: ") {
        return klog::read(line_of_glog, line);
    }
    // `FATA[0003] …`: logrus on a terminal.
    let rest = rest.strip_prefix('[').and_then(|it| it.split_once(']')).map_or(rest, |(_, message)| message);
    let message = rest.trim_start_matches([' ', ':', '\t', '|', '-']);
    // `ERROR 11-23 20:11:02 [core.py:936] …`: vLLM, older ones without the `[`.
    let dated = Some(message).filter(|it| matches_pattern(it, "99-99 99:99:99 ")).and_then(|it| it.split_once("] "));
    let dated = dated.filter(|(place, _)| place.split(' ').count() == 3);
    note(line, if dated.is_some() { 2 } else { 1 }, level, dated.map_or(message, |(_, message)| message));
    true
}

/// `E, [2026-11-23T20:00:00.1 #1] ERROR -- : message`.
fn ruby<'a>(text: &'a str, line: &mut Line<'a>) -> bool {
    let [first, b',', b' ', b'[', ..] = text.as_bytes() else { return false };
    let (Some(level), Some((_, message))) = (level_of_letter(*first), text.split_once(" -- ")) else { return false };
    note(line, 1, level, message);
    true
}

/// The level in the text after a time, and the message after the level.
pub(crate) fn leading_level(text: &str) -> Option<(Level, &str)> {
    let mut rest = text;
    for at in 0..MAX_WORDS_BEFORE_LEVEL {
        let tab = rest.starts_with('\t');
        rest = rest.trim_start_matches([' ', '\t', '|']);
        rest = rest.strip_prefix("- ").unwrap_or(rest).trim_start();
        // `[main]`, `[  error ]`, `<error>`, `[module:error]`.
        if let Some((group, after)) = group(rest) {
            if let Some(level) = level_in_brackets(group.split_once(':').map_or(group, |(_, level)| level).trim()) {
                return Some((level, message(after)));
            }
            rest = after;
            continue;
        }
        let end = rest.find([' ', '\t', '|']).unwrap_or(rest.len());
        let (first, after) = rest.split_at_checked(end)?;
        // capnslog: `W | etcdserver: …`.
        if let ([one], true) = (first.as_bytes(), after.starts_with(" | ")) {
            return level_of_letter(*one).map(|level| (level, message(after)));
        }
        let bare = first.trim_end_matches([':', ',']);
        // In `error reading the file`, the word belongs to the message. A capital shows that the message begins after it.
        let starts_message = first.ends_with(':') || after.trim_start().starts_with(|it: char| it.is_ascii_uppercase());
        let allows_lower_case = tab && after.starts_with('\t') || at == 0 && starts_message;
        if let Some(level) = capitals(bare).or_else(|| level_of_word(bare).filter(|_| allows_lower_case)) {
            return Some((level, message(after)));
        }
        // Spring writes a process id after the level: `INFO 1 --- [main]`; others write a bracket: `ERROR[main]`.
        if let Some((level, after)) = first.find(['[', '(']).and_then(|at| Some((capitals(first.get(..at)?)?, rest.get(at..)?))) {
            return Some((level, message(after)));
        }
        rest = after;
    }
    None
}

/// The text in brackets at the beginning, and the rest.
fn group(text: &str) -> Option<(&str, &str)> {
    let close = match text.as_bytes().first()? {
        b'[' => ']',
        b'<' => '>',
        b'(' => ')',
        _ => return None,
    };
    let (inside, after) = text.get(1..)?.split_once(close)?;
    (inside.len() <= MAX_GROUP_LEN).then_some((inside, after))
}

fn message(text: &str) -> &str {
    text.trim_start_matches([' ', '\t', '|', '-', ':', ']'])
}

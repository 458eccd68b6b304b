//! Matches a pattern of the catalogue against a text.

use memchr::memmem;
use porthole_base::strings::MASK;

use crate::syntax::{Gap, Pattern};

/// A match of a pattern.
#[derive(Clone, Debug)]
pub(crate) struct Matched {
    pub slots: Vec<(&'static str, String)>,
    /// The byte range of each literal.
    pub literals: Vec<(usize, usize)>,
}

/// A shorter prefix of a literal does not identify a truncated line.
const MIN_CUT_LITERAL: usize = 24;
/// Fewer letters do not identify a word: `connection re`.
const MIN_CUT_WORD: usize = 3;

const QUOTES: [char; 3] = ['"', '\'', '`'];
/// Punctuation that is trimmed from a captured word.
const PUNCTUATION: &[char] = &['"', '\'', '`', ',', ';', '(', ')', '[', ']', '<', '>', '“', '”', '‘', '’', '。', '，'];

impl Pattern {
    /// Matches a text. `lower` is the folded `text`, of the same length. A trailing slot is empty if the text was truncated before it.
    pub(crate) fn read(&self, text: &str, lower: &str) -> Option<Matched> {
        let first = self.literals.first()?;
        if self.alone {
            return is_alone(lower, first).then(|| Matched { slots: Vec::new(), literals: vec![(0, lower.len())] });
        }
        // Most candidates lack a literal, and this finds that out without preparing a search.
        if !self.literals.iter().all(|it| lower.contains(it.as_str())) {
            return None;
        }
        for at in memmem::find_iter(lower.as_bytes(), first) {
            let mut places = vec![(at, at + first.len())];
            if self.match_rest(lower, 1, &mut places) {
                return Some(Matched { slots: self.slots(text, &places)?, literals: places });
            }
        }
        None
    }

    /// The last literal in two parts, if the text ends in the middle of it. `lower` is folded.
    pub(crate) fn completion(&self, lower: &str) -> Option<(&str, &str)> {
        let last = self.literals.last()?;
        (MIN_CUT_LITERAL..last.len()).rev().filter_map(|at| last.split_at_checked(at)).find(|(kept, _)| lower.ends_with(kept))
    }

    /// Like [`Self::completion`], for a last literal of any length, if only the end of its last word is missing.
    pub(super) fn end_of_word(&self, lower: &str) -> Option<(&str, &str)> {
        let (last, before) = self.literals.split_last()?;
        let last_word = last.trim_end().rfind(' ')? + 1;
        let mut cuts = (last_word + MIN_CUT_WORD..last.len()).rev().filter_map(|at| last.split_at_checked(at));
        cuts.find(|(kept, _)| lower.ends_with(kept)).filter(|_| before.iter().all(|literal| lower.contains(literal.as_str())))
    }

    /// Matches the literals from index `next` on, after those already in `places`. Backtracks on failure.
    fn match_rest(&self, lower: &str, next: usize, places: &mut Vec<(usize, usize)>) -> bool {
        let (Some(literal), Some((_, from))) = (self.literals.get(next), places.last().copied()) else { return true };
        let Some(remaining) = lower.get(from..) else { return false };
        for at in memmem::find_iter(remaining.as_bytes(), literal) {
            if let Some(Some(Gap::Word(_))) = self.gaps.get(next) {
                let word = remaining.get(..at).unwrap_or_default();
                if word.contains(char::is_whitespace) {
                    return false;
                }
                // The colon before a port is part of the address.
                let wants_port = matches!(self.gaps.get(next + 1), Some(Some(Gap::Word(_))));
                if word.is_empty() || literal == ":" && !wants_port && remaining.as_bytes().get(at + 1).is_some_and(u8::is_ascii_digit) {
                    continue;
                }
            }
            places.push((from + at, from + at + literal.len()));
            if self.match_rest(lower, next + 1, places) {
                return true;
            }
            places.pop();
        }
        false
    }

    fn slots(&self, text: &str, places: &[(usize, usize)]) -> Option<Vec<(&'static str, String)>> {
        let mut slots = Vec::new();
        for (at, gap) in self.gaps.iter().enumerate() {
            let Some(gap) = gap else { continue };
            let from = at.checked_sub(1).and_then(|before| places.get(before)).map_or(0, |(_, end)| *end);
            let to = places.get(at).map_or(text.len(), |(start, _)| *start);
            let between = text.get(from..to)?;
            let (name, value) = match gap {
                Gap::Any(None) => continue,
                Gap::Any(Some(name)) => {
                    let quoted = text.get(..places.first()?.0)?.matches(QUOTES).count() % 2 == 1;
                    let words = if quoted && places.get(at).is_none() { until_closing_quote(between) } else { between };
                    (name, words.trim().trim_end_matches(['.', ':']))
                }
                Gap::First(name) => (name, word(between.trim_start().split(is_edge).next())),
                Gap::Last(name) => (name, word(between.trim_end().rsplit(is_edge).next())),
                Gap::Word(name) => {
                    let word = match (at, places.get(at)) {
                        (0, _) => between.rsplit(is_edge).next(),
                        (_, None) if between.starts_with(MASK) => Some(MASK),
                        (_, None) => first_word(between.trim_start_matches(PUNCTUATION)),
                        _ => Some(between),
                    };
                    (name, self::word(word))
                }
            };
            if value.is_empty() && !(matches!(gap, Gap::Any(_)) && places.get(at).is_none()) {
                return None;
            }
            slots.push((*name, value.to_owned()));
        }
        Some(slots)
    }

    pub(crate) fn names(&self) -> impl Iterator<Item = &'static str> {
        self.gaps.iter().flatten().filter_map(|gap| match gap {
            Gap::Word(name) | Gap::First(name) | Gap::Last(name) | Gap::Any(Some(name)) => Some(*name),
            Gap::Any(None) => None,
        })
    }
}

/// Whether a text consists of these words, optionally after a timestamp or a colon: `bash: Killed`.
fn is_alone(text: &str, words: &str) -> bool {
    let Some(before) = text.trim_end_matches([':', ' ']).strip_suffix(words).map(str::trim_end) else { return false };
    before.ends_with(':') || before.bytes().all(|byte| !byte.is_ascii_alphabetic() || matches!(byte, b't' | b'z'))
}

/// Whether a character ends a name: whitespace, or Chinese text.
fn is_edge(c: char) -> bool {
    c.is_whitespace() || is_chinese(c)
}

/// A Chinese character or one of its punctuation marks.
pub(crate) fn is_chinese(c: char) -> bool {
    matches!(c, '\u{2e80}'..='\u{9fff}' | '\u{ff00}'..='\u{ffef}')
}

/// The text before the quote that closes the enclosing quotation. Nested quotes come in pairs.
fn until_closing_quote(text: &str) -> &str {
    let closes = |at: usize| text.get(at + 1..).is_none_or(|rest| !rest.starts_with(char::is_alphanumeric));
    let end = text.match_indices(QUOTES).enumerate().find(|(count, (at, _))| count % 2 == 0 && closes(*at));
    end.and_then(|(_, (at, _))| text.get(..at)).unwrap_or(text)
}

/// The text before the first space or punctuation. A path keeps a masked last segment, or it would pass for its directory.
fn first_word(text: &str) -> Option<&str> {
    let word = text.split(|c: char| is_edge(c) || PUNCTUATION.contains(&c)).next()?;
    let ends_in_mask = word.ends_with('/') && text.get(word.len()..)?.starts_with(MASK);
    if ends_in_mask { text.get(..word.len() + MASK.len()) } else { Some(word) }
}

fn is_ipv6_with_port(word: &str) -> bool {
    word.starts_with('[')
        && word.split_once("]:").is_some_and(|(host, port)| host.contains(':') && port.starts_with(|c: char| c.is_ascii_digit()))
}

/// Trims punctuation from a word. A closing bracket stays if the word contains the opening one.
fn word(text: Option<&str>) -> &str {
    let text = text.unwrap_or_default();
    let mut word = text.trim_start_matches(PUNCTUATION);
    // Without its brackets, a mask would pass for a name, and an IPv6 address would run into its port.
    word =
        text.get((text.len() - word.len()).saturating_sub(1)..).filter(|it| it.starts_with(MASK) || is_ipv6_with_port(it)).unwrap_or(word);
    // `error:db.shop`, but not `::1`.
    word = word.strip_prefix(':').filter(|rest| !rest.starts_with(':')).unwrap_or(word);
    while let Some((rest, last)) = word.char_indices().last().and_then(|(at, last)| Some((word.get(..at)?, last))) {
        let opening = match last {
            ']' => '[',
            ')' => '(',
            '>' => '<',
            _ => last,
        };
        let paired = opening != last && rest.contains(opening);
        if paired || !(PUNCTUATION.contains(&last) || matches!(last, '.' | ':')) {
            break;
        }
        word = rest;
    }
    word
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::syntax::folded;

    fn read(pattern: &'static str, text: &str) -> Option<Vec<(&'static str, String)>> {
        Pattern::new(pattern).read(text, &folded(text)).map(|it| it.slots)
    }

    #[test]
    fn slots_capture_the_text_between_literals() {
        /// A pattern, a text, and the expected slots.
        type Case = (&'static str, &'static str, Option<&'static [(&'static str, &'static str)]>);
        let cases: &[Case] = &[
            (
                "Failed to pull image \"{image}\": … not found",
                "Failed to pull image \"nginx:x\": rpc error: not found",
                Some(&[("image", "nginx:x")]),
            ),
            ("failed to pull image \"{image}\": … not found", "Failed to pull image \"nginx:x\": denied", None),
            ("secret \"{secret}\" not found", "it says `secret \"tls\" not found` again", Some(&[("secret", "tls")])),
            ("secret {secret} not found", "secret of the app not found, secret b not found", Some(&[("secret", "b")])),
            ("{host}: no such host", "dial tcp: lookup db.shop: no such host", Some(&[("host", "db.shop")])),
            ("tcp {address}: … refused", "dial tcp 10.0.0.1:80: connect: refused", Some(&[("address", "10.0.0.1:80")])),
            ("lookup {host}", "lookup db.shop, then", Some(&[("host", "db.shop")])),
            ("because {reason...}", "it ended because of a bug.", Some(&[("reason", "of a bug")])),
            ("get {url}: {reason...}", "get https://a/b: no route", Some(&[("url", "https://a/b"), ("reason", "no route")])),
            ("taint {{{taint}}}, that", "had taint {dedicated:}, that", Some(&[("taint", "dedicated")])),
            ("image {image} … denied", "image a/b:1 of the pod was denied", Some(&[("image", "a/b:1")])),
            ("^Killed", "Killed: ", Some(&[])),
            ("^Killed", "2026-11-23T20:11:02.123Z Killed", Some(&[])),
            ("^Killed", "bash: Killed", Some(&[])),
            ("^Killed", "it was killed", None),
            ("^Killed", "Killed 3 jobs", None),
            ("failed … {image} denied", "failed to get a/b:1 denied", Some(&[("image", "a/b:1")])),
            ("{a} and {b}", "x and y", Some(&[("a", "x"), ("b", "y")])),
            ("连接 {host} 被拒绝", "错误：连接 db 被拒绝", Some(&[("host", "db")])),
            ("secret \"{secret}\" not found", "it says: secret `tls` not found", Some(&[("secret", "tls")])),
            ("{host}: no such host", "日志里有:db.shop: no such host", Some(&[("host", "db.shop")])),
            ("lookup {host}", "报错 lookup db.shop，然后退出", Some(&[("host", "db.shop")])),
            ("failed: {reason...}", "it says `failed: no \"a\" here` all day", Some(&[("reason", "no \"a\" here")])),
            ("failed: {reason...}", "it couldn't go on, failed: no way", Some(&[("reason", "no way")])),
            ("get {url}: {reason...}", "get https://a/b: ", Some(&[("url", "https://a/b"), ("reason", "")])),
            ("drops {field}: no", "it drops status.versions[0]: no", Some(&[("field", "status.versions[0]")])),
        ];
        for (pattern, text, slots) in cases {
            let found = read(pattern, text);
            let found = found.as_ref().map(|it| it.iter().map(|(name, value)| (*name, value.as_str())).collect::<Vec<_>>());
            assert_eq!(found.as_deref(), *slots, "{pattern} in {text}");
        }
    }
}

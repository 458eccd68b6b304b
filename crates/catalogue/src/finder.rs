//! Searches a text for every pattern of the catalogue in one pass.

use std::ops::Range;
use std::sync::OnceLock;

use memchr::memmem;

use crate::damage::{completed, with_closing_marks, with_single_spaces};
use crate::entries::{INDEX, entry_at};
use crate::entry::{Entry, Harm};
use crate::level::Level;
use crate::localised::{errors_in, in_english, restore};
use crate::pattern::Matched;
use crate::phase::Phase;
use crate::schema::Tag;
use crate::slot_type::{API_ADDRESS, accepts};
use crate::syntax::{Pattern, folded};
use crate::{Circumstances, KnownSentence, Meaning, PEOPLE};

/// Shorter literals are only separators between slots.
const MIN_LITERAL_LEN: usize = 4;

const MIN_WEIGHT_WITHOUT_REASON: usize = 32;

/// The weight of an entry whose program has to be known.
const KNOWN_PROGRAM_WEIGHT: usize = 1_000;

/// The compiled patterns of the catalogue.
pub(crate) struct Finder {
    /// In the order of the index. Each is compiled when its anchor first occurs in a text.
    patterns: Vec<OnceLock<Box<(&'static Entry, Pattern)>>>,
}

impl Finder {
    pub(super) fn new() -> Self {
        Self { patterns: INDEX.patterns.iter().map(|_| OnceLock::new()).collect() }
    }

    fn pattern(&self, at: usize) -> Option<&(&'static Entry, Pattern)> {
        let (entry, nth) = *INDEX.patterns.get(at)?;
        let entry = entry_at(entry)?;
        let written = entry.says.get(nth)?;
        Some(self.patterns.get(at)?.get_or_init(|| Box::new((entry, Pattern::new(written)))))
    }

    /// The best meaning and the best signal for a text. The heaviest match wins.
    pub(crate) fn find(&self, text: &str, circumstances: Circumstances<'_>) -> KnownSentence {
        self.find_among(text, circumstances, |_| true)
    }

    /// Like [`Self::find`], with only some entries.
    pub(crate) fn find_among(&self, text: &str, circumstances: Circumstances<'_>, is_wanted: fn(&Entry) -> bool) -> KnownSentence {
        let mut known = KnownSentence::default();
        let mut patterns = self.candidates(text, circumstances.level);
        patterns.retain(|(entry, _)| is_wanted(entry));
        if !patterns.iter().any(|(entry, _)| fits(entry, circumstances)) {
            return known;
        }
        let search = Search::new(text, patterns);
        let (mut meaning_weight, mut signal_weight) = (0, 0);
        for (entry, pattern) in &search.patterns {
            let weight = weight_in(entry, pattern, circumstances);
            let improves_meaning = !entry.id.is_empty() && weight > meaning_weight;
            let improves_signal = !entry.signal.is_empty() && weight > signal_weight;
            if (improves_meaning || improves_signal)
                && let Some(found) = search.matches(entry, pattern, circumstances)
                && !found.is_excluded
            {
                if improves_signal {
                    (signal_weight, known.signal) = (weight, entry.signal);
                }
                if improves_meaning {
                    (meaning_weight, known.meaning) = (weight, Some(found.meaning));
                }
            }
        }
        known
    }

    /// Every match of an entry with an id, in the order of the catalogue, and the normalised text that their ranges refer to.
    pub(crate) fn find_all(&self, text: &str, circumstances: Circumstances<'_>) -> (Vec<Match>, String) {
        let Some(search) = self.search(text) else { return Default::default() };
        let with_id = search.patterns.iter().filter(|(entry, _)| !entry.id.is_empty());
        (with_id.filter_map(|(entry, pattern)| search.matches(entry, pattern, circumstances)).collect(), search.text)
    }

    /// The literals of all non-fallback patterns that match a text, for any program, as byte ranges of that text.
    pub(crate) fn fixed_words(&self, text: &str) -> Vec<(&'static Entry, Range<usize>)> {
        let Some(search) = self.search(text) else { return Vec::new() };
        let lower = folded(text);
        let mut found = Vec::new();
        for (entry, pattern) in search.patterns.iter().filter(|(entry, _)| !entry.general) {
            let Some(matched) = pattern.read(&search.text, &search.lower) else { continue };
            found.extend(errors_in(text).into_iter().map(|(place, _)| (*entry, place)));
            for (start, end) in matched.literals {
                // Normalising changes quotation marks and shifts offsets, so the words between the marks are located again.
                let pieces = search.lower.get(start..end).unwrap_or_default().split('"').map(str::trim);
                for piece in pieces.filter(|it| it.len() >= MIN_LITERAL_LEN) {
                    let nearest = lower.match_indices(piece).map(|(at, _)| at).min_by_key(|at| at.abs_diff(start));
                    found.extend(nearest.map(|at| (*entry, at..at + piece.len())));
                }
            }
        }
        found
    }

    /// Prepares a search with the patterns whose anchor occurs in the text; `None` if there are none.
    fn search<'a>(&'a self, text: &'a str) -> Option<Search<'a>> {
        let patterns = self.candidates(text, Level::Unknown);
        (!patterns.is_empty()).then(|| Search::new(text, patterns))
    }

    /// The patterns that can apply at a level and whose anchor occurs in the text.
    fn candidates(&self, text: &str, level: Level) -> Vec<&(&'static Entry, Pattern)> {
        let found = match level {
            Level::Debug => Vec::new(),
            Level::Info => INDEX.anchors_for_info.find_in(text),
            _ => INDEX.anchors.find_in(&with_single_spaces(&in_english(text))),
        };
        found.into_iter().filter_map(|at| self.pattern(at)).collect()
    }
}

/// An entry that a text matches.
#[derive(Clone, Debug)]
pub(crate) struct Match {
    pub meaning: Meaning,
    /// Of several matches, the heaviest is the most specific.
    pub weight: usize,
    /// The byte range of each literal.
    pub literals: Vec<(usize, usize)>,
    /// Whether the text has one of the entry's `unless` words.
    pub is_excluded: bool,
    /// Whether the text ends before the pattern does.
    pub is_cut: bool,
    /// Whether a slot was dropped because its value is an ordinary word.
    pub is_mistyped: bool,
}

/// A normalised text and the patterns that may match it.
struct Search<'a> {
    written: &'a str,
    text: String,
    /// The text, folded.
    lower: String,
    patterns: Vec<&'a (&'static Entry, Pattern)>,
    /// Whether the end of the text was missing, and was taken from a pattern.
    is_cut: bool,
}

impl<'a> Search<'a> {
    fn new(written: &'a str, patterns: Vec<&'a (&'static Entry, Pattern)>) -> Self {
        let mut text = normalise(&in_english(written));
        let completed = completed(&text, &patterns);
        let is_cut = completed.is_some();
        text = completed.unwrap_or(text);
        // A quote that omits the reason usually omits the colon before it too.
        let text = with_quoted_urls(with_closing_marks(text) + ": ");
        Self { written, lower: folded(&text), text, patterns, is_cut }
    }

    fn excludes(&self, entry: &Entry) -> bool {
        entry.not.iter().any(|word| self.lower.contains(&folded(word)))
    }

    fn matches(&self, entry: &'static Entry, pattern: &Pattern, circumstances: Circumstances<'_>) -> Option<Match> {
        if !fits(entry, circumstances) {
            return None;
        }
        let Matched { mut slots, literals } = pattern.read(&self.text, &self.lower)?;
        if self.is_negated(entry, pattern, &literals)
            || Phase::of(&self.lower, circumstances).is_some_and(|phase| !phase.admits(entry))
            || entry.has_tag(Tag::ExactCase) && !entry.says.iter().any(|words| self.text.contains(words))
        {
            return None;
        }
        let mistyped: Vec<_> = slots.extract_if(.., |(name, value)| !accepts(name, value, &self.text)).collect();
        if mistyped.iter().any(|(name, _)| *name == API_ADDRESS || !entry.can_do_without(name)) {
            return None;
        }
        for (_, value) in slots.iter_mut().filter(|(name, value)| value.is_empty() && !entry.can_do_without(name)) {
            // Long patterns are distinctive without the reason that usually follows them.
            if pattern.weight() < MIN_WEIGHT_WITHOUT_REASON {
                return None;
            }
            value.push('…');
        }
        slots.retain(|(_, value)| !value.is_empty());
        for (_, value) in &mut slots {
            restore(value, self.written);
        }
        let weight = weight_in(entry, pattern, circumstances);
        Some(Match {
            meaning: Meaning { entry, slots },
            weight,
            literals,
            is_excluded: self.excludes(entry),
            is_cut: self.is_cut,
            is_mistyped: !mistyped.is_empty(),
        })
    }

    /// Whether the word before a fault denies it: `No migrations are pending`.
    fn is_negated(&self, entry: &Entry, pattern: &Pattern, literals: &[(usize, usize)]) -> bool {
        let before = literals.first().and_then(|(start, _)| self.lower.get(..*start)?.strip_suffix(' '));
        let word = before.and_then(|text| text.rsplit([' ', '"']).next());
        entry.harm != Harm::None && pattern.gaps.first() == Some(&None) && matches!(word, Some("no" | "not" | "never" | "without"))
    }
}

/// Of two entries with the same pattern, the one that names the event's reason is the more specific.
fn weight_in(entry: &Entry, pattern: &Pattern, circumstances: Circumstances<'_>) -> usize {
    weight(entry, pattern) + usize::from(!entry.general && circumstances.reason.is_some_and(|it| entry.reason.contains(&it)))
}

/// An entry that is specific to one program outweighs longer patterns that apply to any program.
fn weight(entry: &Entry, pattern: &Pattern) -> usize {
    match entry {
        Entry { general: true, .. } => 1,
        Entry { known: true, .. } => KNOWN_PROGRAM_WEIGHT,
        _ => pattern.weight(),
    }
}

/// Whether an entry applies to this program, event reason and level.
fn fits(entry: &Entry, circumstances: Circumstances<'_>) -> bool {
    let Circumstances { program, reason, level } = circumstances;
    // k3s and similar distributions log for every component.
    let is_all_in_one = |it: &str| ["k3s", "rke2", "k0s", "kubelite", "microk8s"].iter().any(|name| it.starts_with(name));
    let matches_program = |it: &str| is_all_in_one(it) || it == PEOPLE && !entry.known || entry.by.iter().any(|by| it.starts_with(by));
    level != Level::Debug
        && (level != Level::Info || entry.info)
        && (entry.by.is_empty() || program.map_or(!entry.known, matches_program))
        && (entry.reason.is_empty() || reason.is_none_or(|it| entry.reason.contains(&it)))
}

/// Normalises a message: removes the escaping of logs and JSON, straightens quotes and collapses whitespace.
fn normalise(text: &str) -> String {
    let mut out = String::with_capacity(text.len() + 2);
    let mut chars = text.chars();
    loop {
        // Runs of ordinary characters are copied whole.
        let rest = chars.as_str();
        let is_special = |pair: &[u8]| matches!(pair, [b'\\' | ..b' ' | 0x7f.., _] | [b' ', b' ']);
        let length = rest.as_bytes().windows(2).position(is_special).unwrap_or(rest.len().saturating_sub(1));
        let (run, rest) = rest.split_at_checked(length).unwrap_or(("", rest));
        out.push_str(if out.ends_with(' ') { run.trim_start_matches(' ') } else { run });
        chars = rest.chars();
        let Some(c) = chars.next() else { return out };
        let c = match c {
            '\\' => match chars.clone().next() {
                Some('"' | '\'' | '\\' | '/') => continue,
                Some('n' | 't') => {
                    chars.next();
                    ' '
                }
                _ => c,
            },
            '“' | '”' => '"',
            '‘' | '’' => '\'',
            c if c.is_whitespace() => ' ',
            c => c,
        };
        if c != ' ' || !out.ends_with(' ') {
            out.push(c);
        }
    }
}

/// Quotes the URL in `Get https://a: EOF`. Go does so only since 1.14, and the patterns expect the quotes.
fn with_quoted_urls(mut text: String) -> String {
    let mut from = 0;
    while let Some(at) = text.as_bytes().get(from..).and_then(|rest| memmem::find(rest, b" http")).map(|at| from + at + 1) {
        from = at;
        let is_request =
            ["Get ", "Post ", "Put ", "Patch ", "Delete ", "Head "].iter().any(|verb| text.get(..at).is_some_and(|it| it.ends_with(verb)));
        let end = text.get(at..).and_then(|it| it.find(' ')).map_or(text.len(), |end| at + end);
        if is_request && text.get(..end).is_some_and(|it| it.ends_with(':')) {
            text.insert(end - 1, '"');
            text.insert(at, '"');
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::{normalise, with_quoted_urls};

    #[test]
    fn addresses_of_requests_are_quoted() {
        for (text, words) in [
            ("Get https://10.0.0.1:443/api: EOF", r#"Get "https://10.0.0.1:443/api": EOF"#),
            (r#"Get "https://a": EOF"#, r#"Get "https://a": EOF"#),
            ("see http://a: it is down", "see http://a: it is down"),
            ("Post http://", "Post http://"),
        ] {
            assert_eq!(with_quoted_urls(text.to_owned()), words, "{text}");
        }
    }

    #[test]
    fn escaping_is_removed() {
        for (text, words) in [
            (r#"err="secret \"a\" not found""#, r#"err="secret "a" not found""#),
            ("secret “a”  not\n\tfound", r#"secret "a" not found"#),
            (r#"\\\"a\\\""#, r#""a""#),
            (r"C:\Users", r"C:\Users"),
        ] {
            assert_eq!(normalise(text), words, "{text}");
        }
    }
}

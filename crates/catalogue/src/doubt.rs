//! Whether a short pattern has matched by chance. Only its own clause is judged, so no wrapper or carrier changes the result.

use crate::entries::INDEX;
use crate::finder::Match;
use crate::schema::Role;
use crate::syntax::{MAX_SHORT_WEIGHT, stem};

/// The rare words that an entry does not know must outnumber those that it knows by this many.
const MIN_FOREIGN_WORDS: usize = 3;
const SEPARATORS: [&str; 13] = [": ", ". ", "; ", "=\"", " - ", " = ", "[", "]", "{", "}", "(", ")", "|"];

/// `text` is the normalised message.
pub(super) fn is_doubtful(found: &Match, text: &str) -> bool {
    let entry = found.meaning.entry;
    let Some(((start, _), (_, end))) = found.literals.first().zip(found.literals.last()) else { return false };
    let is_short = found.weight <= MAX_SHORT_WEIGHT && matches!(entry.role(), Role::Cause | Role::State);
    if entry.general || !is_short && !found.is_mistyped {
        return false;
    }
    let before = SEPARATORS.iter().fold(text.get(..*start).unwrap_or_default(), |rest, mark| rest.rsplit(mark).next().unwrap_or(rest));
    let after = SEPARATORS.iter().fold(text.get(*end..).unwrap_or_default(), |rest, mark| rest.split(mark).next().unwrap_or(rest));
    // A pattern can end its own clause, and a mistyped slot is before its words.
    let after = if found.is_mistyped || text.get(..*end).is_some_and(|matched| matched.ends_with([']', ')'])) { "" } else { after };
    let is_value = |word: &str| found.meaning.slots.iter().any(|(_, value)| value.contains(word));
    let words = before.split(' ').chain(after.split(' ')).map(|word| word.trim_matches(['.', ',', '!', '_']));
    let stems: Vec<String> = words.filter(|word| !is_value(word)).filter_map(stem).collect();
    let has = |list: &str, word: &str| list.split(' ').any(|listed| listed == word);
    let (known, foreign): (Vec<_>, Vec<_>) =
        stems.iter().filter(|word| !has(INDEX.common_words, word)).partition(|word| has(entry.vocabulary(), word));
    if found.is_mistyped {
        return !foreign.is_empty() && foreign.len() == stems.len();
    }
    // Two plain words in the middle of a sentence need less against them.
    let is_pair = plain_words(found, text) == 2
        && after.split(' ').any(|word| stem(word.trim_matches(['.', '_'])).is_some_and(|word| foreign.contains(&&word)));
    foreign.len() >= known.len() + if is_pair { 1 } else { MIN_FOREIGN_WORDS }
}

/// Whether the matched words are too ordinary to identify a product.
pub(super) fn is_ordinary(found: &Match, text: &str) -> bool {
    found.weight <= MAX_SHORT_WEIGHT && !found.meaning.entry.general && plain_words(found, text) == 2
}

/// The number of words of a match; 0 if it has a slot, a code or punctuation.
fn plain_words(found: &Match, text: &str) -> usize {
    let ([(start, end)], []) = (found.literals.as_slice(), found.meaning.slots.as_slice()) else { return 0 };
    let words = text.get(*start..*end).unwrap_or_default().split(' ');
    if words.clone().all(|word| word.bytes().skip(1).all(|byte| byte.is_ascii_lowercase())) { words.count() } else { 0 }
}

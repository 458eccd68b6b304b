//! Case-insensitive search for many words at once, skipping up to three bytes per step (Wu and Manber, 1994).
//!
//! Not `aho-corasick`, whose automaton is built at run time: these tables are constants.

/// Number of byte pairs, using the low five bits of each byte, which do not depend on case.
const PAIRS: usize = 1024;
/// Length of the prefix of each word that is indexed.
const WINDOW: usize = 4;
/// Maximum number of words.
const MAX_WORDS: usize = 200;

/// A set of words to search for. Each must have at least four bytes.
#[derive(Debug)]
pub struct Needles {
    words: &'static [&'static str],
    /// How far the window can advance, by its last pair of bytes; 0 if a word may match.
    shift: [u8; PAIRS],
    /// For each pair, the 1-based index of the first word whose window ends with it; 0 for none.
    first: [u8; PAIRS],
    /// For each word, the next word with the same pair.
    next: [u8; MAX_WORDS + 1],
}

impl Needles {
    /// Builds the tables. Intended for `const` contexts.
    #[expect(clippy::indexing_slicing, clippy::cast_possible_truncation, reason = "computed by the compiler, which refuses a wrong list")]
    pub const fn new(words: &'static [&'static str]) -> Self {
        let mut it = Self { words, shift: [WINDOW as u8 - 1; PAIRS], first: [0; PAIRS], next: [0; MAX_WORDS + 1] };
        let mut word = 0;
        while word < words.len() {
            let bytes = words[word].as_bytes();
            let mut at = 1;
            while at < WINDOW {
                let pair = pair(bytes[at - 1], bytes[at]);
                let left = (WINDOW - 1 - at) as u8;
                if left < it.shift[pair] {
                    it.shift[pair] = left;
                }
                if left == 0 {
                    it.next[word + 1] = it.first[pair];
                    it.first[pair] = word as u8 + 1;
                }
                at += 1;
            }
            word += 1;
        }
        it
    }

    /// The start of the first match at or after `from`.
    pub fn find(&self, text: &[u8], from: usize) -> Option<usize> {
        let mut end = from + WINDOW - 1;
        while let (Some(a), Some(b)) = (text.get(end - 1), text.get(end)) {
            let pair = pair(*a, *b);
            let shift = self.shift.get(pair).copied().unwrap_or(1);
            if shift > 0 {
                end += usize::from(shift);
                continue;
            }
            let begin = end + 1 - WINDOW;
            if self.any_at(text.get(begin..).unwrap_or_default(), pair) {
                return Some(begin);
            }
            end += 1;
        }
        None
    }

    fn any_at(&self, text: &[u8], pair: usize) -> bool {
        let mut at = self.first.get(pair).copied().map_or(0, usize::from);
        while let Some(word) = at.checked_sub(1).and_then(|at| self.words.get(at)) {
            if text.get(..word.len()).is_some_and(|have| have.eq_ignore_ascii_case(word.as_bytes())) {
                return true;
            }
            at = self.next.get(at).copied().map_or(0, usize::from);
        }
        false
    }
}

const fn pair(a: u8, b: u8) -> usize {
    ((a & 31) as usize) << 5 | (b & 31) as usize
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    const WORDS: &[&str] = &["token", "data:", "\ndata", "tata", "aaaa", "--BEGIN"];
    const NEEDLES: Needles = Needles::new(WORDS);

    proptest! {
        #[test]
        fn finds_what_a_plain_search_finds(text in "[atokend:\nTA-BEGIN ]{0,60}", from in 0usize..8) {
            let lower = text.to_ascii_lowercase();
            let plain = WORDS.iter().filter_map(|word| {
                let rest = lower.get(from..)?;
                rest.find(&word.to_ascii_lowercase()).map(|at| at + from)
            });
            prop_assert_eq!(NEEDLES.find(text.as_bytes(), from), plain.min());
        }
    }
}

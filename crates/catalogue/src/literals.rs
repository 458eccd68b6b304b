//! Finds which of thousands of literals occur in a text, ignoring ASCII case.
//!
//! Each literal is indexed by its rarest few bytes, and the text is hashed every few bytes. Unlike an Aho-Corasick automaton for the
//! catalogue, this index is small enough to embed, and to stay in the processor's cache. `build.rs` shares this file.

use serde::{Deserialize, Serialize};

/// The number of bytes by which a literal is indexed, unless one of them is shorter.
const MAX_KEY_LEN: usize = 6;
const HASH_BITS: u32 = 18;
const FILTER_WORDS: usize = (1 << HASH_BITS) / 64;

/// A set of literals. An empty one never matches.
#[derive(Default, Deserialize, Serialize)]
pub struct Literals<'a> {
    #[serde(borrow)]
    texts: Vec<&'a str>,
    key_len: usize,
    /// The distance between the hashed positions of a text. A literal has this many keys, so one of them falls on such a position.
    stride: usize,
    /// One bit for each hash. It rules out nearly every position of a text.
    filter: Vec<u64>,
    /// Sorted.
    keys: Vec<Key>,
    /// The position of the first key for each word of the filter.
    first_keys: Vec<usize>,
}

#[derive(PartialEq, Eq, PartialOrd, Ord, Deserialize, Serialize)]
struct Key {
    hash: usize,
    literal: usize,
    /// The position of the key's first byte in the literal.
    offset: usize,
}

impl<'a> Literals<'a> {
    pub fn new(literals: impl IntoIterator<Item = &'a str>) -> Self {
        Self::rare_in(literals, "")
    }

    /// Also avoids the keys that are common in a sample of the texts that will be searched.
    pub(crate) fn rare_in(literals: impl IntoIterator<Item = &'a str>, sample: &str) -> Self {
        let literals: Vec<&str> = literals.into_iter().collect();
        let shortest = literals.iter().map(|it| it.len()).filter(|it| *it > 0).min().unwrap_or(MAX_KEY_LEN);
        let key_len = shortest.min(MAX_KEY_LEN);
        let stride = shortest - key_len + 1;
        let possible_keys = |literal| hashes(literal, key_len, 1);
        let mut counts = vec![0_u8; 1 << HASH_BITS];
        for (_, hash) in literals.iter().copied().chain([sample]).flat_map(possible_keys) {
            counts.get_mut(hash).into_iter().for_each(|it| *it = it.saturating_add(1));
        }
        let (mut filter, mut keys) = (vec![0; FILTER_WORDS], Vec::with_capacity(literals.len()));
        for (literal, text) in literals.iter().enumerate() {
            for first in 0..stride {
                let Some((offset, hash)) = possible_keys(text).skip(first).step_by(stride).min_by_key(|(_, hash)| counts.get(*hash)) else {
                    continue;
                };
                filter.get_mut(hash / 64).into_iter().for_each(|it| *it |= 1 << (hash % 64));
                keys.push(Key { hash, literal, offset });
            }
        }
        keys.sort_unstable();
        let first_keys = (0..filter.len()).map(|word| keys.partition_point(|it| it.hash / 64 < word)).collect();
        Self { texts: literals, key_len, stride, filter, keys, first_keys }
    }

    /// The indices of the literals that occur in a text, ascending.
    pub fn find_in(&self, text: &str) -> Vec<usize> {
        let mut found = Vec::new();
        let Some(filter) = self.filter.first_chunk::<FILTER_WORDS>() else { return found };
        for (at, hash) in hashes(text, self.key_len, self.stride) {
            if filter.get(hash / 64).is_some_and(|bits| bits & (1 << (hash % 64)) != 0) {
                self.compare(text.as_bytes(), at, hash, &mut found);
            }
        }
        found
    }

    /// Adds the literals whose key has this hash and begins at this position.
    #[cold]
    fn compare(&self, text: &[u8], at: usize, hash: usize, found: &mut Vec<usize>) {
        let first = self.first_keys.get(hash / 64).copied().unwrap_or_default();
        for key in self.keys.iter().skip(first).take_while(|it| it.hash <= hash).filter(|it| it.hash == hash) {
            if let Some((literal, start)) = self.texts.get(key.literal).zip(at.checked_sub(key.offset))
                && text.get(start..start + literal.len()).is_some_and(|it| it.eq_ignore_ascii_case(literal.as_bytes()))
                && let Err(place) = found.binary_search(&key.literal)
            {
                found.insert(place, key.literal);
            }
        }
    }
}

/// Every `stride`th position of a text, with the hash of the `len` bytes that begin there.
fn hashes(text: &str, len: usize, stride: usize) -> impl Iterator<Item = (usize, usize)> {
    /// This bit is the only difference between upper and lower case.
    const CASE: u64 = u64::from_le_bytes([0x20; 8]);
    // The zeros at the end of the factor shift the later bytes out of the product.
    let factor = 0x9e37_79b9_7f4a_7c15_u64 << (64 - 8 * len);
    (0..(text.len() + 1).saturating_sub(len)).step_by(stride).map(move |at| {
        let word = match text.as_bytes().get(at..at + 8).and_then(<[u8]>::first_chunk) {
            Some(bytes) => u64::from_le_bytes(*bytes),
            None => last_word(text, at),
        };
        (at, usize::try_from((word | CASE).wrapping_mul(factor) >> (64 - HASH_BITS)).unwrap_or_default())
    })
}

/// The bytes from a position on, where fewer than eight are left.
#[cold]
fn last_word(text: &str, at: usize) -> u64 {
    text.as_bytes().get(at..).unwrap_or_default().iter().rfold(0, |word, byte| word << 8 | u64::from(*byte))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::Literals;

    proptest! {
        #[test]
        fn finds_what_a_plain_search_finds(text in "[abAB@`界]{0,60}", min_len in 0..10_usize, cuts in prop::collection::vec((0..40_usize, 0..12_usize, "[ab]?"), 0..8)) {
            let piece = |(from, len, more): &(usize, usize, String)| text.chars().skip(*from).take(min_len + len).collect::<String>().to_lowercase() + more;
            let literals: Vec<String> = cuts.iter().map(piece).collect();
            let occurs = |at: &usize| !literals[*at].is_empty() && text.to_lowercase().contains(&literals[*at]);
            let expected: Vec<usize> = (0..literals.len()).filter(occurs).collect();
            prop_assert_eq!(Literals::new(literals.iter().map(String::as_str)).find_in(&text), expected);
        }
    }
}

//! Replaces known values wherever they appear as whole words. The time for a line does not grow with the number of values.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::OnceLock;

use aho_corasick::{AhoCorasick, AhoCorasickKind};

use crate::{MASK, replace_ranges};

/// Shorter values appear by chance.
const MIN_LEN: usize = 4;

#[derive(Clone, Debug, Default)]
pub struct Literals {
    replacements: BTreeMap<String, String>,
    /// Built at the first use. It fails only for values of several gigabytes.
    searcher: OnceLock<Option<AhoCorasick>>,
}

impl Literals {
    /// A value keeps its first replacement.
    pub fn insert(&mut self, value: &str, replacement: &str) {
        if value.len() >= MIN_LEN {
            self.replacements.entry(value.to_owned()).or_insert_with(|| replacement.to_owned());
            self.searcher.take();
        }
    }

    pub fn is_empty(&self) -> bool {
        self.replacements.is_empty()
    }

    pub fn apply<'a>(&self, text: Cow<'a, str>) -> Cow<'a, str> {
        if self.is_empty() {
            return text;
        }
        // The default for a few values is a DFA, which is slow to build for long tokens.
        let build = || AhoCorasick::builder().kind(Some(AhoCorasickKind::ContiguousNFA)).build(self.replacements.keys()).ok();
        let Some(searcher) = self.searcher.get_or_init(build) else { return MASK.into() };
        // Matches come in the order of their ends, so the longest value at each offset remains.
        let mut edits = BTreeMap::new();
        for found in searcher.find_overlapping_iter(text.as_bytes()) {
            if let (Some(before), Some(value), Some(after)) = (text.get(..found.start()), text.get(found.range()), text.get(found.end()..))
                && stands_alone(before, value, after)
                && let Some(replacement) = self.replacements.get(value)
            {
                edits.insert(found.start(), (found.range(), replacement.into()));
            }
        }
        if edits.is_empty() { text } else { Cow::Owned(replace_ranges(&text, edits.into_values().collect()).into_owned()) }
    }
}

/// An ordinary word does not count as a key, or inside a name or a path.
fn stands_alone(before: &str, value: &str, after: &str) -> bool {
    if before.ends_with(|c: char| c.is_ascii_alphanumeric()) && !before.ends_with("\\n") {
        return false;
    }
    let begins_word = |text: &str| text.starts_with(|c: char| c.is_ascii_alphanumeric());
    if !value.bytes().all(|byte| byte.is_ascii_lowercase()) {
        return !begins_word(after);
    }
    let joints = ['-', '_', '.', '/'];
    let is_key = after.starts_with("\":")
        || after.starts_with(':') && before.trim_end_matches([' ', '-']).chars().next_back().is_none_or(|last| last == '\n');
    !is_key && !before.ends_with(joints) && !begins_word(after.trim_start_matches(joints))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_whole_values_are_replaced() {
        let mut literals = Literals::default();
        for value in ["Fig7Lamp", "Fig7Lamp!x", "example", "abc"] {
            literals.insert(value, "#");
        }
        for (text, expected) in [
            ("sh: Fig7Lamp: not found, Fig7Lamp!x", "sh: #: not found, #"),
            ("Fig7Lamps aFig7Lamp abc", "Fig7Lamps aFig7Lamp abc"),
            ("  example: db.example.com refused 'example'", "  example: db.example.com refused '#'"),
        ] {
            assert_eq!(literals.apply(text.into()), expected);
        }
    }
}

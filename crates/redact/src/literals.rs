//! Replaces known values wherever they appear as whole words. The time for a line does not grow with the number of values.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use crate::replace_ranges;

/// Shorter values appear by chance.
const MIN_LEN: usize = 4;

#[derive(Clone, Debug, Default)]
pub struct Literals {
    replacements: BTreeMap<String, String>,
    /// The lengths of the values, by their first bytes.
    lengths: BTreeMap<[u8; MIN_LEN], BTreeSet<usize>>,
}

impl Literals {
    /// A value keeps its first replacement.
    pub fn insert(&mut self, value: &str, replacement: &str) {
        if let Some(start) = value.as_bytes().first_chunk() {
            self.lengths.entry(*start).or_default().insert(value.len());
            self.replacements.entry(value.to_owned()).or_insert_with(|| replacement.to_owned());
        }
    }

    pub fn is_empty(&self) -> bool {
        self.replacements.is_empty()
    }

    pub fn apply<'a>(&self, text: Cow<'a, str>) -> Cow<'a, str> {
        if self.is_empty() {
            return text;
        }
        let edits: Vec<_> = (0..text.len()).filter_map(|at| self.found_at(&text, at).map(|(end, new)| (at..end, new.into()))).collect();
        if edits.is_empty() { text } else { Cow::Owned(replace_ranges(&text, edits).into_owned()) }
    }

    /// The end and the replacement of the longest value that begins at an offset.
    fn found_at(&self, text: &str, at: usize) -> Option<(usize, &str)> {
        let (before, rest) = text.split_at_checked(at)?;
        if before.as_bytes().last().is_some_and(u8::is_ascii_alphanumeric) && !before.ends_with("\\n") {
            return None;
        }
        self.lengths.get(rest.as_bytes().first_chunk::<MIN_LEN>()?)?.iter().rev().find_map(|length| {
            let (value, after) = rest.split_at_checked(*length)?;
            let replacement = self.replacements.get(value)?;
            stands_alone(before, value, after).then_some((at + length, replacement.as_str()))
        })
    }
}

/// An ordinary word does not count as a key, or inside a name or a path.
fn stands_alone(before: &str, value: &str, after: &str) -> bool {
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

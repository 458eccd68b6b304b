//! Text that the user has chosen to mask, beyond the secrets that are recognised.

use std::borrow::Cow;

use porthole_base::order::SharedSort;

use crate::replace_ranges;

/// Strings to mask. Each is replaced by a word that is also valid as a name (`masked1`, `masked2`, …), so that the text stays readable for
/// the parser and different objects keep different names.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Masks {
    texts: Vec<String>,
}

impl Masks {
    /// Adds a string, without the spaces around it. Text with several lines adds one string per line; duplicates are ignored.
    pub fn add(&mut self, text: &str) {
        for line in text.lines().map(str::trim).filter(|it| !it.is_empty()) {
            if !self.texts.iter().any(|it| it == line) {
                self.texts.push(line.to_owned());
            }
        }
    }

    /// Removes a string.
    pub fn remove(&mut self, text: &str) {
        self.texts.retain(|it| it != text);
    }

    /// The strings, in the order in which they were added.
    pub fn texts(&self) -> &[String] {
        &self.texts
    }

    /// Whether there is nothing to mask.
    pub fn is_empty(&self) -> bool {
        self.texts.is_empty()
    }

    /// The word that replaces the string at an index.
    pub fn replacement(index: usize) -> String {
        format!("masked{}", index + 1)
    }

    /// Replaces every occurrence. Matching is case-sensitive; occurrences that overlap are replaced together.
    pub fn apply<'a>(&self, text: &'a str) -> Cow<'a, str> {
        let mut matches: Vec<(usize, usize, usize)> = Vec::new();
        for (index, mask) in self.texts.iter().enumerate() {
            matches.extend(text.match_indices(mask.as_str()).map(|(at, _)| (at, at + mask.len(), index)));
        }
        matches.order_by(|a, b| b.1.cmp(&a.1));
        replace_ranges(text, matches.into_iter().map(|(from, to, index)| (from..to, Self::replacement(index).into())).collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn masks(lines: &str) -> Masks {
        let mut masks = Masks::default();
        masks.add(lines);
        masks
    }

    #[test]
    fn overlapping_strings_leave_no_rest() {
        assert_eq!(masks("abc\nbcde\nab").apply("abcde ab 甲abcabc"), "masked1 masked3 甲masked1masked1");
    }

    #[test]
    fn replacements_are_not_masked_again() {
        assert_eq!(masks("acme\nmask\n1").apply("acme"), "masked1");
    }

    #[test]
    fn blank_and_repeated_strings_are_ignored() {
        assert_eq!(masks(" a \n\n  \na").texts(), ["a"]);
    }
}

//! What a kind of question finds in a cluster: the values for its texts, the wrong answers, and the lines.

use crate::base::i18n::Phrase;
use crate::base::span::{Seen, Span};
use crate::diagnose::finding::Evidence;
use crate::model::cluster::Cluster;
use crate::report::Report;

/// Values by the names that the texts have for them.
pub type Values = Vec<(&'static str, Phrase)>;

/// What a question is made from.
#[derive(Clone, Copy)]
pub struct Look<'a> {
    /// The whole report.
    pub report: &'a Report,
    /// Its cluster.
    pub cluster: &'a Cluster,
    /// Which set is wanted.
    pub seed: u32,
}

impl Look<'_> {
    /// One of several objects to ask about; the first in the set 0.
    pub fn pick<T>(&self, mut items: Vec<T>) -> Option<T> {
        let at = usize::try_from(mixed(self.seed, "")).unwrap_or_default().checked_rem(items.len())?;
        Some(items.swap_remove(at))
    }
}

/// A number that a seed and a word always give, far from that of the next seed; 0 for the seed 0.
pub fn mixed(seed: u32, word: &str) -> u32 {
    let mut it = seed;
    for byte in word.bytes().chain([1, 2, 3]) {
        it = (it ^ (it >> 15)).wrapping_mul(0x2c1b_3c6d).wrapping_add(u32::from(byte).wrapping_mul(seed));
    }
    it ^ (it >> 16)
}

/// The case at hand.
#[derive(Default)]
pub struct Case {
    /// Which object, where the kind could ask about several.
    pub of: String,
    /// For all of its texts.
    pub values: Values,
    /// For each wrong answer that the cluster supplies.
    pub others: Vec<Values>,
    /// The lines that decide it.
    pub evidence: Vec<Evidence>,
}

impl Case {
    /// A case without anything.
    pub fn new() -> Self {
        Self::default()
    }

    /// Says which object it is about.
    pub fn of(mut self, name: &str) -> Self {
        name.clone_into(&mut self.of);
        self
    }

    /// Adds a value that reads the same in both languages.
    pub fn with(self, name: &'static str, value: impl ToString) -> Self {
        self.say(name, Phrase::untranslated(value.to_string()))
    }

    /// Adds a value.
    pub fn say(mut self, name: &'static str, value: Phrase) -> Self {
        self.values.push((name, value));
        self
    }

    /// Adds a wrong answer.
    pub fn or(mut self, values: Values) -> Self {
        self.others.push(values);
        self
    }

    /// Adds a line, once.
    pub fn show(mut self, span: Span, note: Phrase) -> Self {
        if self.evidence.iter().all(|it| (it.span.source, it.span.line) != (span.source, span.line)) {
            self.evidence.push(Evidence { span, note });
        }
        self
    }

    /// Adds the line of a cell, with its column or key: `STATUS NotReady`.
    pub fn cell(self, column: &str, cell: &Seen<String>) -> Self {
        self.show(cell.span, Phrase::untranslated(format!("{column} {}", cell.value)))
    }
}

/// One value that reads the same in both languages.
pub fn plain(name: &'static str, value: impl ToString) -> (&'static str, Phrase) {
    (name, Phrase::untranslated(value.to_string()))
}

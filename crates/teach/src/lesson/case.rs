//! The cluster-specific data for a question or step: placeholder values, wrong answers and evidence.

use porthole_base::i18n::Phrase;
use porthole_base::span::{Seen, Span};
use porthole_diagnose::result::finding::Evidence;
use porthole_model::cluster::Cluster;
use porthole_session::report::Report;

/// Placeholder names with their values.
pub(crate) type Values = Vec<(&'static str, Phrase)>;

/// The input for generating a question.
#[derive(Clone, Copy)]
pub(crate) struct Input<'a> {
    pub report: &'a Report,
    pub cluster: &'a Cluster,
    /// Selects the question set.
    pub seed: u32,
}

impl Input<'_> {
    /// Picks one item by the seed. Seed 0 picks the first.
    pub(crate) fn pick<T>(&self, mut items: Vec<T>) -> Option<T> {
        let at = usize::try_from(seeded_hash(self.seed, "")).unwrap_or_default().checked_rem(items.len())?;
        Some(items.swap_remove(at))
    }
}

/// Hashes a seed and a word, so that consecutive seeds give unrelated results. Seed 0 always gives 0.
pub(crate) fn seeded_hash(seed: u32, word: &str) -> u32 {
    let mut it = seed;
    for byte in word.bytes().chain([1, 2, 3]) {
        it = (it ^ (it >> 15)).wrapping_mul(0x2c1b_3c6d).wrapping_add(u32::from(byte).wrapping_mul(seed));
    }
    it ^ (it >> 16)
}

/// The data that fills in one template.
#[derive(Default)]
pub(crate) struct Case {
    /// The name of the object, if the kind of question can apply to several.
    pub of: String,
    /// Values available to all lines of the template.
    pub values: Values,
    /// The values for each wrong answer that comes from the cluster.
    pub others: Vec<Values>,
    /// The lines that decide it.
    pub evidence: Vec<Evidence>,
}

impl Case {
    pub(crate) fn new() -> Self {
        Self::default()
    }

    /// Sets the name of the object.
    pub(crate) fn of(mut self, name: &str) -> Self {
        name.clone_into(&mut self.of);
        self
    }

    /// Adds a value that reads the same in both languages.
    pub(crate) fn with(self, name: &'static str, value: impl ToString) -> Self {
        self.say(name, Phrase::untranslated(value.to_string()))
    }

    /// Adds a translated value.
    pub(crate) fn say(mut self, name: &'static str, value: Phrase) -> Self {
        self.values.push((name, value));
        self
    }

    /// Adds a wrong answer.
    pub(crate) fn or(mut self, values: Values) -> Self {
        self.others.push(values);
        self
    }

    /// Adds a line of evidence, unless it is already present.
    pub(crate) fn show(mut self, span: Span, note: Phrase) -> Self {
        if self.evidence.iter().all(|it| (it.span.source, it.span.line) != (span.source, span.line)) {
            self.evidence.push(Evidence { span, note });
        }
        self
    }

    /// Adds a cell as evidence, labelled with its column or key: `STATUS NotReady`.
    pub(crate) fn cell(self, column: &str, cell: &Seen<String>) -> Self {
        self.show(cell.span, Phrase::untranslated(format!("{column} {}", cell.value)))
    }
}

/// One value that reads the same in both languages.
pub(crate) fn plain(name: &'static str, value: impl ToString) -> (&'static str, Phrase) {
    (name, Phrase::untranslated(value.to_string()))
}

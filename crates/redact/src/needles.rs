//! Searches for many words at once, in any case.

use std::sync::OnceLock;

use aho_corasick::{AhoCorasick, AhoCorasickKind, Input, MatchKind};

pub(crate) struct Needles {
    words: &'static [&'static str],
    automaton: OnceLock<AhoCorasick>,
}

impl Needles {
    pub(crate) const fn new(words: &'static [&'static str]) -> Self {
        Self { words, automaton: OnceLock::new() }
    }

    /// The start of the first match at or after `from`.
    pub(crate) fn find(&self, text: &[u8], from: usize) -> Option<usize> {
        let automaton = self.automaton.get_or_init(|| build(self.words));
        Some(from + automaton.find(Input::new(text.get(from..)?))?.start())
    }
}

#[expect(clippy::expect_used, reason = "only billions of words fail, and masking must not go on without them")]
fn build(words: &[&str]) -> AhoCorasick {
    // Above 100 words, the default is a smaller automaton with half the speed.
    let mut builder = AhoCorasick::builder();
    builder.ascii_case_insensitive(true).match_kind(MatchKind::LeftmostFirst).kind(Some(AhoCorasickKind::DFA));
    builder.build(words).expect("a short list of words")
}

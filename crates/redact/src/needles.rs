//! Searches for many words at once, in any case.

use std::sync::OnceLock;
use std::sync::atomic::{AtomicUsize, Ordering};

use aho_corasick::{AhoCorasick, AhoCorasickKind, MatchKind};

/// The fast automaton takes 2 ms to build, which only a text of about this size wins back.
const BYTES_WORTH_BUILDING: usize = 64 * 1024;

pub(crate) struct Needles {
    words: &'static [&'static str],
    small: OnceLock<AhoCorasick>,
    fast: OnceLock<AhoCorasick>,
    /// The bytes that the small automaton was given.
    searched: AtomicUsize,
}

impl Needles {
    pub(crate) const fn new(words: &'static [&'static str]) -> Self {
        Self { words, small: OnceLock::new(), fast: OnceLock::new(), searched: AtomicUsize::new(0) }
    }

    /// The start of the first match at or after `from`.
    pub(crate) fn find(&self, text: &[u8], from: usize) -> Option<usize> {
        let rest = text.get(from..)?;
        let is_short =
            self.fast.get().is_none() && self.searched.fetch_add(rest.len(), Ordering::Relaxed) + rest.len() < BYTES_WORTH_BUILDING;
        let (automaton, kind) =
            if is_short { (&self.small, AhoCorasickKind::NoncontiguousNFA) } else { (&self.fast, AhoCorasickKind::DFA) };
        Some(from + automaton.get_or_init(|| build(self.words, kind)).find(rest)?.start())
    }
}

#[expect(clippy::expect_used, reason = "only billions of words fail, and masking must not go on without them")]
fn build(words: &[&str], kind: AhoCorasickKind) -> AhoCorasick {
    let mut builder = AhoCorasick::builder();
    builder.ascii_case_insensitive(true).match_kind(MatchKind::LeftmostFirst).kind(Some(kind));
    builder.build(words).expect("a short list of words")
}

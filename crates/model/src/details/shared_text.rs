//! A JSON text that keeps only the strings in which it differs from an earlier one. The specs of two replicas differ in little more than
//! their node and the name of their token's volume.

use std::borrow::Cow;
use std::ops::Range;
use std::sync::Arc;

use memchr::{memchr, memmem, memrchr};

/// What an edit takes in memory beside its text.
const EDIT_BYTES: usize = 48;
/// A text is kept whole if its edits would take more than this part of it.
const MAX_EDITED_PART: usize = 4;

/// The last text that was kept whole.
#[derive(Clone, Default)]
pub(crate) struct LastText(Option<Arc<str>>);

impl std::fmt::Debug for LastText {
    /// Does not print the text, which may contain secrets.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("LastText").finish_non_exhaustive()
    }
}

pub(super) struct SharedText {
    base: Arc<str>,
    /// Ascending. Each replaces everything between two quotes of `base`.
    edits: Vec<(Range<usize>, Box<str>)>,
    /// The memory that it does not share.
    pub own_bytes: usize,
}

impl SharedText {
    pub(super) fn new(text: &str, last: &mut LastText) -> Self {
        if let Some(edited) = last.0.as_ref().and_then(|base| Self::edited(base, text)) {
            return edited;
        }
        Self { base: Arc::clone(last.0.insert(text.into())), edits: Vec::new(), own_bytes: text.len() }
    }

    /// `None` if the texts differ too much.
    fn edited(base: &Arc<str>, text: &str) -> Option<Self> {
        let (mut edits, mut own_bytes) = (Vec::new(), 0);
        let (mut old, mut new) = (&**base, text);
        loop {
            let same = common_length(old.as_bytes(), new.as_bytes());
            if same == old.len() && same == new.len() {
                edits.shrink_to_fit();
                return Some(Self { base: Arc::clone(base), edits, own_bytes });
            }
            let start = memrchr(b'"', new.as_bytes().get(..same)?).map_or(0, |quote| quote + 1);
            let next_quote = |rest: &str| Some(memchr(b'"', rest.as_bytes().get(same..)?).map_or(rest.len(), |quote| same + quote));
            let (old_end, new_end, offset) = (next_quote(old)?, next_quote(new)?, base.len() - old.len());
            own_bytes += EDIT_BYTES + new_end - start;
            if own_bytes > text.len() / MAX_EDITED_PART {
                return None;
            }
            edits.push((offset + start..offset + old_end, new.get(start..new_end)?.into()));
            (old, new) = (old.get(old_end..)?, new.get(new_end..)?);
        }
    }

    pub(super) fn whole(&self) -> Cow<'_, str> {
        if self.edits.is_empty() {
            return Cow::Borrowed(&self.base);
        }
        let (mut text, mut copied) = (String::with_capacity(self.base.len() + self.own_bytes), 0);
        for (replaced, with) in &self.edits {
            text.push_str(self.base.get(copied..replaced.start).unwrap_or_default());
            text.push_str(with);
            copied = replaced.end;
        }
        text.push_str(self.base.get(copied..).unwrap_or_default());
        Cow::Owned(text)
    }

    /// False only if the text lacks a word, which must have no quote.
    pub(super) fn may_contain(&self, word: &str) -> bool {
        let mut pieces = std::iter::once(&*self.base).chain(self.edits.iter().map(|(_, with)| &**with));
        pieces.any(|piece| memmem::find(piece.as_bytes(), word.as_bytes()).is_some())
    }
}

fn common_length(one: &[u8], other: &[u8]) -> usize {
    const STEP: usize = 32;
    let chunks = one.as_chunks::<STEP>().0.iter().zip(other.as_chunks::<STEP>().0);
    let whole = STEP * chunks.take_while(|(one, other)| one == other).count();
    whole + one.iter().skip(whole).zip(other.iter().skip(whole)).take_while(|(one, other)| one == other).count()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn a_replica_keeps_only_its_differences() {
        let spec = |node: &str| format!("{{\"nodeName\": \"{node}\", \"image\": \"{}\"}}", "loom".repeat(100));
        let mut last = LastText::default();
        assert_eq!(SharedText::new(&spec("mill-9"), &mut last).own_bytes, spec("mill-9").len());
        assert_eq!(SharedText::new(&spec("mill-10"), &mut last).own_bytes, EDIT_BYTES + "mill-10".len());
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn every_text_is_restored(middles in prop::collection::vec("[ab节芦\" ]{0,6}", 1..5), end in "[a\"]{0,2}") {
            let mut last = LastText::default();
            let padding = "\"key\": \"value\", ".repeat(60);
            for middle in &middles {
                let text = format!("{padding}{middle}{padding}{middle}{end}");
                let kept = SharedText::new(&text, &mut last);
                prop_assert_eq!(kept.whole(), text);
                prop_assert!(middle.split('"').all(|word| kept.may_contain(word)));
            }
        }
    }
}

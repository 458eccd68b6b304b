//! Limits how many pairs of findings are compared. Thousands of causes and thousands of effects would take minutes.

/// Until this many pairs were compared for one kind of link, every pair is.
const MAX_PAIRS: usize = 100_000;
/// A list of this length is always compared, such as the findings about the pods of one node.
const SHORT_LIST: usize = 128;

/// The pairs that were compared for one kind of link.
#[derive(Default)]
pub(super) struct Pairs(usize);

impl Pairs {
    /// The effects to compare one more cause with: all of them, or none if that has become too costly.
    pub(super) fn admit<'a, T>(&mut self, effects: &'a [T]) -> &'a [T] {
        if effects.len() <= SHORT_LIST {
            return effects;
        }
        if self.is_spent() {
            return &[];
        }
        self.0 += effects.len();
        effects
    }

    pub(super) fn is_spent(&self) -> bool {
        self.0 >= MAX_PAIRS
    }
}

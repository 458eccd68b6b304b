//! Stable sorting that is compiled once. `slice::sort_by` is compiled again for every closure, at about 10 kB of machine code each.

use std::cmp::Ordering;

/// The same results as `sort`, `sort_by` and `sort_by_key`.
pub trait SharedSort<T> {
    fn order_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    fn order_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        self.order_by(|a, b| key(a).cmp(&key(b)));
    }

    fn order(&mut self)
    where
        T: Ord,
    {
        self.order_by(T::cmp);
    }
}

impl<T> SharedSort<T> for [T] {
    #[expect(clippy::indexing_slicing, reason = "the positions are those of this slice")]
    fn order_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        if self.len() > 1 {
            let positions = sorted_positions(self.len(), &mut |a, b| compare(&self[a], &self[b]));
            rearrange(positions, &mut |a, b| self.swap(a, b));
        }
    }
}

#[inline(never)]
fn sorted_positions(len: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    let mut positions: Vec<usize> = (0..len).collect();
    positions.sort_by(|a, b| compare(*a, *b));
    positions
}

/// Moves the item at `sources[n]` to position `n`, with at most one swap for each item.
#[inline(never)]
pub(super) fn rearrange(mut sources: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    for start in 0..sources.len() {
        let mut position = start;
        while let Some(slot) = sources.get_mut(position) {
            let source = std::mem::replace(slot, position);
            if source == start {
                break;
            }
            swap(position, source);
            position = source;
        }
    }
}

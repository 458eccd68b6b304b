//! Sorting helpers, and the model's map.
//!
//! The model keeps its objects and their fields in sorted vectors: its indices refer to objects by position, and each pod has several small
//! maps, for which a `BTreeMap` would reserve eleven entries. Everywhere else, use the standard library.

use std::cmp::Ordering;

pub use crate::order::map::{Entries, Entry, Map};
pub use crate::order::shared_sort::SharedSort;

mod map;
mod shared_sort;

/// The first 16 bytes as a sort key. It decides most comparisons without a cache miss on the string itself.
pub fn beginning(text: &str) -> u128 {
    beginning_of_bytes(text.as_bytes())
}

/// The first 16 bytes as a number that sorts as they do.
pub fn beginning_of_bytes(text: &[u8]) -> u128 {
    u128::from_be_bytes(text.first_chunk().copied().unwrap_or_else(|| {
        let mut bytes = [0; 16];
        bytes.iter_mut().zip(text).for_each(|(to, byte)| *to = *byte);
        bytes
    }))
}

/// The items of a sorted slice for which `place` is `Equal`.
pub fn equal_range<T>(sorted: &[T], place: impl Fn(&T) -> Ordering) -> &[T] {
    let rest = sorted.get(sorted.partition_point(|it| place(it).is_lt())..).unwrap_or_default();
    // Most ranges are short, so the end is searched for from the start.
    let mut bound = 1;
    while rest.get(bound).is_some_and(|it| place(it).is_eq()) {
        bound *= 2;
    }
    let near = rest.get(..bound).unwrap_or(rest);
    near.get(..near.partition_point(|it| place(it).is_eq())).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn a_map_is_like_the_standard_one(steps in proptest::collection::vec((0u8..3, 0u8..20, any::<u16>()), 0..80)) {
            let (mut ours, mut theirs) = (Map::default(), std::collections::BTreeMap::new());
            let pairs = || steps.iter().map(|(_, key, value)| (*key, *value));
            prop_assert!(pairs().collect::<Map<_, _>>().into_iter().eq(pairs().collect::<std::collections::BTreeMap<_, _>>()));
            for (step, key, value) in steps {
                match step {
                    0 => prop_assert_eq!(ours.insert(key, value), theirs.insert(key, value)),
                    1 => prop_assert_eq!(ours.remove(&key), theirs.remove(&key)),
                    _ => prop_assert_eq!(ours.slot(key, || value), theirs.entry(key).or_insert(value)),
                }
            }
            prop_assert_eq!(ours.iter().collect::<Vec<_>>(), theirs.iter().collect::<Vec<_>>());
            prop_assert_eq!((0..20).map(|key| ours.get(&key)).collect::<Vec<_>>(), (0..20).map(|key| theirs.get(&key)).collect::<Vec<_>>());
        }

        #[test]
        fn a_range_has_all_equal_items(mut items in proptest::collection::vec(0u8..5, 0..60), wanted in 0u8..5) {
            items.sort_unstable();
            prop_assert!(equal_range(&items, |it| it.cmp(&wanted)).iter().eq(items.iter().filter(|it| **it == wanted)));
        }

        #[test]
        fn sorts_like_the_standard_library_and_stably(items in proptest::collection::vec((0u8..9, any::<u16>()), 0..60)) {
            let mut expected = items.clone();
            expected.sort_by_key(|it| it.0);
            let mut shared = items;
            shared.order_by_key(|item| item.0);
            prop_assert_eq!(shared, expected);
        }
    }
}

//! Sorting functions of earlier releases, as wrappers around the standard library.

/// Sorts stably by the items' own order.
#[deprecated(note = "use `slice::sort`")]
pub fn sort<T: Ord>(items: &mut [T]) {
    items.sort();
}

/// Sorts stably by a key.
#[deprecated(note = "use `slice::sort_by_key`")]
pub fn sort_by_key<T, K: Ord>(items: &mut [T], key: impl FnMut(&T) -> K) {
    items.sort_by_key(key);
}

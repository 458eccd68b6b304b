//! Filters the rows of a table by search words.

use porthole_base::strings::contains_word;

use crate::table::cells::Item;

/// The indices of the items that contain every word of `filter`. An empty filter matches all.
pub(crate) fn passing(items: &[Item<'_>], filter: &str) -> Vec<usize> {
    let words: Vec<String> = filter.split_whitespace().map(str::to_lowercase).collect();
    let all = items.iter().enumerate();
    all.filter(|(_, item)| words.iter().all(|word| item.matches(|text| contains_word(text, word)))).map(|(at, _)| at).collect()
}

//! A list of names for a title, with the count of the rest spelled out in each language. The model's `list_names` writes `+2` instead.

use crate::prelude::*;
use crate::texts::families_name_list as texts;

/// Number of names shown before the rest is counted.
const MAX_NAMES: usize = 3;

/// The first names and a count of the rest: `a, b, c and 2 more`.
pub(crate) fn name_list<'a>(mut names: impl Iterator<Item = &'a str>) -> Wording {
    let shown = names.by_ref().take(MAX_NAMES).collect::<Vec<_>>().join(", ");
    match names.count() {
        0 => Wording::value(shown),
        more => say!(more, shown, more),
    }
}

//! A comparison at the length of the short report.

use porthole_base::i18n::Lang;
use porthole_explain::compare::comparison::Comparison;

use crate::compared::{Limits, compose_within};
use crate::composer::Composer;
use crate::document::Block;
use crate::line::Quote;

/// The first incidents and changes; the rest is counted. `names` are those of the older and the newer text.
pub fn short_comparison(it: &Comparison, names: (&str, &str), lang: Lang, quote: Quote<'_>) -> Vec<Block> {
    compose_within(it, names, Composer::new(lang, quote), Limits { incidents: (10, 3), changes: (5, 1) })
}

//! Compares two [`Report`]s of one cluster: which objects changed, for better or worse, and how the incidents developed. Independent of the
//! page and of the input formats.

mod changed;
pub mod comparison;
pub mod follow_up;
mod kin;
mod objects;
mod side;
mod story;
mod troubles;
mod when;
mod words;

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_session::report::Report;

use crate::compare::comparison::{Comparison, KnownBy, SameCluster, Trend};
use crate::compare::side::Side;

/// Compares two reports. The second report's source ids must continue after the first's, so that every span identifies one text. If the
/// texts do not show which is older, the first is assumed to be, or the second if `turned` is set.
pub fn compare(first: &Report, second: &Report, turned: bool) -> Comparison {
    let (one, other, kin) = kin::choose_clusters(first, second);
    let (swapped, known_by) = when::is_second_older(one.0, other.0);
    let swapped = swapped || turned && known_by == KnownBy::Given;
    let beyond = u32::try_from(first.sources.len()).unwrap_or(u32::MAX);
    let one = Side::new(one, &first.sources, 0);
    let other = Side::new(other, &second.sources, beyond);
    let (mut older, mut newer) = if swapped { (other, one) } else { (one, other) };
    let mut comparison = Comparison { swapped, known_by, kin, ..Comparison::default() };
    if kin == SameCluster::Different {
        comparison.headline = words::different_clusters(&older.cluster.label(), &newer.cluster.label());
        return comparison;
    }
    older.fill_namespaces(&newer);
    newer.fill_namespaces(&older);
    comparison.story = story::chapters(&older, &newer);
    (comparison.differences, comparison.unseen) = objects::differences(&older, &newer, &comparison.story);
    (comparison.trend, comparison.headline) = headline(&comparison);
    comparison
}

/// The most important change: that of an incident if there is one, otherwise that of an object.
fn headline(it: &Comparison) -> (Trend, Phrase) {
    if let Some(first) = it.story.first() {
        return (first.trend, words::labelled(first.fate.label(), &first.headline));
    }
    match it.differences.iter().min_by_key(|difference| difference.trend) {
        Some(first) if first.trend != Trend::Neutral => (first.trend, words::labelled(first.trend.label(), &first.phrase())),
        Some(_) => (Trend::Neutral, phrase!("Nothing is better or worse", "没有好转，也没有变差")),
        None if it.unseen.is_empty() => (Trend::Neutral, phrase!("Nothing has changed", "没有任何变化")),
        None => (Trend::Neutral, phrase!("No changes in what both outputs cover", "两份文本都显示的内容没有变化")),
    }
}

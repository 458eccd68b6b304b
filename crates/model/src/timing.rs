//! What the model has settled about the order of the outputs and the time at which each was printed. The diagnosis asks here.

use std::cell::LazyCell;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use porthole_base::order::equal_range;
use porthole_base::span::{Seen, SourceId, Span};
use porthole_base::time::Stamp;

use crate::cluster::Cluster;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Timing {
    /// The first and the last source of each series of pastes. The end of a paste means no more than a prompt within one text.
    pub(crate) pastes: BTreeMap<SourceId, SourceId>,
    /// Whether the order of the outputs is that in which the user saw them. The order of files means nothing.
    pub is_sequence: bool,
    /// The newest time in each output, sorted by place.
    pub(crate) newest: Vec<Seen<Stamp>>,
}

impl Timing {
    /// The sources that are one text with this one: a series of pastes, or else the source alone.
    pub fn text_of(&self, source: SourceId) -> RangeInclusive<SourceId> {
        match self.pastes.range(..=source).next_back() {
            Some((first, last)) if source <= *last => *first..=*last,
            _ => source..=source,
        }
    }

    pub fn are_in_one_text(&self, one: Span, other: Span) -> bool {
        self.text_of(one.source).contains(&other.source)
    }

    /// Whether a line is further down in the same text than another.
    pub fn follows(&self, later: Span, earlier: Span) -> bool {
        (later.source, later.start) > (earlier.source, earlier.start) && self.are_in_one_text(later, earlier)
    }

    /// The items that are in the same text as a source. They must be sorted by their source.
    pub fn in_text<'a, T>(&self, source: SourceId, items: &'a [T], source_of: fn(&T) -> SourceId) -> &'a [T] {
        let text = self.text_of(source);
        equal_range(items, |item| source_of(item).cmp(&source_of(item).clamp(*text.start(), *text.end())))
    }
}

impl Cluster {
    /// The earliest time at which a log can have been read. The logs of a dump share one time; any other follows the outputs above it.
    /// A collector also reads the logs below it without a pause, up to its next list, and needs at most a second for each.
    pub fn read_at(&self, line: Span) -> Option<Stamp> {
        let provenance = &self.provenance;
        if let Some(time) = provenance.origin(line).and_then(|origin| origin.dump_time) {
            return Some(time);
        }
        let times = provenance.timing.in_text(line.source, &provenance.timing.newest, |time| time.span.source);
        let (above, below) = times.split_at(times.partition_point(|time| time.span <= line));
        let mut earliest = above.iter().map(|time| time.value).max();
        if provenance.is_collected(line) {
            let next_list = LazyCell::new(|| self.scope.listings.iter().map(|list| list.span).filter(|list| *list > line).min());
            let same_run = below.iter().take_while(|time| next_list.is_none_or(|list| time.span < list));
            earliest = earliest.max(same_run.zip(1..).map(|(time, secs)| Stamp(time.value.0 - secs)).max());
        }
        earliest
    }
}

//! Selects the rows of a pasted list that a step shows.

use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::span::Span;
use porthole_model::cluster::Cluster;

use crate::lesson::Rows;

/// Number of rows that fit on a projector beside the question.
const MAX_ROWS: usize = 8;

/// The rows of `objects` in the list that contains most of them, in input order. Empty if they are in no list.
pub(crate) fn rows<'a>(cluster: &Cluster, kind: &Kind, objects: impl Iterator<Item = &'a Vec<Span>>) -> Rows {
    let objects: Vec<&Vec<Span>> = objects.collect();
    let mut sightings: Vec<(Span, usize)> = Vec::new();
    for (object, spans) in objects.iter().enumerate() {
        sightings.extend(spans.iter().map(|span| (*span, object)));
    }
    sightings.order_by_key(|(span, _)| (span.source, span.start));
    let lists = cluster.scope.listings.iter().filter(|it| it.kind == *kind);
    let Some(list) = lists.max_by_key(|it| count_rows(it.span, &sightings)) else { return Rows::default() };
    let row_of = |spans: &&Vec<Span>| spans.iter().copied().find(|it| holds(list.span, *it));
    let mut rows: Vec<Span> = objects.iter().filter_map(row_of).take(MAX_ROWS).collect();
    if rows.is_empty() {
        return Rows::default();
    }
    rows.order_by_key(|it| it.start);
    let more = list.objects.saturating_sub(u32::try_from(rows.len()).unwrap_or(u32::MAX));
    Rows { head: Some(list.span), rows, more }
}

/// How many objects a list would show. The sightings are sorted, because there may be as many lists as objects.
fn count_rows(list: Span, sightings: &[(Span, usize)]) -> usize {
    let first = sightings.partition_point(|(span, _)| (span.source, span.start) <= (list.source, list.start));
    let mut objects = Vec::new();
    for (span, object) in sightings.get(first..).unwrap_or_default() {
        if objects.len() == MAX_ROWS || span.source != list.source || span.start > list.end {
            break;
        }
        if holds(list, *span) && !objects.contains(object) {
            objects.push(*object);
        }
    }
    objects.len()
}

fn holds(list: Span, row: Span) -> bool {
    row.source == list.source && row.start > list.start && row.end <= list.end
}

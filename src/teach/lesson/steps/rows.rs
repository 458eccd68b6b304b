//! Selects the rows of a pasted list that a step shows.

use crate::base::kind::Kind;
use crate::base::order::SharedSort;
use crate::base::span::Span;
use crate::model::cluster::Cluster;
use crate::teach::lesson::Rows;

/// Number of rows that fit on a projector beside the question.
const MAX_ROWS: usize = 8;

/// The rows of `objects` in the list that contains most of them, in input order. Empty if they are in no list.
pub fn rows<'a>(cluster: &Cluster, kind: &Kind, objects: impl Iterator<Item = &'a Vec<Span>>) -> Rows {
    let objects: Vec<&Vec<Span>> = objects.collect();
    let holds = |list: Span, it: Span| it.source == list.source && it.start > list.start && it.end <= list.end;
    let lists = cluster.scope.listings.iter().filter(|it| it.kind == *kind);
    let of = |list: Span| {
        objects.iter().filter_map(move |spans| spans.iter().copied().find(|it| holds(list, *it))).take(MAX_ROWS).collect::<Vec<_>>()
    };
    let Some((list, mut rows)) = lists.map(|it| (it, of(it.span))).max_by_key(|(_, rows)| rows.len()).filter(|(_, rows)| !rows.is_empty())
    else {
        return Rows::default();
    };
    rows.order_by_key(|it| it.start);
    let more = list.objects.saturating_sub(u32::try_from(rows.len()).unwrap_or(u32::MAX));
    Rows { head: Some(list.span), rows, more }
}

//! Orders the rows of a namespace so that callers are next to the Services that they call.

use crate::layout::diagram::apps::row::{Row, SERVICE};

/// The search tries every move of a row, so it is limited to this many rows.
const MAX_ROWS: usize = 12;
const MAX_MOVES: usize = 8;

/// Moves rows while that shortens the calls between them. The first row stays, because it has the cause or the entry.
pub(super) fn shorten_calls(rows: &mut Vec<&Row>) {
    if !(3..=MAX_ROWS).contains(&rows.len()) {
        return;
    }
    let mut calls = Vec::new();
    for (from, caller) in rows.iter().enumerate() {
        for (to, row) in rows.iter().enumerate() {
            let mut services = row.lanes.get(SERVICE).into_iter().flatten().filter_map(|it| it.objects.first());
            if from != to && services.any(|it| caller.calls.contains(it)) {
                calls.push((from, to));
            }
        }
    }
    if calls.is_empty() {
        return;
    }
    let mut order: Vec<usize> = (0..rows.len()).collect();
    for _ in 0..MAX_MOVES {
        let Some(better) = best_move(&order, &calls) else { break };
        order = better;
    }
    let sorted: Vec<&Row> = order.into_iter().filter_map(|at| rows.get(at).copied()).collect();
    *rows = sorted;
}

/// The cheapest order that differs by the place of one row, if it is cheaper than this one.
fn best_move(order: &[usize], calls: &[(usize, usize)]) -> Option<Vec<usize>> {
    let count = order.len();
    let moves = (1..count).flat_map(|from| (1..count).map(move |to| (from, to)));
    let orders = moves.map(|(from, to)| {
        let mut moved = order.to_vec();
        let row = moved.remove(from);
        moved.insert(to, row);
        moved
    });
    orders.min_by_key(|it| cost(it, calls)).filter(|it| cost(it, calls) < cost(order, calls))
}

/// The total length of the calls. One that runs upwards costs a little more.
fn cost(order: &[usize], calls: &[(usize, usize)]) -> usize {
    let place = |row: usize| order.iter().position(|it| *it == row).unwrap_or(0);
    calls.iter().map(|(from, to)| 2 * place(*from).abs_diff(place(*to)) + usize::from(place(*to) < place(*from))).sum()
}

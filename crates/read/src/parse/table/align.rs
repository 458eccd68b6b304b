//! Assigns words to columns when neither positions nor gaps help: finds the cheapest assignment that keeps their order, as a shortest
//! path over (words used, columns filled), like sequence alignment.

use crate::parse::record::Cell;
use crate::parse::table::cell::CellKind;
use crate::parse::table::header::words_apart;

/// Maximum words in a row.
const MAX_WORDS: usize = 400;
/// Maximum words in a cell.
const MAX_CELL_WORDS: usize = 8;
/// Cost of an empty cell.
const EMPTY_COST: u32 = 30;
/// Cost of an empty cell in a column that often has them.
const OPTIONAL_EMPTY_COST: u32 = 3;
/// Cost of each extra word in a column of single words.
const EXTRA_WORD_COST: u32 = 25;
/// Cost of a wide gap inside a cell, or of a single space between two cells.
const ODD_GAP_COST: u32 = 40;
/// Cost of a cell whose value does not identify its column.
const UNPROVEN_COST: u32 = 4;
/// Maximum cost per column of a row.
const MAX_COLUMN_COST: u32 = 16;

/// Assigns the words of a line to the columns; returns whether they fit. `squeezed`: all gaps are a single space.
pub(crate) fn align(line: &str, kinds: &[CellKind], squeezed: bool, cells: &mut Vec<Cell>) -> bool {
    assign(line, kinds, squeezed, cells).is_some()
}

/// Fills the cells and returns the cost; `None` if the words do not fit.
fn assign(line: &str, kinds: &[CellKind], squeezed: bool, cells: &mut Vec<Cell>) -> Option<u32> {
    let words: Vec<Cell> = words_apart(line, 1).into_iter().map(|(_, word)| range(line, word)).collect();
    let (n, m) = (words.len(), kinds.len());
    if !(2..=MAX_WORDS).contains(&n) || m < 2 {
        return None;
    }
    let budget = MAX_COLUMN_COST * u32::try_from(m).ok()?;
    if !squeezed && minimum_cost(&words, kinds) > budget as usize {
        return None;
    }
    let (best, cost) = cheapest_paths(line, &words, kinds, squeezed, budget)?;
    cells.clear();
    let mut used = n;
    for column in (1..=m).rev() {
        let (_, take) = get(&best, column, used);
        let cell = if take == 0 { (line.len(), line.len()) } else { span(&words, used - take, take) };
        cells.push(cell);
        used -= take;
    }
    cells.reverse();
    Some(cost)
}

/// A lower bound that rules out prose quickly: a column for which no wide gap is left is either empty or follows a single space.
fn minimum_cost(words: &[Cell], kinds: &[CellKind]) -> usize {
    let wide_gaps = words.array_windows().filter(|[(_, end), (next, _)]| next - end > 1).count();
    let required = kinds.iter().filter(|kind| !matches!(kind, CellKind::Later(_))).count();
    required.saturating_sub(1 + wide_gaps) * EMPTY_COST.min(ODD_GAP_COST) as usize
}

/// The cost of assigning a line to columns, and how many columns are confirmed by their value; `None` if it does not fit.
pub(crate) fn cost(line: &str, kinds: &[CellKind]) -> Option<(u32, usize)> {
    let mut cells = Vec::new();
    let cost = assign(line, kinds, false, &mut cells)?;
    let proofs = kinds.iter().zip(&cells).filter(|(kind, (from, to))| kind.proves(line.get(*from..*to).unwrap_or_default())).count();
    Some((cost, proofs))
}

/// The cheapest path to each state, and the total cost; `None` if that exceeds the budget.
#[expect(clippy::type_complexity, reason = "a table of costs and steps")]
fn cheapest_paths(line: &str, words: &[Cell], kinds: &[CellKind], squeezed: bool, budget: u32) -> Option<(Vec<Vec<(u32, usize)>>, u32)> {
    let (n, m) = (words.len(), kinds.len());
    // best[column][words] = cost so far, and how many words that column took.
    let mut best = vec![vec![(u32::MAX, 0_usize); n + 1]; m + 1];
    set(&mut best, 0, 0, (0, 0));
    for (column, kind) in kinds.iter().enumerate() {
        for used in 0..=n {
            let (cost, _) = get(&best, column, used);
            if cost > budget {
                continue;
            }
            let max_take = if *kind == CellKind::Text { n - used } else { MAX_CELL_WORDS.min(n - used) };
            for take in 0..=max_take {
                let Some(step) = cell_cost(line, words, *kind, used, take, squeezed) else { continue };
                if cost + step < get(&best, column + 1, used + take).0 {
                    set(&mut best, column + 1, used + take, (cost + step, take));
                }
            }
        }
    }
    let (cost, _) = get(&best, m, n);
    (cost <= budget).then_some((best, cost))
}

/// The cost of giving a column this many words from `used` on; `None` if they are not valid there.
fn cell_cost(line: &str, words: &[Cell], kind: CellKind, used: usize, take: usize, squeezed: bool) -> Option<u32> {
    if take == 0 {
        let empty = if matches!(kind, CellKind::Later(_)) { OPTIONAL_EMPTY_COST } else { EMPTY_COST };
        return (kind != CellKind::Name).then_some(empty);
    }
    let (from, to) = span(words, used, take);
    let cell = line.get(from..to)?;
    if !kind.accepts(cell) {
        return None;
    }
    let extra = u32::try_from(take - 1).ok()?;
    let mut cost = match kind {
        CellKind::Text | CellKind::Kernel => extra.min(1),
        CellKind::Words | CellKind::Restarts | CellKind::Age => 2 * extra,
        _ => EXTRA_WORD_COST * extra,
    };
    if !kind.proves(cell) {
        // If such a cell is filled, its value usually looks typical.
        cost += if matches!(kind, CellKind::Later(_)) { 3 * UNPROVEN_COST } else { UNPROVEN_COST };
    }
    if !squeezed {
        let gap = |at: usize| words.get(at).zip(words.get(at + 1)).map_or(0, |((_, end), (next, _))| next - end);
        let inside = (used..used + take - 1).filter(|at| gap(*at) > 1).count();
        let before = usize::from(used > 0 && gap(used - 1) == 1);
        cost += ODD_GAP_COST * u32::try_from(inside + before).ok()?;
    }
    Some(cost)
}

fn span(words: &[Cell], from: usize, take: usize) -> Cell {
    let start = words.get(from).map_or(0, |it| it.0);
    let end = words.get(from + take - 1).map_or(start, |it| it.1);
    (start, end)
}

/// Start and end of a substring in its line.
fn range(line: &str, piece: &str) -> Cell {
    let start = piece.as_ptr().addr() - line.as_ptr().addr();
    (start, start + piece.len())
}

fn get(best: &[Vec<(u32, usize)>], column: usize, used: usize) -> (u32, usize) {
    best.get(column).and_then(|row| row.get(used)).copied().unwrap_or((u32::MAX, 0))
}

fn set(best: &mut [Vec<(u32, usize)>], column: usize, used: usize, value: (u32, usize)) {
    if let Some(slot) = best.get_mut(column).and_then(|row| row.get_mut(used)) {
        *slot = value;
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn pod_columns() -> [CellKind; 7] {
        ["NAME", "READY", "STATUS", "RESTARTS", "AGE", "IP", "NODE"].map(|name| CellKind::of_headless_column(name, "pods"))
    }

    fn words(line: &str) -> Vec<Cell> {
        words_apart(line, 1).into_iter().map(|(_, word)| range(line, word)).collect()
    }

    #[test]
    fn prose_is_ruled_out_without_a_search() {
        let prose = words("  3 versions differ: kubectl is v1.32.4 and the server is v1.36.2");
        assert!(minimum_cost(&prose, &pod_columns()[..5]) > 5 * MAX_COLUMN_COST as usize);
    }

    proptest! {
        #[test]
        fn the_lower_bound_rules_out_no_row(line in "web-1( {1,3}(1/1|Running|0|3d|10.0.0.7|node-1|<none>)){1,8}") {
            let (words, kinds) = (words(&line), pod_columns());
            if let Some((_, cost)) = cheapest_paths(&line, &words, &kinds, false, u32::MAX - 1) {
                prop_assert!(minimum_cost(&words, &kinds) <= cost as usize);
            }
        }
    }
}

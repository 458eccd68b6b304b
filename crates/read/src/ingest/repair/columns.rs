//! Tables inside a description, whose gaps a wrap may split or remove.

use porthole_base::strings::cells_of;

use crate::ingest::clean::indent;
use crate::ingest::repair::Line;
use crate::ingest::repair::section::is_describe_key;

/// The words of a time: `Mon, 23 Nov 2026 19:56:32 +0000`.
const TIME_WORDS: usize = 6;
/// Rows with a wider cell are not aligned again.
const MAX_CELL: usize = 120;

/// Whether a line has columns, and is not a key with its value.
pub(super) fn is_row(text: &str) -> bool {
    text.trim().split_once("  ").is_some_and(|(first, _)| !first.ends_with(':'))
}

/// The offset of the second column of a row.
pub(super) fn second_column(text: &str) -> Option<usize> {
    let (_, rest) = text.trim().split_once("  ")?;
    Some(text.trim_end().len() - rest.trim_start().len())
}

/// Whether a row ends with a whole cell, and not in the middle of a time, an age or a message.
pub(super) fn ends_with_cell(row: &str) -> bool {
    let cell = row.trim_end().rsplit("  ").next().unwrap_or_default().trim_start();
    let words = cell.split(' ').count();
    if cell.get(3..4) == Some(",") { words == TIME_WORDS } else { words == 1 || cell.ends_with(')') && words <= 4 }
}

/// The first header whose wrapped remainder is between it and its underline.
pub(super) fn split_header<'l, 't>(lines: &'l [Line<'t>]) -> Option<&'l Line<'t>> {
    lines.windows(3).find_map(|it| {
        let [header, rest, rule] = it else { return None };
        let is_rest = || indent(&rest.text) != 2 && !rest.is_blank() && !is_describe_key(rest.text.trim());
        (is_rule(&rule.text) && indent(&header.text) == 2 && is_row(&header.text) && is_rest()).then_some(header)
    })
}

fn is_rule(text: &str) -> bool {
    text.starts_with("  ----")
}

/// Aligns the tables in which lines were joined at a gap of unknown width.
pub(super) fn realign(lines: &mut [Line<'_>]) {
    let mut kept: Vec<&mut Line<'_>> = lines.iter_mut().filter(|line| !line.is_removed).collect();
    let is_table = |line: &Line<'_>| indent(&line.text) == 2 && is_row(&line.text);
    for table in kept.chunk_by_mut(|above, below| is_table(above) && is_table(below)) {
        if !table.get(1).is_some_and(|line| is_rule(&line.text)) || !table.iter().any(|line| line.is_changed()) {
            continue;
        }
        let Some(rows) = aligned(&table.iter().map(|line| &*line.text).collect::<Vec<_>>()) else { continue };
        for (line, row) in table.iter_mut().zip(rows) {
            line.text = row.into();
        }
    }
}

/// Aligns the cells with the header; `None` if a cell is missing, because its column is unknown.
fn aligned(rows: &[&str]) -> Option<Vec<String>> {
    let rows: Vec<Vec<&str>> = rows.iter().map(|row| cells_of(row).collect()).collect();
    let count = rows.first()?.len();
    let widest = |at: usize| rows.iter().filter_map(|row| row.get(at)).map(|cell| cell.chars().count()).max().unwrap_or(0);
    let widths: Vec<usize> = (0..count.saturating_sub(1)).map(widest).collect();
    if rows.iter().any(|row| row.len() < count) || widths.iter().any(|width| *width > MAX_CELL) {
        return None;
    }
    let line = |row: &Vec<&str>| {
        let cells = row.iter().enumerate().map(|(at, cell)| format!("{cell:0$}", widths.get(at).map_or(0, |width| width + 1)));
        format!("  {}", cells.collect::<Vec<_>>().join(" "))
    };
    Some(rows.iter().map(line).collect())
}

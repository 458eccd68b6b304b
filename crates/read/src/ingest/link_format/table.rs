//! Encodes aligned tables column by column. Cells in a column are similar, and the padding can be recomputed.

use porthole_base::scan;

use crate::ingest::link_format::number;

/// The narrowest column of `kubectl get`, with its gap. Source: kubectl's `tabwriterMinWidth`.
const MIN_COLUMN_WIDTH: usize = 6;
/// The gap between the columns of `kubectl get`. Source: kubectl's `tabwriterPadding`.
const GET_GAP: usize = 3;
/// The gap between the columns of a table in a description.
const DESCRIBE_GAP: usize = 2;
/// Minimum number of rows. Smaller tables are shorter as plain lines.
const MIN_ROWS: usize = 4;
/// Minimum number of rows for indented tables, as in `describe` output. The dictionary already has the common ones as plain lines.
const MIN_INDENTED_ROWS: usize = 16;

/// The layout of a table. Every column but the last has a width.
struct Shape {
    indent: usize,
    /// The gap from which the widths can be computed; 0 if they are stored explicitly.
    gap: usize,
    widths: Vec<usize>,
}

/// Encodes the table at the start of `lines`. Returns its number of lines, or 0 if there is no table.
pub(crate) fn write(lines: &[&str], out: &mut Vec<u8>) -> usize {
    let Some(starts) = lines.first().and_then(|it| starts(it)) else { return 0 };
    let mut rows: Vec<Vec<&str>> = Vec::new();
    for line in lines {
        let Some(cells) = cut(line, &starts) else { break };
        rows.push(cells);
    }
    let actual_widths =
        starts.windows(2).map(|pair| pair.iter().rev().copied().reduce(|next, from| next - from).unwrap_or_default()).collect();
    let indent = starts.first().copied().unwrap_or_default();
    let gap = [GET_GAP, DESCRIBE_GAP].into_iter().find(|gap| widths(&rows, *gap) == actual_widths).unwrap_or_default();
    if rows.len() < if indent == 0 { MIN_ROWS } else { MIN_INDENTED_ROWS } {
        return 0;
    }
    let shape = Shape { indent, gap, widths: actual_widths };
    for number in [rows.len(), starts.len(), shape.indent, shape.gap] {
        number::write(number, out);
    }
    if shape.gap == 0 {
        shape.widths.iter().for_each(|width| number::write(*width, out));
    }
    for column in 0..starts.len() {
        for row in &rows {
            out.extend_from_slice(row.get(column).copied().unwrap_or_default().as_bytes());
            out.push(b'\n');
        }
    }
    rows.len()
}

/// Decodes a table into `text`; `None` if the data is malformed.
pub(crate) fn read(from: &mut &[u8], text: &mut String) -> Option<()> {
    let (count, columns) = (number::read(from)?, number::read(from)?);
    let (indent, gap) = (number::read(from)?, number::read(from)?);
    let mut actual_widths = Vec::new();
    if gap == 0 {
        for _ in 1..columns {
            actual_widths.push(number::read(from)?);
        }
    }
    // Each cell takes at least one byte.
    if count.checked_mul(columns)? > from.len() {
        return None;
    }
    let mut rows = vec![Vec::with_capacity(columns); count];
    for _ in 0..columns {
        for row in &mut rows {
            row.push(super::weave::line(from)?);
        }
    }
    let widths = if gap == 0 { actual_widths } else { widths(&rows, gap) };
    for row in rows {
        let begun = text.len();
        pad(text, indent);
        for (at, cell) in row.iter().enumerate() {
            text.push_str(cell);
            if let Some(width) = widths.get(at) {
                pad(text, width.saturating_sub(cell.chars().count()));
            }
        }
        text.truncate(begun + text.get(begun..).unwrap_or_default().trim_end_matches(' ').len());
        text.push('\n');
    }
    Some(())
}

fn pad(text: &mut String, spaces: usize) {
    text.extend(std::iter::repeat_n(' ', spaces));
}

/// The character positions at which columns start, after two or more spaces. `None` if the line is not a header.
fn starts(header: &str) -> Option<Vec<usize>> {
    if !scan::skip_spaces(header).contains("  ") {
        return None;
    }
    let mut starts = Vec::new();
    let mut spaces = 2;
    for (at, c) in header.chars().enumerate() {
        if c == ' ' {
            spaces += 1;
            continue;
        }
        if spaces >= 2 {
            starts.push(at);
        }
        spaces = 0;
    }
    (starts.len() >= 2 && spaces == 0).then_some(starts)
}

/// Splits a line at the column starts; `None` if it does not fit them.
fn cut<'a>(line: &'a str, starts: &[usize]) -> Option<Vec<&'a str>> {
    let place = |at: usize| line.char_indices().nth(at).map_or(line.len(), |(byte, _)| byte);
    let mut places: Vec<usize> = if line.is_ascii() {
        starts.iter().map(|at| (*at).min(line.len())).collect()
    } else {
        starts.iter().map(|at| place(*at)).collect()
    };
    places.push(line.len());
    if line.is_empty() || line.ends_with(' ') || line.get(..*places.first()?)?.bytes().any(|byte| byte != b' ') {
        return None;
    }
    let mut cells = Vec::with_capacity(starts.len());
    for pair in places.windows(2) {
        let whole = pair.first().zip(pair.last()).and_then(|(from, to)| line.get(*from..*to))?;
        let cell = whole.trim_end_matches(' ');
        let last = cells.len() + 1 == starts.len();
        if cell.starts_with(' ') || !last && cell.len() == whole.len() && pair.last() != Some(&line.len()) {
            return None;
        }
        cells.push(cell);
    }
    // A line without a second cell is not a row.
    cells.get(1).is_some_and(|it| !it.is_empty()).then_some(cells)
}

/// The widths that kubectl would give all columns but the last.
fn widths(rows: &[Vec<&str>], gap: usize) -> Vec<usize> {
    let columns = rows.first().map_or(0, Vec::len);
    let narrowest = if gap == GET_GAP { MIN_COLUMN_WIDTH } else { 0 };
    let widest = |column: usize| rows.iter().filter_map(|row| row.get(column)).map(|cell| cell.chars().count()).max();
    (0..columns.saturating_sub(1)).map(|column| (widest(column).unwrap_or_default() + gap).max(narrowest)).collect()
}

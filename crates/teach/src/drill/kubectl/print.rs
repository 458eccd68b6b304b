//! Tables as kubectl aligns them.

use crate::drill::answer::{Line, Lines};

/// A table row and the pasted lines that it came from.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Row {
    pub cells: Vec<String>,
    pub at: Option<Lines>,
}

/// Pads each column to its widest cell plus three spaces, with a minimum of six. Source: `GetNewTabWriter` of k8s.io/cli-runtime.
pub(crate) fn aligned(rows: &[Row]) -> Vec<Line> {
    let mut widths: Vec<usize> = Vec::new();
    for row in rows {
        widths.resize(widths.len().max(row.cells.len()), 6);
        for (width, cell) in widths.iter_mut().zip(&row.cells) {
            *width = (*width).max(cell.chars().count() + 3);
        }
    }
    let print = |row: &Row| {
        let mut text = String::new();
        for (cell, width) in row.cells.iter().zip(&widths) {
            text.push_str(cell);
            (cell.chars().count()..*width).for_each(|_| text.push(' '));
        }
        text.truncate(text.trim_end().len());
        Line { text, at: row.at }
    };
    rows.iter().map(print).collect()
}

//! Recognises the rows and tables that were cut off at their right side.

use porthole_base::phrase;
use porthole_base::span::Span;

use crate::parse::table::reading::TableReading;

const GOOD_STATUSES: [&str; 5] = ["Running", "Completed", "Ready", "Bound", "Active"];

impl TableReading {
    /// kubectl always prints AGE. A row that ends before that column was cut off, so its last cell may be incomplete and is dropped.
    pub(super) fn was_cut(&mut self, text: &str, span: Span) -> bool {
        let empty = |column: &str| self.cutter.at(column, text, &self.cells).is_some_and(str::is_empty);
        let short = match self.cutter.columns.iter().find(|column| column.name == "AGE") {
            Some(age) => empty("AGE") && text.trim_end().chars().count() <= age.start,
            None => self.ends_inside_value(text),
        };
        if !short && !text.contains('…') {
            return false;
        }
        self.issue(
            span,
            phrase!(
                "This line is truncated, so its last columns are missing. Copy the whole output again, or save it with `kubectl … \
            > out.txt`.",
                "这一行被截断了：末尾的列缺失。请重新复制完整的输出，或用 `kubectl … > out.txt` 保存。",
            ),
        );
        if short && let Some(last) = self.cells.iter_mut().rev().find(|(from, to)| from < to) {
            last.1 = last.0;
        }
        short
    }

    /// Whether a row without AGE ends with the beginning of a status that is no fault.
    fn ends_inside_value(&self, text: &str) -> bool {
        let column = self.cutter.columns.last().filter(|column| "STATUS".starts_with(&column.name));
        let Some(last) = column.and_then(|column| self.cutter.at(&column.name, text, &self.cells)) else { return false };
        !last.is_empty() && GOOD_STATUSES.iter().any(|status| status.len() > last.len() && status.starts_with(last))
    }

    /// Whether a table of pods ends before their status, and perhaps inside their names.
    pub(super) fn is_narrowed(&self) -> bool {
        self.resource.name == "pods" && self.cutter.columns.iter().all(|column| !matches!(column.name.as_str(), "STATUS" | "AGE"))
    }
}

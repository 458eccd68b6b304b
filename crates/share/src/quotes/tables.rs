//! The quotes in a table: the cells of the columns that the table of facts lacks, and the values that do not fit their column.

use std::ops::Range;

use porthole_base::strings::MASK;

use crate::facts::{FieldType, field_type, is_selector_key, is_word, plain_key};
use crate::quotes::{Found, QuoteKind};
use crate::reduce::{Edit, Lines};

/// Replaces a cell, and the header of an unknown column.
const EMPTY: &str = "<none>";
const OTHER_COLUMN: &str = "OTHER";

impl Found<'_> {
    pub(super) fn read_table(&mut self, lines: Lines) {
        let mut columns: Vec<&str> = Vec::new();
        for at in lines {
            let line = self.line(at);
            let is_header = !line.contains(char::is_lowercase) && line.starts_with(|c: char| c.is_ascii_uppercase());
            if is_header {
                columns = cells(line, usize::MAX).into_iter().filter_map(|cell| line.get(cell)).collect();
            }
            self.read_row(at, &columns, is_header);
        }
    }

    /// Without a header that fits it, a row is a fact only if all its words are known.
    pub(super) fn read_row(&mut self, at: usize, columns: &[&str], is_header: bool) {
        let line = self.line(at);
        let cells = cells(line, columns.len());
        if cells.len() != columns.len() {
            if !self.facts.is_known_sentence(line) {
                self.add(QuoteKind::Message, line.trim(), (at..at + 1).into());
            }
            return;
        }
        let (mut kind, mut quoted, mut bare) = (QuoteKind::Setting, Vec::new(), line.to_owned());
        for (range, column) in cells.into_iter().zip(columns).rev() {
            let cell = line.get(range.clone()).unwrap_or_default();
            let (quote, rest) = match plain_key(column).as_str() {
                _ if is_header && (field_type(cell).is_some() || self.facts.has_known_words(cell)) => continue,
                _ if is_header => (cell.to_owned(), OTHER_COLUMN.to_owned()),
                "labels" => {
                    let (kept, other): (Vec<&str>, Vec<&str>) = cell.split(',').partition(|label| self.is_fact_label(label));
                    (other.join(","), if kept.is_empty() { EMPTY.to_owned() } else { kept.join(",") })
                }
                "message" if self.facts.is_known_sentence(cell) => continue,
                "message" => {
                    kind = QuoteKind::Message;
                    (cell.to_owned(), MASK.to_owned())
                }
                key if self.is_fact_cell(key, cell) => continue,
                _ => (format!("{column}: {cell}"), EMPTY.to_owned()),
            };
            if !quote.is_empty() {
                quoted.insert(0, quote);
                bare.replace_range(range, &format!("{rest:0$}", cell.chars().count()));
            }
        }
        if !quoted.is_empty() {
            self.add(kind, &quoted.join("  "), Edit::rewrite(at..at + 1, bare.trim_end().to_owned()));
        }
    }

    fn is_fact_cell(&self, column: &str, cell: &str) -> bool {
        match field_type(column) {
            _ if cell == EMPTY || is_selector_key(column) || cell.trim_matches('-').is_empty() => true,
            Some(FieldType::Words) if is_word(cell) => true,
            Some(_) => column != "value" && self.facts.has_known_words(cell),
            None => false,
        }
    }

    /// `app=web`.
    pub(super) fn is_fact_label(&self, label: &str) -> bool {
        label == EMPTY || (is_word(label) && self.facts.is_label(label.split('=').next().unwrap_or_default()))
    }
}

/// The cells of a row, which two spaces or a tab separate. The last of `max` cells has the rest of the line.
fn cells(line: &str, max: usize) -> Vec<Range<usize>> {
    let mut all = Vec::new();
    let mut rest = line.trim_start();
    while !rest.trim_end().is_empty() {
        let gap = [rest.find("  "), rest.find('\t')].into_iter().flatten().min().filter(|_| all.len() + 1 < max);
        let (cell, more) = rest.split_at(gap.unwrap_or(rest.len()));
        let start = line.len() - rest.len();
        all.push(start..start + cell.trim_end().len());
        rest = more.trim_start();
    }
    all
}

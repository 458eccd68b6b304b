//! Secrets in tables, identified by the header of their column or the first cell of their row.

use crate::hit::Finds;
use crate::keys::{secret, secret_of_key};

/// Tracks the current table, if it may contain secrets.
#[derive(Clone, Debug, Default)]
pub(super) enum Columns {
    /// Not inside such a table.
    #[default]
    None,
    /// A command specified custom columns, so the next line may be a header in any case.
    Named,
    /// The previous line is a header if the next line underlines it.
    Likely(Table),
    /// Inside the rows.
    Rows(Table),
}

#[derive(Clone, Debug)]
pub(super) struct Table {
    split: Split,
    heads: Vec<Head>,
}

#[derive(Clone, Debug)]
struct Head {
    /// The column name, if it indicates a secret.
    secret: Option<String>,
    /// The offset of the header cell.
    at: usize,
}

/// The separator between cells.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Split {
    /// A character.
    Mark(char),
    /// Two or more spaces.
    Gap,
    /// One space, in a table whose spaces were collapsed when it was pasted.
    Blank,
}

impl Columns {
    /// Whether the next line matters.
    pub(crate) fn open(&self) -> bool {
        !matches!(self, Self::None)
    }

    /// Records the secrets in a row, or remembers the line as a header.
    pub(crate) fn line(&mut self, line: &str, finds: &mut Finds<'_>) {
        // The table may be quoted with `> `.
        let line = line.trim_end();
        let table = line.trim_start_matches("> ");
        let finds = &mut finds.within(line.len() - table.len());
        let ruled = ["--", "==", "──"].iter().any(|it| table.contains(it)) && !table.contains(char::is_alphanumeric);
        let before = std::mem::take(self);
        let named = matches!(before, Self::Named);
        match before {
            Self::Likely(it) | Self::Rows(it) if ruled => *self = Self::Rows(it),
            Self::Rows(it) if it.row(table, finds) => *self = Self::Rows(it),
            _ => *self = header(table, named).unwrap_or_default(),
        }
    }
}

/// Parses a line as the header of a table with secrets.
fn header(line: &str, named: bool) -> Option<Columns> {
    // Nearly every line is rejected here, at its first colon.
    if line.len() > 2000 || !line.chars().all(|it| it.is_ascii_alphanumeric() || " \t|│,;\"_-./()%#".contains(it)) {
        return None;
    }
    let upper = !line.bytes().any(|it| it.is_ascii_lowercase());
    for split in [Split::Mark('\t'), Split::Mark('|'), Split::Mark('│'), Split::Mark(';'), Split::Mark(','), Split::Gap, Split::Blank] {
        let cells = split.cells(line);
        if cells.len() < 2 {
            continue;
        }
        let mut heads = Vec::new();
        for (from, to) in cells {
            let name = line.get(from..to).unwrap_or_default();
            // `one, two` is prose, and a cell that starts with a digit is a value.
            let apart = name.is_empty() || name.contains(' ') || line.get(..from).is_some_and(|it| it.ends_with(' '));
            if name.starts_with(|c: char| c.is_ascii_digit()) || apart && matches!(split, Split::Mark(',' | ';')) {
                return None;
            }
            // A `SECRET` column lists the names of Secrets, and `PASS` is usually a test result.
            let names = ["secret", "pass", "sig"].iter().any(|it| name.eq_ignore_ascii_case(it));
            let secret = (!names && secret_of_key(name).is_some()).then(|| name.to_owned());
            heads.push(Head { secret, at: from });
        }
        let keyed = split == Split::Gap && line.starts_with("Key ") && line.ends_with(" Value") && heads.len() == 2;
        if !keyed && heads.iter().all(|it| it.secret.is_none()) {
            return None;
        }
        let table = Table { split, heads };
        return match split {
            Split::Blank if !(upper && line.starts_with("NAME")) => None,
            Split::Mark('|' | '│') | Split::Gap if !upper && !named => Some(Columns::Likely(table)),
            _ => Some(Columns::Rows(table)),
        };
    }
    None
}

impl Table {
    /// Records the secrets in a row. Returns `false` if the line is not a row.
    fn row(&self, line: &str, finds: &mut Finds<'_>) -> bool {
        let cells = self.split.cells(line);
        let text = |(from, to): (usize, usize)| line.get(from..to).unwrap_or_default();
        let (have, want) = (cells.len(), self.heads.len());
        if have < 2
            || line.starts_with("NAME")
            || matches!(self.split, Split::Mark(_)) && have != want
            || self.split == Split::Blank && have < want
        {
            return false;
        }
        // In a `Key  Value` table, the first cell names the second.
        if self.heads.iter().all(|it| it.secret.is_none()) {
            if let [key, value] = cells.as_slice()
                && let Some(kind) = secret(text(*key), text(*value))
            {
                finds.push(value.0, value.1, kind);
            }
            return true;
        }
        for (number, cell) in cells.into_iter().enumerate() {
            let value = text(cell);
            let head = if have == want {
                self.heads.get(number)
            } else if self.split == Split::Blank {
                // Count from the right, because cells with spaces, such as `7 (2m ago)`, are further left.
                (number + want).checked_sub(have).and_then(|it| self.heads.get(it))
            } else {
                // A cell is empty, so match by position.
                let at = line.get(..cell.0).map_or(0, |it| it.chars().count());
                self.heads.iter().rfind(|it| it.at <= at)
            };
            if let Some(kind) = head.and_then(|it| it.secret.as_ref()).and_then(|key| secret(key, value)) {
                finds.push(cell.0, cell.1, kind);
            }
            if value == super::MASK && have != want {
                // The mask has shifted the remaining cells away from their headers.
                break;
            }
        }
        true
    }
}

impl Split {
    /// The extents of the cells, without surrounding spaces and quotes.
    fn cells(self, line: &str) -> Vec<(usize, usize)> {
        let (mut all, mut from, mut quoted) = (Vec::new(), 0, false);
        let mut cell = |from: usize, to: usize| {
            let text = line.get(from..to).unwrap_or_default();
            let begins = from + text.len() - text.trim_start().len();
            let text = text.trim();
            let inner = text.strip_prefix('"').and_then(|it| it.strip_suffix('"')).filter(|_| matches!(self, Self::Mark(_)));
            let begins = begins + usize::from(inner.is_some());
            let text = inner.unwrap_or(text);
            if matches!(self, Self::Mark(_)) || !text.is_empty() {
                all.push((begins, begins + text.len()));
            }
        };
        for (at, character) in line.char_indices() {
            quoted ^= character == '"' && matches!(self, Self::Mark(',' | ';' | '\t'));
            let ends = match self {
                Self::Mark(mark) => character == mark && !quoted,
                Self::Gap => character == ' ' && line.as_bytes().get(at + 1) == Some(&b' '),
                Self::Blank => character == ' ',
            };
            if ends {
                cell(from, at);
                from = at + character.len_utf8();
            }
        }
        cell(from, line.len());
        all
    }
}

/// Whether a command specifies the columns of its output.
pub(super) fn has_named_columns(command: &str) -> bool {
    command.contains("custom-columns=")
}

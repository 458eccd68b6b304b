//! Tables inside descriptions: conditions, events, the pods of a node.

use porthole_base::span::Span;

use crate::parse::formats::event_rows::is_typed_row;
use crate::parse::outline::Field;
use crate::parse::record::Cell;
use crate::parse::table::align::align;
use crate::parse::table::cell::CellKind;
use crate::parse::table::header::words_apart;

/// A table whose header and rows are the children of a field.
#[derive(Clone, Debug)]
pub struct InnerTable<'a> {
    /// The start position, in characters, and the title of each column.
    columns: Vec<(usize, &'a str)>,
    rows: &'a [Field],
    /// Whether all gaps were reduced to one space.
    squeezed: bool,
}

/// A row: its cells by header.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InnerRow<'a> {
    cells: Vec<(&'a str, &'a str)>,
    pub span: Span,
}

impl Field {
    /// The table printed below this key: `Type  Reason  Age  From  Message`.
    pub fn table(&self) -> InnerTable<'_> {
        InnerTable::from_children(&self.children)
    }
}

impl<'a> InnerRow<'a> {
    /// The cell below a header.
    pub fn cell(&self, header: &str) -> Option<&'a str> {
        self.cells.iter().find(|(have, _)| *have == header).map(|(_, cell)| *cell).filter(|cell| !cell.is_empty())
    }
}

impl<'a> InnerTable<'a> {
    /// Reads the children of a field as a table.
    pub fn from_children(children: &'a [Field]) -> Self {
        let Some((head, rows)) = children.split_first() else { return Self { columns: Vec::new(), rows: &[], squeezed: false } };
        // People cut the header of the events when they shorten a description.
        if is_typed_row(&head.raw) {
            let columns = ["Type", "Reason", "Age", "From", "Message"].map(|name| (0, name)).to_vec();
            return Self { columns, rows: children, squeezed: !head.raw.trim().contains("  ") };
        }
        let mut columns = words_apart(&head.raw, 2);
        let squeezed = columns.len() == 1;
        // Old releases separate some headers by a single space. None of their headers has two words.
        if squeezed || head.raw.contains("FirstSeen") {
            columns = words_apart(&head.raw, 1);
        }
        Self { columns, rows, squeezed }
    }

    /// Its rows, in order.
    pub fn rows(&self) -> impl Iterator<Item = InnerRow<'a>> + '_ {
        let rule = |row: &&Field| row.raw.trim_start().starts_with(['-', '─', '=']);
        self.rows.iter().filter(move |row| !rule(row)).map(|row| self.row(row))
    }

    fn row(&self, row: &'a Field) -> InnerRow<'a> {
        let mut cells: Vec<Cell> = Vec::new();
        let text = row.raw.as_str();
        let is_legacy = self.columns.first().is_some_and(|(_, name)| *name == "FirstSeen");
        let has_places = self.columns.iter().any(|(start, _)| *start > 0);
        if !(self.squeezed || is_legacy || !has_places || self.shifted(text)) || !align(text, &self.cell_kinds(), self.squeezed, &mut cells)
        {
            self.by_place(text, &mut cells);
        }
        let cells =
            self.columns.iter().zip(&cells).map(|((_, name), (from, to))| (*name, text.get(*from..*to).unwrap_or_default())).collect();
        InnerRow { cells, span: row.span }
    }

    /// Whether a row is not aligned with the header: kubectl realigns the columns after a message of several lines.
    fn shifted(&self, text: &str) -> bool {
        let column = |(start, _): &(usize, &str)| {
            let mut around = text.chars().skip(start.saturating_sub(1)).map(char::is_whitespace);
            around.next() == Some(false) || around.next() == Some(true)
        };
        self.columns.iter().any(|(_, name)| *name == "From") && self.columns.iter().skip(1).any(column)
    }

    fn by_place(&self, text: &str, cells: &mut Vec<Cell>) {
        cells.clear();
        let place = |at: usize| text.char_indices().nth(at).map_or(text.len(), |(byte, _)| byte);
        for (at, (start, _)) in self.columns.iter().enumerate() {
            let (from, to) = (place(*start), self.columns.get(at + 1).map_or(text.len(), |(next, _)| place(*next)));
            let cell = text.get(from..to).unwrap_or_default();
            let lead = cell.len() - cell.trim_start().len();
            cells.push((from + lead, from + lead.max(cell.trim_end().len())));
        }
    }

    fn cell_kinds(&self) -> Vec<CellKind> {
        let of = |name: &str| match name {
            "Type" if self.columns.iter().any(|(_, name)| *name == "Reason") && !self.columns.iter().any(|(_, name)| *name == "Status") => {
                CellKind::EventType
            }
            "Age" | "FirstSeen" | "LastSeen" => CellKind::Age,
            "Count" => CellKind::Number,
            "Message" => CellKind::Text,
            "From" | "LastHeartbeatTime" | "LastTransitionTime" | "CPU Requests" | "CPU Limits" | "Memory Requests" | "Memory Limits" => {
                CellKind::Words
            }
            _ => CellKind::Word,
        };
        self.columns.iter().map(|(_, name)| of(name)).collect()
    }
}

#[cfg(test)]
mod tests {
    use porthole_base::span::Span;

    use crate::parse::outline::outline;

    #[test]
    fn the_output_of_a_probe_hides_no_later_event() {
        let text = "Events:
  Type     Reason     Age   From               Message
  Warning  Unhealthy  31s   kubelet            Liveness probe failed: tally check
reading: ledger
no such ledger
  Normal  Killing  1s (x2 over 21s)  kubelet  Container tally failed liveness probe";
        let fields = outline(text.lines().map(|line| (line, Span::default())));
        let messages: Vec<&str> = fields[0].table().rows().filter_map(|row| row.cell("Message")).collect();
        assert_eq!(
            messages,
            ["Liveness probe failed: tally check reading: ledger no such ledger", "Container tally failed liveness probe"]
        );
    }

    #[test]
    fn a_message_of_several_lines_is_one_and_shifts_what_follows() {
        let text = [
            "Events:",
            "  Type     Reason       Age                 From               Message",
            "  ----     ------       ----                ----               -------",
            "  Normal   Scheduled    11m                 default-scheduler  Successfully assigned shop/tea-0 to w-1",
            "  Warning  FailedMount  65s (x13 over 11m)  kubelet            MountVolume.SetUp failed for volume \"\
            leaves\" : mount failed: exit status 32",
            "Mounting command: mount",
            "Output: mount.nfs: access denied by server",
            "  Warning  FailedMount  21s (x4 over 9m20s)  kubelet  Unable to attach or mount volumes: timed out",
        ];
        let fields = outline(text.into_iter().map(|line| (line, Span::default())));
        let [events] = fields.as_slice() else { panic!("{fields:?}") };
        let table = events.table();
        let messages: Vec<&str> = table.rows().filter_map(|row| row.cell("Message")).collect();
        assert_eq!(messages.len(), 3, "{messages:?}");
        assert!(messages[1].ends_with("Mounting command: mount Output: mount.nfs: access denied by server"), "{messages:?}");
        assert_eq!(messages[2], "Unable to attach or mount volumes: timed out");
    }
}

//! A table of pods from a web console, Lens or a saved k9s screen. Its columns are recognised by name, in any order and case.

use porthole_base::strings::{contains_word, is_name};

use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, Format, MatchCertainty, Opened, Part, Reading, Sink};
use crate::parse::formats::custom_columns::emit_row;
use crate::parse::table::counted::count_phrase;
use crate::parse::table::delimited::{cells, separator};

pub(crate) const FORMAT: Console = Console;

pub(crate) struct Console;

/// Each column of kubectl, with its names in consoles.
const COLUMNS: [(&str, &[&str]); 8] = [
    ("NAME", &["name", "pod", "pod name", "名称"]),
    ("NAMESPACE", &["namespace", "命名空间"]),
    ("STATUS", &["status", "state", "状态"]),
    ("READY", &["ready", "就绪"]),
    ("RESTARTS", &["restarts", "restart count", "重启", "重启次数"]),
    ("AGE", &["age"]),
    ("NODE", &["node", "节点"]),
    ("IP", &["ip", "pod ip", "ip address"]),
];
const MAX_HEADER_LEN: usize = 500;

#[derive(Default)]
struct Rows {
    separator: &'static str,
    /// kubectl's name for each column that has one.
    columns: Vec<Option<&'static str>>,
    is_past_header: bool,
    count: u32,
}

impl Rows {
    fn below(header: &str) -> Option<Self> {
        if header.len() > MAX_HEADER_LEN || !contains_word(header, "restart") && !header.contains("重启") {
            return None;
        }
        let separator = separator(header)?;
        let known =
            |name: &String| COLUMNS.iter().find(|(_, names)| names.contains(&name.to_lowercase().as_str())).map(|(column, _)| *column);
        let columns: Vec<_> = cells(header, separator).iter().map(known).collect();
        let is_of_kubectl = separator != "," && header.contains("RESTARTS");
        let is_of_pods = ["NAME", "STATUS", "RESTARTS"].into_iter().all(|column| columns.contains(&Some(column)));
        (is_of_pods && !is_of_kubectl).then(|| Self { separator, columns, ..Self::default() })
    }

    fn values(&self, line: &str) -> Option<Vec<(String, String)>> {
        let cells = cells(line, self.separator);
        // Spaces do not show which cell is empty.
        let is_aligned = self.separator != "  " || cells.len() == self.columns.len();
        let values: Vec<_> = self.columns.iter().zip(cells).filter_map(|(column, cell)| Some(((*column)?.to_owned(), cell))).collect();
        let has = |wanted: &str, is_valid: fn(&str) -> bool| values.iter().any(|(column, cell)| column == wanted && is_valid(cell));
        (is_aligned && has("NAME", is_name) && has("STATUS", |cell| cell.starts_with(char::is_alphabetic))).then_some(values)
    }
}

impl Format for Console {
    fn matches(&self, look: Lookahead<'_>, context: &Context) -> bool {
        !context.command_seen && Rows::below(look.text(0)).is_some_and(|rows| rows.values(look.text(1)).is_some())
    }

    fn open(&self, look: Lookahead<'_>, _context: &Context) -> Opened {
        Opened::Lines(Box::new(Rows::below(look.text(0)).unwrap_or_default()))
    }
}

impl Reading for Rows {
    fn read_lines(&mut self, look: Lookahead<'_>, sink: &mut dyn Sink) -> usize {
        if std::mem::replace(&mut self.is_past_header, true) {
            let Some(values) = self.values(look.text(0)) else { return 0 };
            emit_row("pods", values, None, look.span(0), sink);
            self.count += 1;
        }
        1
    }

    /// A console shows one page of a filtered list, so nothing is known to be missing.
    fn close(self: Box<Self>, _sink: &mut dyn Sink) -> Part {
        Part {
            certainty: MatchCertainty::Likely,
            resource: Some("pods".to_owned()),
            ..Part::new("table", self.count, count_phrase(self.count, "pods"))
        }
    }
}

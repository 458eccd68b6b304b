//! The body of Alertmanager's webhook, and the responses of its API and of Prometheus.

use porthole_base::span::Span;
use porthole_base::tree::json::{Filter, read};
use porthole_base::tree::{Tree, Value};

use crate::ingest::clean::indent;
use crate::ingest::window::Lookahead;
use crate::parse::format::{Part, Reading, Sink};
use crate::parse::formats::alerts::fields::Fields;
use crate::parse::formats::alerts::part;

/// The document is held in memory. The rest of a longer one is reported as not recognised.
const MAX_BYTES: usize = 8 << 20;
/// The first key of such a document.
const FIRST_KEYS: [&str; 7] = ["receiver", "version", "status", "alerts", "labels", "annotations", "data"];

pub(super) fn begins(look: Lookahead<'_>) -> bool {
    let first = look.text(0).trim();
    if !first.starts_with(['{', '[']) {
        return false;
    }
    let mut lines = (0..if is_whole(first) { 1 } else { look.len() }).map(|at| look.text(at));
    let start = lines.clone().map(|line| line.trim_start_matches([' ', '\t', '[', '{'])).find(|line| !line.is_empty());
    let key = start.and_then(|line| line.strip_prefix('"')?.split('"').next()).unwrap_or_default();
    FIRST_KEYS.contains(&key) && lines.any(|line| line.contains("\"alertname\"") || line.contains("\"generatorURL\""))
}

fn is_whole(line: &str) -> bool {
    line.trim_end().ends_with(['}', ']'])
}

#[derive(Default)]
pub(super) struct Document {
    text: String,
    lines: Vec<Span>,
    has_ended: bool,
}

impl Reading for Document {
    fn read_lines(&mut self, look: Lookahead<'_>, _sink: &mut dyn Sink) -> usize {
        let line = look.text(0);
        if self.has_ended || self.text.len() > MAX_BYTES || !line.trim_start().starts_with(['{', '}', '[', ']', '"']) {
            return 0;
        }
        self.text.extend([line, "\n"]);
        self.lines.push(look.span(0));
        self.has_ended = indent(line) == indent(&self.text) && is_whole(line);
        1
    }

    fn close(self: Box<Self>, sink: &mut dyn Sink) -> Part {
        let mut tree = Tree::default();
        // A document that was cut off keeps its first alerts.
        let _ = read(self.text.trim_start(), 0, 0, Filter::default(), &mut tree);
        let Some(root) = tree.root(self.text.trim_start()) else { return part(0) };
        let list = root.get("alerts").or(root.at("data.alerts")).or(root.get("data")).unwrap_or(root);
        let mut count = 0;
        for alert in list.children().chain([root]) {
            count += u32::from(self.fields(alert).emit(true, sink));
        }
        part(count)
    }
}

impl Document {
    fn fields(&self, alert: Value<'_>) -> Fields {
        let mut fields = Fields::default();
        let maps = ["labels", "annotations", "status"].into_iter().filter_map(|key| alert.get(key));
        for field in maps.flat_map(Value::children).chain(alert.get("status")).chain(alert.get("state")) {
            if let Some((value, line)) = field.str().zip(self.lines.get(field.place().line)) {
                fields.insert(field.key(), value, *line);
            }
        }
        fields
    }
}

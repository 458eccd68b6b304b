//! Records that a log store has exported, as JSON or CSV. Each wraps lines of a container's log, and names its pod.

mod otlp;

use porthole_base::strings::contains_word;

use crate::ingest::clean::indent;
use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, Format, Opened, Part, Reading, Sink};
use crate::parse::formats::tailed::Logs;
use crate::parse::formats::tailed::prefix::Container;
use crate::parse::log::said::unescape;
use crate::parse::log::shapes::json::{Pairs, items};
use crate::parse::table::delimited::{cells, separator};

pub(crate) const FORMAT: LogExport = LogExport;

pub(crate) struct LogExport;

/// The ends of the paths of fields, in lower case and without punctuation. They are those of Fluent Bit, Vector, Filebeat, Loki, Google
/// Cloud, Azure, Datadog and OpenTelemetry.
const POD: [&str; 2] = ["podname", "pod"];
const NAMESPACE: [&str; 2] = ["namespacename", "namespace"];
const CONTAINER: [&str; 2] = ["containername", "container"];
const MESSAGE: [&str; 5] = ["textpayload", "log", "message", "line", "body"];
/// A program's own record may name another pod, but not below these fields.
const METADATA: [&str; 5] = ["kubernetes", "k8s", "labels", "logmessage", "tags"];
const MAX_DEPTH: usize = 3;

type Fields = Vec<(String, String)>;

struct Exported {
    messages: Vec<(Container, String)>,
    /// How many lines of the input it takes.
    lines: usize,
}

fn plain(key: &str) -> String {
    key.chars().filter(char::is_ascii_alphanumeric).map(|c| c.to_ascii_lowercase()).collect()
}

fn flatten(object: &str, path: &str, depth: usize, fields: &mut Fields) {
    for (key, value) in Pairs::new(object) {
        let (path, mut text) = (format!("{path}{}", plain(key)), String::new());
        if value.starts_with('{') && depth < MAX_DEPTH && Pairs::new(value).next().is_some() {
            flatten(value, &path, depth + 1, fields);
        } else if key == "tags" {
            let tags = items(value).filter_map(|tag| tag.split_once(':'));
            fields.extend(tags.map(|(name, value)| (format!("{path}{}", plain(name)), value.to_owned())));
        } else {
            unescape(value, &mut text);
            fields.push((path, text));
        }
    }
}

fn field<'a>(fields: &'a Fields, ends: &[&str]) -> Option<&'a (String, String)> {
    ends.iter()
        .find_map(|end| fields.iter().filter(|(path, value)| path.ends_with(end) && !value.is_empty()).min_by_key(|(path, _)| path.len()))
}

fn container_of(fields: &Fields) -> Option<Container> {
    let value = |ends: &[&str]| field(fields, ends).map(|(_, value)| value.as_str());
    Container::new(value(&NAMESPACE), value(&POD)?, value(&CONTAINER))
}

fn exported(fields: &Fields, lines: usize) -> Option<Exported> {
    let (_, message) = field(fields, &MESSAGE)?;
    Some(Exported { messages: vec![(container_of(fields)?, message.clone())], lines })
}

/// An object on one line, or on as many as the lookahead has.
fn of_json(look: Lookahead<'_>) -> Option<Exported> {
    let first = Some(look.text(0).trim()).filter(|text| text.starts_with('{'))?;
    let closes = |at: &usize| indent(look.text(*at)) == indent(look.text(0)) && look.text(*at).trim_start().starts_with('}');
    let lines = if first == "{" { (1..look.len()).find(closes)? + 1 } else { 1 };
    let object: String = (0..lines).map(|at| look.text(at).trim()).collect();
    if object.contains("\"apiVersion\"") || !contains_word(&object, "pod") {
        return None;
    }
    if let Some(messages) = otlp::messages(&object) {
        return Some(Exported { messages, lines });
    }
    let mut fields = Vec::new();
    flatten(&object, "", 0, &mut fields);
    let is_wrapped =
        [field(&fields, &POD)?, field(&fields, &MESSAGE)?].iter().any(|(path, _)| METADATA.iter().any(|word| path.contains(word)));
    exported(&fields, lines).filter(|_| is_wrapped)
}

/// The separator and the columns of a table.
type Header = (&'static str, Vec<String>);

fn header(look: Lookahead<'_>) -> Option<Header> {
    let text = Some(look.text(0)).filter(|text| !text.contains([':', '=']) && contains_word(text, "pod"))?;
    let separator = separator(text).filter(|separator| matches!(*separator, "," | "\t"))?;
    let header = (separator, cells(text, separator).iter().map(|name| plain(name)).collect());
    of_row(&header, look.text(1)).map(|_| header)
}

fn of_row((separator, columns): &Header, line: &str) -> Option<Exported> {
    exported(&columns.iter().cloned().zip(cells(line, separator)).collect(), 1)
}

impl Format for LogExport {
    fn matches(&self, look: Lookahead<'_>, _context: &Context) -> bool {
        of_json(look.from(usize::from(look.text(0) == "["))).is_some() || header(look).is_some()
    }

    fn open(&self, look: Lookahead<'_>, context: &Context) -> Opened {
        let header = header(look);
        Opened::Lines(Box::new(Records { logs: Box::new(Logs::new(context)), is_at_header: header.is_some(), header }))
    }
}

struct Records {
    logs: Box<Logs>,
    header: Option<Header>,
    is_at_header: bool,
}

impl Reading for Records {
    fn read_lines(&mut self, look: Lookahead<'_>, sink: &mut dyn Sink) -> usize {
        if std::mem::take(&mut self.is_at_header) || matches!(look.text(0), "[" | "]") {
            return 1;
        }
        let Some(record) = self.header.as_ref().map_or_else(|| of_json(look), |header| of_row(header, look.text(0))) else { return 0 };
        let has_message =
            |at: &usize| look.text(*at).split(':').next().is_some_and(|key| MESSAGE.iter().any(|end| plain(key).ends_with(end)));
        let place = look.from((0..record.lines).find(has_message).unwrap_or(0));
        for (container, message) in record.messages {
            self.logs.add(container, &message, place, sink);
        }
        record.lines
    }

    fn close(self: Box<Self>, sink: &mut dyn Sink) -> Part {
        self.logs.close(sink)
    }
}

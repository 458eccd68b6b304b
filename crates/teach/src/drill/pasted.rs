//! An index of the pasted texts: every command with its output, and every appearance of an object.

use std::collections::BTreeMap;
use std::io::Read;
use std::rc::Rc;

use porthole_base::kind::Kind;
use porthole_base::span::{SourceId, Span};
use porthole_read::ingest::link_format::named::Named;
use porthole_read::ingest::prompt::prompted;
use porthole_read::ingest::window::Window;
use porthole_read::parse::format::{Context, Sink};
use porthole_read::parse::reader::read;
use porthole_read::parse::record::{Record, Row};

use crate::drill::answer::Lines;

/// A pasted command and the location of its output.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Run {
    /// The command as typed, plus any namespace that an earlier command selected.
    pub command: String,
    pub output: Lines,
}

/// The form in which an object appears.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Form {
    /// As a row of `kubectl get`: the columns and their cells.
    Row(Rc<Vec<String>>, Vec<String>),
    /// As a row of `kubectl top`.
    Usage(Rc<Vec<String>>, Vec<String>),
    /// As JSON or YAML.
    Object,
    /// As a description.
    Described,
    /// As a log: the container, if named, and whether this is the previous log.
    Log(Option<String>, bool),
}

/// One appearance of an object in the texts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Sighting {
    pub kind: Kind,
    /// `None` if the text does not show the namespace, or the kind is cluster-scoped.
    pub namespace: Option<String>,
    pub name: String,
    pub at: Lines,
    pub form: Form,
}

/// The pasted texts, with their commands and objects.
#[derive(Debug, Default)]
pub(crate) struct Pasted {
    /// The lines of each text, as a terminal would show them.
    pub texts: Vec<Vec<String>>,
    /// The commands, in input order.
    pub runs: Vec<Run>,
    /// The appearances of objects, in input order.
    pub sightings: Vec<Sighting>,
}

impl Pasted {
    /// Indexes texts whose secrets have already been masked.
    pub(crate) fn read(texts: &[Named]) -> Self {
        let mut it = Self::default();
        for (at, text) in (0..).zip(texts) {
            it.text(at, text);
        }
        it
    }

    fn text(&mut self, number: u32, text: &Named) {
        let mut lines = Vec::new();
        let mut bytes = text.text.as_bytes();
        if let Ok(mut window) = Window::new(SourceId(number), &mut bytes as &mut dyn Read, 0) {
            loop {
                let look = window.look();
                if look.is_empty() {
                    break;
                }
                lines.resize(look.span(0).line.saturating_sub(1) as usize, String::new());
                lines.push(look.text(0).to_owned());
                window.advance(1);
            }
        }
        self.texts.push(lines);
        let mut places = Collector { text: number, columns: Rc::default(), context: Context::default(), found: Vec::new() };
        let mut bytes = text.text.as_bytes();
        let Ok(mut window) = Window::new(SourceId(number), &mut bytes as &mut dyn Read, 0) else { return };
        let parts = read(&mut window, &text.name, &[], &mut places);
        let mut end = 0;
        for part in parts {
            let Some(command) = part.whole.or(part.command) else { continue };
            let output = Lines { text: number, from: part.lines.0, to: part.lines.1 };
            // Consecutive parts belong to the same run if there is no prompt between them.
            let typed = (end + 1..output.from).any(|line| prompted(self.line(number, line)).is_some());
            end = output.to;
            match self.runs.last_mut() {
                Some(last) if !typed && last.output.text == number && last.command == command => last.output.to = output.to,
                _ => self.runs.push(Run { command, output }),
            }
        }
        // A list in JSON can have thousands of objects on one line.
        let mut ends = BTreeMap::new();
        for it in places.found.iter_mut().filter(|it| it.form == Form::Object) {
            it.at.to = *ends.entry(it.at.from).or_insert_with(|| self.end_of_object(it.at));
        }
        self.sightings.append(&mut places.found);
    }

    /// A line of a text, 1-based; empty past its end.
    pub(crate) fn line(&self, text: u32, line: u32) -> &str {
        let lines = self.texts.get(text as usize);
        lines.and_then(|lines| lines.get(line.checked_sub(1)? as usize)).map_or("", String::as_str)
    }

    /// The last line of the object that starts at `at`: the closing brace in JSON, or the end of the indented block in YAML.
    fn end_of_object(&self, at: Lines) -> u32 {
        let depth = |line: &str| line.len() - line.trim_start_matches(' ').len();
        let first = self.line(at.text, at.from);
        let own = depth(first);
        let json = first.trim_start().starts_with('{');
        let item = first.trim_start().starts_with("- ");
        let length = self.texts.get(at.text as usize).map_or(0, |lines| u32::try_from(lines.len()).unwrap_or(u32::MAX));
        let mut last = at.from;
        for number in at.from + 1..=length {
            let line = self.line(at.text, number);
            if json && depth(line) == own && line.trim_start().starts_with('}') {
                return number;
            }
            if json || line.trim().is_empty() {
                continue;
            }
            let goes_on = depth(line) > own || !item && depth(line) == own && line.contains(':') && prompted(line).is_none();
            if !goes_on || line.starts_with("---") {
                break;
            }
            last = number;
        }
        last
    }
}

/// Collects sightings while a text is parsed.
struct Collector {
    text: u32,
    context: Context,
    columns: Rc<Vec<String>>,
    found: Vec<Sighting>,
}

impl Collector {
    fn add(&mut self, kind: Kind, namespace: Option<&str>, name: &str, span: Span, form: Form) {
        let namespace = namespace.filter(|_| kind.namespaced() != Some(false)).map(str::to_owned);
        let at = Lines { text: self.text, from: span.line, to: span.last.max(span.line) };
        self.found.push(Sighting { kind, namespace, name: name.to_owned(), at, form });
    }

    fn row(&mut self, row: Row<'_>, form: fn(Rc<Vec<String>>, Vec<String>) -> Form) {
        if self.columns.iter().ne(row.columns.iter().map(|it| &it.name)) {
            self.columns = Rc::new(row.columns.iter().map(|it| it.name.clone()).collect());
        }
        let cells = row.iter().map(|(_, cell)| cell.to_owned()).collect();
        let form = form(Rc::clone(&self.columns), cells);
        self.add(Kind::parse(row.resource), row.namespace, row.name, row.span, form);
    }
}

impl Sink for Collector {
    fn begin(&mut self, _at: Span, context: &Context) {
        self.context = context.clone();
    }

    fn record(&mut self, record: Record<'_>) {
        match record {
            Record::Row(row) => self.row(row, Form::Row),
            Record::Usage(row) => self.row(row, Form::Usage),
            Record::Described(it) => self.add(Kind::parse(&it.resource), it.namespace.as_deref(), &it.name, it.span, Form::Described),
            Record::Object(it) => {
                let kind = Kind::from_api(it.kind, it.value.get("apiVersion").and_then(porthole_base::tree::Value::str));
                self.add(kind, it.namespace, it.name, it.span(it.value), Form::Object);
            }
            Record::LogRead(it) => {
                let Some(name) = it.of.name else { return };
                let container = self.context.asked.container.as_deref().or(it.of.program).map(str::to_owned);
                let previous = self.context.path.contains("previous");
                self.add(Kind::Pod, it.of.namespace, name, it.span, Form::Log(container, previous));
            }
            _ => {}
        }
    }
}

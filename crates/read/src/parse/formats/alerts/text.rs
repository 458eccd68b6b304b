//! Alerts as Alertmanager and Grafana write them for people: an optional title, then one label or annotation on each line.

use porthole_base::span::{Seen, Span};

use crate::ingest::window::Lookahead;
use crate::parse::format::{Part, Reading, Sink};
use crate::parse::formats::alerts::fields::{DESCRIPTIONS, Fields, NAME, OBJECTS};
use crate::parse::formats::alerts::part;

/// The marks of lists and of Markdown.
const MARKS: [char; 9] = [' ', '\t', '-', '•', '*', '`', '"', ',', '>'];
const MAX_KEY_LEN: usize = 64;
/// A chat may put an icon or the sender before a title.
const MAX_TITLE_OFFSET: usize = 40;

enum Line<'a> {
    /// `[FIRING:2] Name (values)`, or `Alerts Resolved:` without a name.
    Title {
        is_firing: bool,
        name: &'a str,
    },
    /// The key is in lower case. A heading such as `Labels:` has no value.
    Field(String, &'a str),
    Other,
}

fn parse(line: &str) -> Line<'_> {
    let line = line.trim_matches(MARKS);
    let bracket = line.bytes().take(MAX_TITLE_OFFSET).position(|byte| byte == b'[');
    let (state, rest) = bracket.and_then(|at| line.get(at + 1..)?.split_once(']')).unwrap_or_default();
    if state.starts_with("FIRING") || state.starts_with("RESOLVED") {
        return Line::Title { is_firing: state.starts_with("FIRING"), name: name_in_title(rest.trim_matches(MARKS)) };
    }
    if let state @ ("Firing" | "Resolved") = line.trim_start_matches("Alerts ").trim_end_matches(':') {
        return Line::Title { is_firing: state == "Firing", name: "" };
    }
    let Some((key, value)) = line.split_once([':', '=']) else { return Line::Other };
    let key = key.trim_matches(MARKS);
    if key.len() > MAX_KEY_LEN || key.starts_with(char::is_numeric) || !key.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_')
    {
        return Line::Other;
    }
    Line::Field(key.to_ascii_lowercase(), value.trim_matches(MARKS))
}

/// A title has the values of the labels that group the alerts, then those of the others in brackets. If the first value could be a
/// namespace or a job, the name is the first that begins with a capital.
fn name_in_title(title: &str) -> &str {
    let first = title.split(' ').next().unwrap_or_default();
    if !first.starts_with('(') && !first.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-') {
        return first;
    }
    let mut values = title.split([' ', '(', ')']).filter(|value| !value.is_empty());
    values.clone().find(|value| value.starts_with(char::is_uppercase)).or_else(|| values.next()).unwrap_or_default()
}

pub(super) fn begins(look: Lookahead<'_>) -> bool {
    match parse(look.text(0)) {
        // A thread in a forum can be marked as resolved too, but an alert has a name such as `TargetDown`.
        Line::Title { is_firing, name } if !name.is_empty() => {
            is_firing || name.matches(char::is_uppercase).count() > 1 || has_labels(look)
        }
        Line::Title { .. } => has_labels(look),
        Line::Field(key, _) => [NAME, "labels", "alert", "status"].contains(&key.as_str()) && has_labels(look),
        Line::Other => false,
    }
}

/// The name alone may be a matcher in Alertmanager's configuration.
fn has_labels(look: Lookahead<'_>) -> bool {
    let (mut has_name, mut has_more) = (false, false);
    for text in (0..look.len()).map(|at| look.text(at)).filter(|text| !text.trim().is_empty()) {
        match parse(text) {
            Line::Field(key, _) if key == NAME => has_name = true,
            Line::Field(key, _) if key.starts_with("match") || ["expr", "receiver", "equal"].contains(&key.as_str()) => return false,
            Line::Field(key, _) => has_more |= key == "labels" || DESCRIPTIONS.iter().chain(&OBJECTS).any(|known| *known == key),
            Line::Title { .. } => has_more = true,
            Line::Other => break,
        }
    }
    has_name && has_more
}

/// An object or an error that was pasted without its command also begins with a word and a colon.
fn begins_other_output(line: &str, key: &str) -> bool {
    let is_error = ["error", "exception", "fatal", "panic"].iter().any(|end| key.ends_with(end));
    !line.starts_with(MARKS) && (is_error || ["apiversion", "kind", "name"].contains(&key))
}

#[derive(Default)]
pub(super) struct Message {
    /// The name in the title, for the alerts below it that lack their own.
    title: Option<Seen<String>>,
    is_resolved: bool,
    /// Whether no alert has followed the title yet.
    is_title_unused: bool,
    fields: Fields,
    count: u32,
}

impl Message {
    fn end_alert(&mut self, sink: &mut dyn Sink) {
        let mut fields = std::mem::take(&mut self.fields);
        if fields.is_empty() && !self.is_title_unused {
            return;
        }
        if let Some(title) = self.title.as_ref().filter(|_| !fields.has(NAME)) {
            fields.insert(NAME, &title.value, title.span);
        }
        self.count += u32::from(fields.emit(!self.is_resolved, sink));
        self.is_title_unused = false;
    }

    fn add(&mut self, key: &str, value: &str, line: Span, sink: &mut dyn Sink) {
        // A chat message may repeat the severity or the namespace above its labels.
        let begins_alert = [NAME, "alert", "value", "status"].contains(&key) || (DESCRIPTIONS.contains(&key) && !self.fields.has(NAME));
        if (begins_alert && self.fields.has(key)) || (key == "labels" && self.fields.has(NAME)) {
            self.end_alert(sink);
        }
        self.fields.insert(key, value, line);
    }
}

impl Reading for Message {
    fn read_lines(&mut self, look: Lookahead<'_>, sink: &mut dyn Sink) -> usize {
        let (text, line) = (look.text(0).trim(), look.span(0));
        match parse(text) {
            Line::Title { is_firing, name } => {
                if !name.is_empty() || !self.fields.is_empty() {
                    self.end_alert(sink);
                }
                if !name.is_empty() {
                    (self.title, self.is_title_unused) = (Some(Seen::new(name.to_owned(), line)), true);
                }
                self.is_resolved = !is_firing;
            }
            Line::Field(key, _) if begins_other_output(text, &key) => return 0,
            Line::Field(key, value) => self.add(&key, value, line, sink),
            Line::Other if text.is_empty() => {}
            Line::Other if self.is_title_unused && self.fields.is_empty() && !text.contains("  ") => self.add("message", text, line, sink),
            Line::Other => return 0,
        }
        1
    }

    fn close(mut self: Box<Self>, sink: &mut dyn Sink) -> Part {
        self.end_alert(sink);
        part(self.count)
    }
}

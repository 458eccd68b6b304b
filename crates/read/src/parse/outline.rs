//! The outline that `kubectl describe` prints: keys with values, nested by indentation. Unknown keys are kept.

use porthole_base::span::Span;

/// A line of an outline with its children.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Field {
    /// Before the colon; empty for list items such as a container's arguments.
    pub key: String,
    /// The text after the colon, or the whole item. Further lines of the same value are children without a key.
    pub value: String,
    pub span: Span,
    /// The lines indented below this one.
    pub children: Vec<Self>,
    /// The line as printed, for tables inside.
    pub raw: String,
}

impl Field {
    /// The first child with that key.
    pub fn child(&self, key: &str) -> Option<&Self> {
        find(&self.children, key)
    }

    /// The value, if there is one and it is not `<none>` or `<unset>`.
    pub fn known(&self) -> Option<&str> {
        Some(self.value.as_str()).filter(|value| !matches!(*value, "" | "<none>" | "<unset>" | "<unknown>"))
    }

    /// The value and its continuation lines (labels, annotations).
    pub fn values(&self) -> impl Iterator<Item = (&str, Span)> {
        let first = (!self.value.is_empty()).then_some((self.value.as_str(), self.span));
        first.into_iter().chain(self.children.iter().filter(|it| it.key.is_empty()).map(|it| (it.value.as_str(), it.span)))
    }
}

/// The first field with that key.
pub fn find<'a>(fields: &'a [Field], key: &str) -> Option<&'a Field> {
    fields.iter().find(|field| field.key == key)
}

/// Builds the outline of some lines.
pub fn outline<'a>(lines: impl Iterator<Item = (&'a str, Span)>) -> Vec<Field> {
    let mut open: Vec<Open> = Vec::new();
    let mut top = Vec::new();
    let lines: Vec<_> = lines.filter(|(line, _)| !line.trim().is_empty()).collect();
    let last_event = lines.iter().rposition(|(line, _)| is_event(line)).unwrap_or_default();
    for (at, (line, span)) in lines.into_iter().enumerate() {
        let text = line.trim_end();
        let indent = text.len() - text.trim_start().len();
        // The message of an event can have several lines, and only the first is in the table.
        if let [.., events, event] = open.as_mut_slice()
            && events.is_last()
            && (of_mount(&event.field.raw, text) || at < last_event && indent < event.indent && continues(&event.field.raw, text))
        {
            event.field.raw = [event.field.raw.as_str(), " ", text.trim()].concat();
            event.field.span = event.field.span.to(span);
            continue;
        }
        // A line with the indentation of an open value continues it.
        if let Some(at) = open.iter().rposition(|it| it.value_at == Some(indent)) {
            close(&mut open, &mut top, at + 1);
            let item = Field { value: text.trim().to_owned(), span, raw: text.to_owned(), ..Field::default() };
            if let Some(parent) = open.last_mut() {
                parent.field.children.push(item);
            }
            continue;
        }
        // Events come last, so lines below them belong to them, even if their indentation was lost.
        let keep = open.iter().take_while(|it| it.indent < indent || it.indent == indent && it.is_last()).count();
        close(&mut open, &mut top, keep);
        open.push(Open::new(text, indent, span));
    }
    close(&mut open, &mut top, 0);
    top
}

fn is_event(line: &str) -> bool {
    matches!(line.split_whitespace().next(), Some("Normal" | "Warning"))
}

/// Whether a line between two events belongs to the first, like the output of a probe. Below the last event it could be anyone's prose.
fn continues(event: &str, line: &str) -> bool {
    is_event(event) && !is_event(line) && line.contains(char::is_alphanumeric)
}

/// Whether a line continues the message of a failed mount: command, arguments and output of the program.
/// Sources: k8s.io/mount-utils, `mount failed: %v\nMounting command: %s\nMounting arguments: %s\nOutput: %s`; the drivers of Ceph quote all
/// that `rbd` prints.
pub fn of_mount(event: &str, line: &str) -> bool {
    let line = line.trim_start();
    let is_labelled = ["Mounting command:", "Mounting arguments:", "Output:"].iter().any(|begin| line.starts_with(begin));
    let more = !["Normal ", "Warning ", "```"].iter().any(|begin| line.starts_with(begin)) && !line.is_empty();
    let printed = event.contains("Output:") && more;
    // A window may have wrapped the long arguments.
    let broken = event.contains("Mounting arguments:") && !event.contains("Output:") && !line.is_empty();
    event.contains("ount failed: ") && (is_labelled || printed || broken) || event.contains("rbd output: ") && more
}

/// A field whose children may still follow.
struct Open {
    indent: usize,
    value_at: Option<usize>,
    field: Field,
}

impl Open {
    fn new(text: &str, indent: usize, span: Span) -> Self {
        let (key, value) = key_value(text.trim()).unwrap_or(("", text.trim()));
        let value_at = (!key.is_empty() && !value.is_empty()).then(|| text.len() - value.len());
        Self {
            indent,
            value_at,
            field: Field { key: key.to_owned(), value: value.to_owned(), span, children: Vec::new(), raw: text.to_owned() },
        }
    }

    fn is_last(&self) -> bool {
        self.field.key == "Events" && self.field.value.is_empty()
    }
}

/// Moves open fields beyond the first `keep` into their parents.
fn close(open: &mut Vec<Open>, top: &mut Vec<Field>, keep: usize) {
    while open.len() > keep {
        let Some(done) = open.pop() else { break };
        match open.last_mut() {
            Some(parent) => parent.field.children.push(done.field),
            None => top.push(done.field),
        }
    }
}

/// Splits `Key:  value` or `Key:`. List items (`--flag=a:b`, `/path from x`, `Warning  Failed …`) are not keys.
fn key_value(text: &str) -> Option<(&str, &str)> {
    let (key, value) = text.split_once(':')?;
    let plain = key.starts_with(|c: char| c.is_alphanumeric()) && !key.contains("  ") && !key.contains('=') && key.len() <= 63;
    (plain && (value.is_empty() || value.starts_with(' '))).then_some((key, value.trim()))
}

//! Data that is not an API object: the Status of a rejected request, a program's response, the state of a container without its pod, and
//! conditions without their object.

use porthole_base::tree::{Sort, Value};
use porthole_catalogue::entry::Harm;
use porthole_catalogue::{Circumstances, find};

use crate::parse::format::{Context, Sink};
use crate::parse::log::level::{level_of_field, reports_failure};
use crate::parse::log::said::{truncate, unescape};
use crate::parse::message::classify;
use crate::parse::outline::Field;
use crate::parse::record::{Described, Level, LogLine, LogOf, Message, Places, Record};

/// Maximum depth of nested values.
const MAX_DEPTH: usize = 12;

/// Emits the records for such a value and returns their number.
pub(crate) fn emit_answer(value: Value<'_>, places: &dyn Places, context: &Context, sink: &mut dyn Sink) -> u32 {
    let text = |key: &str| value.get(key).and_then(Value::str);
    if text("kind") == Some("Status") {
        let Some(message) = text("message").filter(|_| text("status") == Some("Failure")) else { return 0 };
        // As kubectl prints it. Source: kubectl, `StandardErrorMessage`.
        let mut error =
            text("reason").filter(|it| !it.is_empty()).map_or("Error from server".to_owned(), |it| format!("Error from server ({it})"));
        error.push_str(": ");
        unescape(message, &mut error);
        // The request came from a program, not from kubectl.
        if error.contains("\"system:serviceaccount:") {
            return found(places).sentence(&error, value, sink);
        }
        let Some((class, namespace)) = classify(&error) else { return 0 };
        sink.record(Record::Message(Message { class, text: &error, namespace, span: places.span(value.place()) }));
        return 1;
    }
    if let Some((level, error)) = record(value) {
        let signature = find(&error, Circumstances::default()).map_or("", |it| it.entry.id);
        let span = places.span(value.place());
        sink.record(Record::Log(LogLine { of: LogOf::default(), signature, level, at: None, message: truncate(&error), span }));
        return 1;
    }
    let mut found = found(places);
    found.visit(value, MAX_DEPTH, sink);
    found.close(value, context, sink)
}

/// The level and message of a pretty-printed JSON log record, if it is a warning or worse.
fn record(value: Value<'_>) -> Option<(Level, String)> {
    let text = |keys: &[&str]| keys.iter().find_map(|key| value.get(key)?.str()).filter(|it| !it.is_empty());
    let level = text(&["level", "severity", "lvl", "levelname"]).and_then(level_of_field).filter(|it| *it >= Level::Warning)?;
    let mut message = String::new();
    for part in [text(&["msg", "message"]), text(&["error", "err", "exception"])].into_iter().flatten() {
        message.push_str(if message.is_empty() { "" } else { ": " });
        unescape(part, &mut message);
    }
    (!message.is_empty()).then_some((level, message))
}

/// Whether the name of a status field shows that it holds an error.
pub(crate) fn holds_error(key: &str) -> bool {
    ["failureMessage", "errorMessage", "lastError", "failureReason"].contains(&key)
}

/// Whether a field of a stored record, such as a ticket, can hold the result of a program. Its other fields only mention errors.
fn may_report(key: &str) -> bool {
    let key = key.to_ascii_lowercase();
    ["err", "fail", "message", "msg", "reason", "cause", "exception", "detail", "log", "out", "stat", "result"]
        .iter()
        .any(|word| key.contains(word))
}

/// Whether a value is a container state as defined by the API.
fn is_state(value: Value<'_>) -> bool {
    ["terminated", "waiting", "running"].iter().any(|key| value.get(key).is_some_and(|it| it.sort() == Sort::Map))
        || value.get("exitCode").and(value.get("reason")).is_some()
}

/// What was found in a value.
struct Found<'a> {
    /// Fields of containers, as in a description.
    containers: Vec<Field>,
    /// The same for init containers.
    inits: Vec<Field>,
    /// Fields of the pod, as in a description.
    state: Vec<Field>,
    /// Fields of conditions, as in the description of a custom resource.
    conditions: Vec<Field>,
    emitted: u32,
    places: &'a dyn Places,
}

fn found(places: &dyn Places) -> Found<'_> {
    Found { containers: Vec::new(), inits: Vec::new(), state: Vec::new(), conditions: Vec::new(), emitted: 0, places }
}

impl Found<'_> {
    fn visit(&mut self, value: Value<'_>, depth_left: usize, sink: &mut dyn Sink) {
        if let Some(raw) = value.str().filter(|it| it.contains(' ') || it.ends_with("xception")) {
            let mut text = String::new();
            unescape(raw, &mut text);
            self.emitted += self.sentence(&text, value, sink);
            return;
        }
        if depth_left == 0 {
            return;
        }
        if is_state(value) || ["lastState", "state"].iter().any(|key| value.get(key).is_some_and(is_state)) {
            let container = self.container(value);
            self.containers.push(container);
            return;
        }
        if value.get("type").is_some() && matches!(value.get("status").and_then(Value::str), Some("True" | "False" | "Unknown")) {
            for (key, name) in [("message", "Message"), ("reason", "Reason"), ("status", "Status"), ("type", "Type")] {
                self.conditions.extend(value.get(key).and_then(|it| self.field(name, it)));
            }
        }
        // A pod that failed as a whole has the reason next to its phase.
        let of_pod = ["hostIP", "podIP", "qosClass"].iter().any(|key| value.get(key).is_some());
        let ended = of_pod && value.get("phase").and_then(Value::str) == Some("Failed");
        let failed = ended || value.get("phase").and(value.get("reason")).is_some();
        if failed {
            for (key, name) in [("phase", "Status"), ("reason", "Reason"), ("message", "Message")] {
                self.state.extend(value.get(key).and_then(|it| self.field(name, it)));
            }
        }
        let is_data = ["id", "number", "title"].iter().any(|key| value.get(key).is_some());
        for child in value.children().filter(|it| !failed || it.key() != "message") {
            if is_data && child.str().is_some() && !may_report(child.key()) {
                continue;
            }
            let before = self.containers.len();
            self.visit(child, depth_left - 1, sink);
            if child.key() == "initContainerStatuses" {
                self.inits.extend(self.containers.drain(before..));
            }
        }
    }

    /// Emits a string that reports a failure or matches the catalogue. Returns the number of records, 0 or 1.
    fn sentence(&self, text: &str, value: Value<'_>, sink: &mut dyn Sink) -> u32 {
        let meaning = find(text, Circumstances::default()).map(|it| it.entry).filter(|it| it.harm != Harm::None);
        let failed = reports_failure(text) || holds_error(value.key());
        if meaning.is_none() && !failed {
            return 0;
        }
        let level = if failed { Level::Error } else { Level::Unknown };
        let signature = meaning.map_or("", |it| it.id);
        let span = self.places.span(value.place());
        sink.record(Record::Log(LogLine { of: LogOf::default(), signature, level, at: None, message: truncate(text), span }));
        1
    }

    fn field(&self, name: &str, value: Value<'_>) -> Option<Field> {
        let mut text = String::new();
        unescape(value.str()?, &mut text);
        Some(Field { key: name.to_owned(), value: text, span: self.places.span(value.place()), ..Field::default() })
    }

    /// Converts a container status to the fields that `kubectl describe` would print.
    fn container(&self, value: Value<'_>) -> Field {
        let mut children = Vec::new();
        for (key, name) in [("image", "Image"), ("restartCount", "Restart Count")] {
            children.extend(value.get(key).and_then(|it| self.field(name, it)));
        }
        // The value may be the state itself, without `state` or `lastState` around it.
        let alone = value.get("state").is_none() && value.get("lastState").is_none();
        for (name, state) in [("State", value.get("state")), ("Last State", value.get("lastState").or(alone.then_some(value)))] {
            let Some(state) = state else { continue };
            let states = [("Waiting", "waiting"), ("Terminated", "terminated"), ("Running", "running")];
            let (state_name, inner) = states.iter().find_map(|(name, key)| Some((*name, state.get(key)?))).unwrap_or(("Terminated", state));
            let mut of_state = Vec::new();
            for (key, name) in [("reason", "Reason"), ("message", "Message"), ("exitCode", "Exit Code"), ("signal", "Signal")] {
                of_state.extend(inner.get(key).and_then(|it| self.field(name, it)));
            }
            let span = self.places.span(inner.place());
            children.push(Field { key: name.to_owned(), value: state_name.to_owned(), span, children: of_state, ..Field::default() });
        }
        let name = value.get("name").and_then(Value::str).unwrap_or("CONTAINER");
        Field { key: name.to_owned(), span: self.places.span(value.place()), children, ..Field::default() }
    }

    fn close(self, value: Value<'_>, context: &Context, sink: &mut dyn Sink) -> u32 {
        let Self { containers, inits, mut state, conditions, emitted, places } = self;
        let count = u32::try_from(containers.len() + inits.len()).unwrap_or(u32::MAX);
        let span = places.span(value.place());
        for (key, children) in [("Init Containers", inits), ("Containers", containers)] {
            if !children.is_empty() {
                state.push(Field { key: key.to_owned(), span, children, ..Field::default() });
            }
        }
        // The conditions of pods and nodes have meanings of their own.
        let is_built_in = |it: &Field| matches!(it.value.as_str(), "PodScheduled" | "ContainersReady") || it.value.starts_with("Kubelet");
        let resource = if state.is_empty() { "" } else { "pods" };
        if state.is_empty() {
            if conditions.is_empty() || conditions.iter().any(is_built_in) {
                return emitted;
            }
            state = conditions;
        }
        let name = if let [one] = context.asked.names.as_slice() { one.clone() } else { String::new() };
        let namespace = context.namespace().map(str::to_owned);
        sink.record(Record::Described(&Described { resource: resource.to_owned(), namespace, name, fields: state, span }));
        emitted.saturating_add(count.max(1))
    }
}

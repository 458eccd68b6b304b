//! Descriptions line by line: where one object ends and the next begins.

use porthole_base::i18n::Phrase;
use porthole_base::kind::plural;
use porthole_base::phrase;
use porthole_base::span::Span;
use porthole_base::strings::is_name;

use crate::ingest::prompt::prompted;
use crate::ingest::window::Lookahead;
use crate::parse::common::Common;
use crate::parse::describe::damage::{misplaced_failure, remove_omissions, remove_stray_lines};
use crate::parse::describe::keys::{CONTAINER, SECOND, TOP, is_heartbeats, resource_from_fields, split_key};
use crate::parse::describe::unflatten::{is_flat, unflatten};
use crate::parse::format::{Context, MatchCertainty, Part, Reading, Sink};
use crate::parse::formats::event_rows::is_typed_row;
use crate::parse::formats::sentence::emit_sentence;
use crate::parse::issue::Issue;
use crate::parse::issue::damage::lost_indentation;
use crate::parse::log::section::heading;
use crate::parse::objects::yaml_manifest::is_omission;
use crate::parse::outline::{Field, find, of_mount, outline};
use crate::parse::record::{Described, Record};
use crate::parse::table::header::{header, words_apart};

/// Longer blocks are not treated as objects.
const MAX_LINES: usize = 200_000;

/// How many lines back to look for the event that the output of a failed mount continues.
const MAX_MOUNT_LINES: usize = 12;

pub(crate) struct DescribeReading {
    context: Context,
    /// The indentation of the first line, and thus of all lines.
    base: usize,
    /// Whether the beginning of the object is missing.
    fragment: bool,
    fragments: u32,
    lines: Vec<String>,
    spans: Vec<Span>,
    count: u32,
    resources: Common,
    names: Common,
    namespaces: Common,
    span: Span,
    /// Set while the data section of a ConfigMap or Secret is being skipped.
    data: Option<Data>,
    /// The first sign of a damaged copy.
    damage: Option<Issue>,
    /// Whether the current object has had the heading of its events.
    has_events: bool,
}

/// A data section: a ConfigMap prints its values, a Secret only their sizes.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Data {
    Values,
    Sizes,
}

impl Data {
    fn begins(look: Lookahead<'_>) -> Option<Self> {
        let head = matches!(look.text(0).trim_end(), "Data" | "BinaryData") && look.text(1).trim_end() == "====";
        let sizes = look.text(2).trim_end().ends_with(" bytes") && !look.text(3).starts_with("----");
        head.then_some(if sizes { Self::Sizes } else { Self::Values })
    }

    /// The key on the first line ahead, if there is one.
    fn key(self, look: Lookahead<'_>) -> Option<&str> {
        let (key, rest) = look.text(0).split_once(':')?;
        let is_key = !key.is_empty() && key.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c));
        let has_value = rest.trim_end().ends_with(" bytes") || self == Self::Values && look.text(1).trim_end() == "----";
        (is_key && has_value).then_some(key)
    }

    /// Whether the first line ahead is still data. The values of a ConfigMap end at its events.
    fn continues(self, look: Lookahead<'_>) -> bool {
        let text = look.text(0).trim_end();
        match self {
            Self::Values => !text.strip_prefix("Events:").is_some_and(|rest| rest.is_empty() || rest.trim_start() == "<none>"),
            Self::Sizes => text.ends_with(" bytes") || text == "====" || text.is_empty() && look.text(1).trim_end().ends_with(" bytes"),
        }
    }
}

/// Whether a line is an unindented heading without a colon, with a table below it.
fn is_section(text: &str) -> bool {
    matches!(text.trim_end(), "Resource Quotas" | "Resource Limits" | "No resource quota." | "No LimitRange resource.")
}

/// The number of lines before the heading of the events, if they only mark that the middle of a description was left out.
fn omission_before_events(look: Lookahead<'_>) -> Option<usize> {
    let mut filled = (0..look.len()).filter(|at| !look.text(*at).trim().is_empty());
    let (mark, heading) = (look.text(filled.next()?).trim(), filled.next()?);
    let is_mark = || split_key(mark).is_none() && (is_omission(mark) || mark.ends_with("..."));
    (look.text(heading).trim() == "Events:" && is_mark()).then_some(heading)
}

impl DescribeReading {
    /// Starts at an object's name, or in the middle of a description.
    pub(crate) fn new(look: Lookahead<'_>, context: &Context) -> Self {
        let text = look.text(0);
        let fragment = !begins_object(look, indent(text));
        // A fragment may begin deep inside an object.
        let base = if fragment {
            (0..look.len()).map(|at| look.text(at)).filter(|it| !it.trim().is_empty()).map(indent).min().unwrap_or(0)
        } else {
            indent(text)
        };
        Self {
            context: context.clone(),
            base,
            fragment,
            fragments: 0,
            lines: Vec::new(),
            spans: Vec::new(),
            count: 0,
            resources: Common::Nothing,
            names: Common::Nothing,
            namespaces: Common::Nothing,
            span: look.span(0),
            data: None,
            damage: None,
            has_events: false,
        }
    }

    /// Whether a line continues the description.
    fn belongs(&self, look: Lookahead<'_>, at: usize) -> bool {
        let text = look.text(at);
        if self.is_loose_event(text) {
            return false;
        }
        let depth = indent(text);
        let near = self.lines.get((self.lines.len() + 1).saturating_sub(MAX_MOUNT_LINES)..).unwrap_or_default();
        let event = near.iter().rposition(|it| it.trim_start().starts_with("Warning ")).and_then(|at| near.get(at..));
        if event.is_some_and(|lines| of_mount(&lines.concat(), text)) {
            return true;
        }
        if depth > self.base || is_section(text) || split_key(text.trim_start()).is_some() || text.trim() == "No events." {
            return true;
        }
        if header(text).is_some() || heading(text).is_some() || text.trim_start().starts_with(['{', '`']) {
            return false;
        }
        // Rows of an unindented table (quotas, limits, data), a value that a mail program wrapped, or lines that lost their indentation.
        let row = words_apart(text, 2).len() > 1 || text.trim_start().starts_with("==");
        let ahead = |at: usize| look.text(at);
        row || (at + 1..look.len())
            .map(ahead)
            .take_while(|text| !text.trim().is_empty() && prompted(text).is_none())
            .any(|text| self.clearly_belongs(text))
    }

    /// Whether an event directly follows a field, as after `grep`. Events without their heading are a format of their own.
    fn is_loose_event(&self, text: &str) -> bool {
        let follows_field = || self.lines.last().is_some_and(|line| split_key(line.trim_start()).is_some() && !is_typed_row(line));
        !self.has_events && is_typed_row(text) && follows_field()
    }

    /// Adds several lines as one field. It is quoted by its last line, where a program says why it exits.
    fn push_joined(&mut self, look: Lookahead<'_>, count: usize) -> usize {
        let filled = (0..count).filter(|at| !look.text(*at).trim().is_empty());
        self.spans.push(look.span(filled.clone().next_back().unwrap_or_default()));
        self.lines.push(filled.map(|at| look.text(at)).collect::<Vec<_>>().join("\n"));
        count
    }

    fn clearly_belongs(&self, text: &str) -> bool {
        indent(text) > self.base && !text.trim().is_empty()
            || split_key(text.trim_start()).is_some_and(|(name, _)| TOP.contains(&name) || CONTAINER.contains(&name))
    }

    fn finish_object(&mut self, sink: &mut dyn Sink) {
        if self.lines.is_empty() {
            return;
        }
        while self.lines.last().is_some_and(|line| line.trim().is_empty()) {
            self.lines.pop();
            self.spans.pop();
        }
        self.has_events = false;
        let lines = std::mem::take(&mut self.lines);
        let spans = std::mem::take(&mut self.spans);
        let was_flat = is_flat(&lines, self.base);
        let mut lines = if was_flat { unflatten(&lines) } else { lines };
        remove_omissions(&mut lines, self.base);
        let stray = remove_stray_lines(&mut lines, &spans, self.base);
        let fields = outline(lines.iter().map(String::as_str).zip(spans.iter().copied()));
        let fragment = std::mem::take(&mut self.fragment);
        let corrected = self.context.correction.as_ref().and_then(|it| it.resource.clone());
        let resource =
            corrected.or_else(|| resource_from_fields(&fields)).or_else(|| self.context.resource().map(plural)).unwrap_or_default();
        let misplaced = || if resource == "pods" && !fragment { misplaced_failure(&fields) } else { None };
        // The nesting of a custom resource cannot be restored from known keys.
        let is_guessed = was_flat && find(&fields, "API Version").is_some();
        let guessed = spans.first().filter(|_| is_guessed).map(|span| Issue { span: *span, message: lost_indentation() });
        self.damage = self.damage.take().or(stray).or(guessed).or_else(misplaced);
        let value = |key: &str| find(&fields, key).and_then(Field::known).map(str::to_owned);
        // A node's lease is held in its name.
        let holder = || find(&fields, "Lease").and_then(|lease| lease.child("HolderIdentity")).and_then(Field::known).map(str::to_owned);
        let name =
            value("Name").filter(|_| !fragment).or_else(|| holder().filter(|_| resource == "nodes")).or_else(|| self.name_from_command());
        let namespace = value("Namespace").filter(|it| is_name(it)).or_else(|| self.context.namespace().map(str::to_owned));
        let span = spans.first().zip(spans.last()).map_or_default(|(first, last)| first.to(*last));
        let described = Described { resource, namespace, name: name.unwrap_or_default(), fields, span };
        self.note(&described, fragment);
        sink.record(Record::Described(&described));
        // Pods and nodes can be identified by other output; for other objects only the text counts.
        if described.name.is_empty() && !matches!(described.resource.as_str(), "pods" | "nodes") {
            emit_fields(&described.fields, sink);
        }
        for quota in quotas(&described) {
            sink.record(Record::Described(&quota));
        }
    }

    /// The one object that the command names.
    fn name_from_command(&self) -> Option<String> {
        match self.context.asked.names.as_slice() {
            [one] if self.context.asked.verb == "describe" && self.count == 0 => Some(one.clone()),
            _ => None,
        }
    }

    fn note(&mut self, it: &Described, fragment: bool) {
        self.count += 1;
        self.fragments += u32::from(fragment);
        self.resources.note(Some(it.resource.as_str()).filter(|it| !it.is_empty()));
        self.names.note(Some(&it.name));
        self.namespaces.note(it.namespace.as_deref());
    }
}

impl Reading for DescribeReading {
    fn read_lines(&mut self, look: Lookahead<'_>, sink: &mut dyn Sink) -> usize {
        let text = look.text(0);
        if let Some(data) = self.data.filter(|data| data.continues(look)) {
            if let Some(key) = data.key(look).filter(|_| self.lines.len() <= MAX_LINES) {
                self.lines.push(format!("  {key}:"));
                self.spans.push(look.span(0));
            }
            return 1;
        }
        // A Secret without keys shows no sizes, but its type is above them.
        let is_secret = || self.lines.iter().rfind(|line| !line.trim().is_empty()).is_some_and(|line| line.starts_with("Type:"));
        self.data = Data::begins(look).filter(|_| !self.lines.is_empty()).map(|data| if is_secret() { Data::Sizes } else { data });
        if let Some(data) = self.data {
            // Without a command, this identifies the kind.
            self.lines.push(if data == Data::Values { "Data ====" } else { "Data" }.to_owned());
            self.spans.push(look.span(0));
            return 1;
        }
        if let Some(count) = omission_before_events(look).filter(|_| !self.lines.is_empty() && !self.has_events) {
            return count;
        }
        if text.trim().is_empty() {
            // A blank line can be between objects or inside a value; the next line decides.
            let Some(next) = (1..look.len()).find(|at| !look.text(*at).trim().is_empty()) else { return 1 };
            let section = is_section(look.text(next)) || Data::begins(look.from(next)).is_some();
            let is_certain = section
                || indent(look.text(next)) > self.base
                || begins_object(look.from(next), self.base)
                || self.clearly_belongs(look.text(next));
            return if is_certain && next < 4 { self.push(look) } else { 0 };
        }
        if let Some(count) = termination_message_lines(look) {
            return self.push_joined(look, count);
        }
        if begins_object(look, self.base) && !self.lines.is_empty() {
            self.finish_object(sink);
        } else if !self.lines.is_empty() && !self.belongs(look, 0) || self.lines.len() > MAX_LINES {
            return 0;
        }
        self.push(look)
    }

    fn is_inside_object(&self, look: Lookahead<'_>) -> bool {
        // The arguments of a container are indented two levels below its name.
        !self.lines.is_empty() && indent(look.text(0)) >= self.base + 4
    }

    fn close(mut self: Box<Self>, sink: &mut dyn Sink) -> Part {
        let has_events = self.has_events;
        self.finish_object(sink);
        let resource = self.resources.one().map(str::to_owned);
        let namespace = if self.namespaces == Common::Several { Some("*") } else { self.namespaces.one() }.map(str::to_owned);
        let taken_for = match (self.count, self.names.one().unwrap_or_default()) {
            (1, "") => phrase!("partial describe output", "详细信息的一部分"),
            (1, name) => description_of(name),
            (n, _) => phrase!("describe output for {n} ‹object|objects›", "{n} 个对象的详细信息", n = n),
        };
        let mut issues = Vec::new();
        // People cut descriptions on purpose. That loses nothing if the command names the object, or if its events were read.
        if self.fragments > 0 && !has_events && self.names.one().is_none_or(str::is_empty) {
            let message = phrase!(
                "The start of this describe output is missing, including the object's name. Copy the whole output again.",
                "这段详细信息缺少开头，因此不知道对象的名称。请重新复制完整的输出。",
            );
            issues.push(Issue { span: self.span, message });
        }
        issues.extend(self.damage.take());
        let certainty = if self.fragments > 0 || resource.is_none() { MatchCertainty::Likely } else { MatchCertainty::Certain };
        Part { certainty, resource, namespace, issues, ..Part::new("describe", self.count, taken_for) }
    }
}

impl DescribeReading {
    fn push(&mut self, look: Lookahead<'_>) -> usize {
        if is_heartbeats(look.text(0)) && !self.lines.last().is_some_and(|line| line.trim_start().starts_with("Conditions:")) {
            self.lines.push(format!("{:1$}Conditions:", "", self.base));
            self.spans.push(look.span(0));
        }
        self.has_events |= look.text(0).trim_start().starts_with("Events:");
        self.lines.push(look.text(0).to_owned());
        self.spans.push(look.span(0));
        1
    }
}

/// Emits the fields of a nameless object that match the catalogue. Events are emitted separately.
fn emit_fields(fields: &[Field], sink: &mut dyn Sink) {
    for field in fields.iter().filter(|it| it.key != "Events") {
        if field.value.contains(' ') {
            emit_sentence(&field.value, field.span, sink);
        }
        emit_fields(&field.children, sink);
    }
}

/// The quotas that the description of a namespace holds, each with its own name.
fn quotas(it: &Described) -> Vec<Described> {
    let mut found: Vec<Described> = Vec::new();
    let section = it.fields.iter().find(|field| field.value == "Resource Quotas").filter(|_| it.resource == "namespaces");
    for field in section.into_iter().flat_map(|section| &section.children) {
        if field.key == "Name" {
            found.push(Described {
                resource: "resourcequotas".to_owned(),
                namespace: Some(it.name.clone()),
                name: field.value.clone(),
                fields: Vec::new(),
                span: field.span,
            });
        } else if let Some(quota) = found.last_mut() {
            quota.fields.push(field.clone());
        }
    }
    found
}

/// Whether an object's description begins at the first line ahead, with the indentation `base`.
pub(crate) fn begins_object(look: Lookahead<'_>, base: usize) -> bool {
    let text = look.text(0);
    let Some(value) = text.trim_start().strip_prefix("Name:") else { return false };
    let name = value.trim();
    let plain = indent(text) == base && value.starts_with([' ', '\t']) && !name.is_empty() && !name.contains(char::is_whitespace);
    let second = |at: usize| {
        split_key(look.text(at).trim_start()).is_some_and(|(name, _)| SECOND.contains(&name)) && indent(look.text(at)) <= base + 1
    };
    // A volume's name is followed by `Optional`, and keys of the object may follow soon after.
    let volume = split_key(look.text(1).trim_start()).is_some_and(|(name, _)| name == "Optional");
    plain && !volume && (second(1) || second(2))
}

pub fn indent(text: &str) -> usize {
    text.len() - text.trim_start().len()
}

/// The label for the description of one named object.
pub fn description_of(name: &str) -> Phrase {
    phrase!("describe output for {name}", "{name} 的详细信息", name = name)
}

/// The number of lines of the termination message that begins here, if it has several. kubectl does not indent them, and prints the exit
/// code next.
fn termination_message_lines(look: Lookahead<'_>) -> Option<usize> {
    let first = Some(look.text(0)).filter(|text| indent(text) > 0 && text.trim_start().starts_with("Message:"))?;
    let is_field = |text: &str| {
        indent(text) > 0 && split_key(text.trim_start()).is_some_and(|(key, _)| key == "Exit Code" || CONTAINER.contains(&key))
    };
    let end = (1..look.len()).find(|at| is_field(look.text(*at)) || prompted(look.text(*at)).is_some())?;
    let has_more = (1..end).any(|at| !look.text(at).trim().is_empty());
    (has_more && indent(look.text(end)) == indent(first) && look.text(end).contains("Exit Code:")).then_some(end)
}

//! The quotes in YAML, indented JSON and descriptions. One pass reads each line in the place that its indentation gives it.

use porthole_base::scan;
use porthole_base::strings::LEFT_OUT;
use porthole_explain::flags;
use porthole_redact::random::is_uuid;

use crate::facts::{FieldType, field_type, is_annotation, is_mask, is_number, is_selector_key, is_word, plain_key};
use crate::quotes::{Found, Occurrence, QuoteKind};
use crate::reduce::fields::{key_and_value, unquoted};
use crate::reduce::{Edit, Lines};

/// What the lines below a key hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Place {
    Fields,
    Words,
    /// Fields below the names of containers or volumes, in a description.
    Named,
    Selector,
    Labels,
    Annotations,
    /// Values of the user under names: variables, and the data of a ConfigMap.
    Settings,
    Arguments,
    Quantities,
    /// A table in a description.
    Rows,
    /// The lines of a file or a script.
    Script,
    /// Anything below a field that the table of facts lacks.
    Unknown,
}

/// A line, and the deeper lines below it.
#[derive(Clone, Copy)]
struct Entry<'a> {
    at: usize,
    /// The column of its key or, without a key, of its dash or its text.
    column: usize,
    /// The indentation, with the dash of an item.
    start: &'a str,
    key: &'a str,
    value: &'a str,
}

struct Parent<'a> {
    column: usize,
    key: &'a str,
    place: Place,
}

struct Reader<'a, 'f> {
    found: &'f mut Found<'a>,
    end: usize,
    is_description: bool,
    parents: Vec<Parent<'a>>,
    /// The value of the last field `name`, which names a variable.
    name: &'a str,
    columns: Vec<&'a str>,
}

impl Found<'_> {
    pub(super) fn read_fields(&mut self, lines: Lines, is_description: bool) {
        let mut reader = Reader { found: self, end: lines.end, is_description, parents: Vec::new(), name: "", columns: Vec::new() };
        let mut at = lines.start;
        while at < lines.end {
            at = reader.read(at);
        }
    }
}

impl<'a> Reader<'a, '_> {
    /// Returns the next line to read.
    fn read(&mut self, at: usize) -> usize {
        let line = self.found.line(at);
        let text = scan::trim_start(line);
        if self.is_description && line == "Data" {
            return self.read_described_data(at + 1);
        }
        if !text.contains(char::is_alphanumeric) {
            return at + 1;
        }
        // The items of a YAML list can have the indentation of their key.
        let (indent, is_item) = (line.len() - text.len(), text.starts_with("- "));
        while self.parents.pop_if(|parent| parent.column >= indent + usize::from(is_item)).is_some() {}
        let place = self.parents.last().map_or(Place::Fields, |parent| parent.place);
        let rest = if is_item { text.trim_start_matches(['-', ' ']) } else { text };
        let rest = if is_item && place == Place::Arguments { text.get(2..).unwrap_or_default() } else { rest };
        let (key, value) = match place {
            Place::Arguments | Place::Script | Place::Rows => ("", unquoted(rest)),
            _ => key_and_value(rest.trim_end()),
        };
        let start = line.get(..line.len() - rest.len()).unwrap_or_default();
        self.read_entry(&Entry { at, column: if key.is_empty() { indent } else { start.len() }, start, key, value }, place)
    }

    fn read_entry(&mut self, entry: &Entry<'a>, place: Place) -> usize {
        let (facts, Entry { key, value, .. }) = (&self.found.facts, *entry);
        let is_fact = match place {
            Place::Fields | Place::Words | Place::Named if !key.is_empty() => return self.read_field(entry, place),
            // The data of a ControllerRevision is a template.
            Place::Settings if key == "spec" && self.has_fields(entry) => return self.read_field(entry, Place::Fields),
            Place::Settings if !key.is_empty() && is_word(key) => return self.read_setting(entry, key),
            Place::Arguments => return self.read_argument(entry),
            Place::Rows => return self.read_row(entry.at),
            Place::Unknown if self.has_fields(entry) => return self.read_container(entry),
            Place::Fields | Place::Named => facts.is_known_sentence(value),
            Place::Words => is_word(value) || facts.has_known_words(value),
            Place::Selector => true,
            Place::Labels if key.is_empty() => self.found.is_fact_label(value),
            Place::Labels => facts.is_label(key) && is_word(value),
            Place::Annotations => is_annotation(key) && (is_word(value) || is_mask(value)),
            Place::Quantities => is_word(key) && is_quantity(value),
            Place::Settings | Place::Script | Place::Unknown => false,
        };
        if is_fact { entry.at + 1 } else { self.drop_entry(entry, place) }
    }

    fn read_field(&mut self, entry: &Entry<'a>, place: Place) -> usize {
        let Entry { key, value, .. } = *entry;
        let is_empty = matches!(value, "" | "{" | "[" | "{}" | "[]" | "<none>");
        let name = plain_key(key);
        let known = field_type(&name).or_else(|| (place == Place::Named && is_empty && is_word(key)).then_some(FieldType::Fixed));
        let Some(known) = known else {
            return if self.has_fields(entry) { self.read_container(entry) } else { self.drop_entry(entry, Place::Unknown) };
        };
        let is_of_taint = || self.parents.last().is_some_and(|parent| matches!(parent.key, "taints" | "tolerations"));
        let inner = match name.as_str() {
            _ if place == Place::Named && is_empty => Place::Fields,
            "value" if is_of_taint() => Place::Words,
            "value" => return self.read_setting(entry, self.name),
            "uid" if is_uuid(value) => return entry.at + 1,
            "message" | "note" => return self.read_message(entry),
            "labels" => Place::Labels,
            "annotations" => Place::Annotations,
            "data" | "stringdata" | "binarydata" | "environment" => Place::Settings,
            "command" | "args" => Place::Arguments,
            "limits" | "requests" | "capacity" | "allocatable" | "allocatedresources" | "hard" | "used" if !self.has_table(entry) => {
                Place::Quantities
            }
            _ if self.has_table(entry) => Place::Rows,
            "containers" | "initcontainers" | "volumes" if self.is_description => Place::Named,
            "tolerations" if self.is_description => Place::Selector,
            _ if is_selector_key(&name) => Place::Selector,
            _ if known == FieldType::Words => Place::Words,
            _ if known == FieldType::Free => Place::Unknown,
            _ => Place::Fields,
        };
        if name == "name" {
            self.name = value;
        }
        self.parents.push(Parent { column: entry.column, key, place: inner });
        self.columns.clear();
        // A description with an empty section looks as if it had lost its indentation.
        if self.is_description && matches!(key, "Spec" | "Status") && self.has_fields(entry) {
            self.found.containers.push(self.extent(entry).into());
        }
        if is_empty || (matches!(inner, Place::Fields | Place::Words | Place::Quantities) && is_quantity(value)) {
            return entry.at + 1;
        }
        // A description has the first entry of a map beside the key.
        let line = self.found.line(entry.at);
        let start = line.get(..line.rfind(value).unwrap_or(line.len())).unwrap_or_default();
        match inner {
            Place::Labels | Place::Annotations if self.is_description => {
                let (key, value) = if inner == Place::Labels { ("", value) } else { key_and_value(value) };
                self.read_entry(&Entry { at: entry.at, column: start.len(), start, key, value }, inner)
            }
            Place::Labels if self.are_fact_labels(value) => entry.at + 1,
            Place::Selector => entry.at + 1,
            Place::Words if is_word(value) => entry.at + 1,
            Place::Fields | Place::Words | Place::Rows if self.found.facts.has_known_words(value) => entry.at + 1,
            _ => self.mask_value(entry, key),
        }
    }

    /// `{app: web, tier: front}`
    fn are_fact_labels(&self, map: &str) -> bool {
        let Some(pairs) = map.strip_prefix('{').and_then(|rest| rest.strip_suffix('}')) else { return false };
        pairs.split(',').map(|pair| key_and_value(pair.trim())).all(|(key, value)| self.found.facts.is_label(key) && is_word(value))
    }

    fn has_fields(&self, entry: &Entry<'_>) -> bool {
        matches!(entry.value, "" | "{" | "[") && self.extent(entry).skip(1).any(|at| self.found.line(at).contains(char::is_alphanumeric))
    }

    /// Whether a table follows the key in a description.
    fn has_table(&self, entry: &Entry<'_>) -> bool {
        self.is_description && matches!(entry.key, "Conditions" | "Events" | "Non-terminated Pods" | "Allocated resources")
    }

    fn read_row(&mut self, at: usize) -> usize {
        let line = self.found.line(at);
        if self.columns.is_empty() && self.found.facts.has_known_words(line) && !line.trim_start().starts_with('(') {
            self.columns = line.split("  ").map(str::trim).filter(|cell| !cell.is_empty()).collect();
        } else if self.columns.last() == Some(&"Message") || self.columns.first() == Some(&"Type") {
            self.found.read_row(at, &self.columns, false);
        } else {
            self.found.read_row(at, &[], false);
        }
        at + 1
    }

    fn read_message(&mut self, entry: &Entry<'a>) -> usize {
        let lines = self.extent(entry);
        let text = self.whole_value(entry, &lines);
        if !self.found.facts.is_known_sentence(&text) {
            self.found.add(QuoteKind::Message, &text, without_entry(entry, lines.clone()));
        }
        lines.end
    }

    fn read_setting(&mut self, entry: &Entry<'a>, name: &str) -> usize {
        if entry.value.starts_with(['|', '>']) && entry.value.len() <= 3 {
            self.parents.push(Parent { column: entry.column, key: entry.key, place: Place::Script });
            return entry.at + 1;
        }
        let is_reference = self.is_description && ["<set to the key '", "(v1:"].iter().any(|start| entry.value.starts_with(start));
        if (is_reference || self.found.facts.is_bare_setting(entry.value)) && self.extent(entry).len() == 1 {
            return entry.at + 1;
        }
        self.mask_value(entry, name)
    }

    fn read_argument(&mut self, entry: &Entry<'a>) -> usize {
        let facts = &self.found.facts;
        if matches!(entry.value, "|" | "|-" | ">" | ">-") {
            self.parents.push(Parent { column: entry.column, key: "", place: Place::Script });
            return entry.at + 1;
        }
        let flag = entry.value.strip_prefix("--").map(|flag| flag.split_once('=').unwrap_or((flag, "")));
        let is_documented = |(name, value): (&str, &str)| facts.has_known_words(value) && !flags::look_up(name).is_empty();
        let is_plain = !entry.value.contains(|c: char| c.is_ascii_digit()) && facts.has_known_words(entry.value);
        let is_fact = is_plain || facts.is_bare_setting(entry.value) || flag.is_some_and(is_documented);
        if is_fact && self.extent(entry).len() == 1 { entry.at + 1 } else { self.mask_value(entry, "") }
    }

    fn read_container(&mut self, entry: &Entry<'a>) -> usize {
        let removal = without_entry(entry, self.extent(entry));
        self.found.containers.push(removal);
        self.parents.push(Parent { column: entry.column, key: entry.key, place: Place::Unknown });
        entry.at + 1
    }

    /// `describe configmap` prints each key above a rule, and its value without indentation.
    fn read_described_data(&mut self, first: usize) -> usize {
        let mut at = first;
        while at < self.end && !self.found.line(at).starts_with("Events:") {
            let line = self.found.line(at);
            let is_key = self.found.line(at + 1) == "----" && is_word(line);
            let is_size = line
                .strip_suffix(" bytes")
                .and_then(|line| line.split_once(": "))
                .is_some_and(|(key, size)| is_word(key) && is_quantity(size.trim()));
            let is_frame = matches!(line, "====" | "----" | "BinaryData");
            if !is_key && !is_size && !is_frame && !self.found.facts.is_bare_setting(line.trim()) {
                self.found.add(QuoteKind::Setting, line.trim(), (at..at + 1).into());
            }
            at += 1;
        }
        at
    }

    /// The key stays, so that the recipient does not take the value for unset.
    fn mask_value(&mut self, entry: &Entry<'a>, name: &str) -> usize {
        let lines = self.extent(entry);
        let value = self.whole_value(entry, &lines);
        let line = self.found.line(entry.at);
        let key_end = if entry.key.is_empty() { None } else { line.find(entry.key).map(|at| at + entry.key.len()) };
        let value_start = key_end.and_then(|end| Some(end + line.get(end..)?.find(':')? + 1));
        let start = value_start.and_then(|at| line.get(..at)).map_or_else(|| entry.start.to_owned(), |key| format!("{key} "));
        let comma = if self.found.line(lines.end - 1).ends_with(',') && line.contains('"') { "," } else { "" };
        let bare = if self.is_description { format!("{start}{LEFT_OUT}") } else { format!("{start}\"{LEFT_OUT}\"{comma}") };
        let text = if name.is_empty() { value.clone() } else { format!("{name}: {value}") };
        if !is_mask(&value) {
            self.found.occurrences.push(Occurrence {
                kind: QuoteKind::Setting,
                key: value,
                text,
                removal: Edit::rewrite(lines.clone(), bare),
            });
        }
        lines.end
    }

    fn drop_entry(&mut self, entry: &Entry<'a>, place: Place) -> usize {
        let lines = if place == Place::Script { entry.at..entry.at + 1 } else { self.extent(entry) };
        let unknown = self.parents.iter().filter(|parent| parent.place == Place::Unknown).map(|parent| parent.key);
        let path: Vec<&str> = unknown.chain([entry.key]).filter(|key| !key.is_empty()).collect();
        let value = self.whole_value(entry, &lines);
        let text = if path.is_empty() { value } else { format!("{}: {value}", path.join(".")) };
        let removal = if place == Place::Script { lines.clone().into() } else { without_entry(entry, lines.clone()) };
        self.found.add(QuoteKind::Setting, &text, removal);
        lines.end
    }

    /// The lines of an entry, with its closing bracket.
    fn extent(&self, entry: &Entry<'_>) -> Lines {
        let mut end = entry.at + 1;
        for at in entry.at + 1..self.end {
            let line = self.found.line(at);
            let text = scan::trim_start(line);
            let indent = line.len() - text.len();
            let is_own_item = !entry.key.is_empty() && entry.value.is_empty() && text.starts_with("- ");
            let is_closing = matches!(entry.value, "{" | "[") && text.starts_with(['}', ']']);
            if text.is_empty() {
                continue;
            }
            // In a description, the fields below a state are no part of its value.
            let is_field =
                self.is_description && key_and_value(text).0.starts_with(|c: char| c.is_ascii_uppercase()) && entry.key.ends_with("State");
            if indent < entry.column || (indent == entry.column && !is_own_item && !is_closing) || is_field {
                break;
            }
            end = at + 1;
            if is_closing && indent == entry.column {
                break;
            }
        }
        entry.at..end
    }

    /// A value with the lines that continue it.
    fn whole_value(&self, entry: &Entry<'_>, lines: &Lines) -> String {
        let further = lines.clone().skip(1).map(|at| self.found.line(at).trim());
        let pieces: Vec<&str> = std::iter::once(entry.value).chain(further).filter(|piece| !piece.is_empty()).collect();
        pieces.join(" ")
    }
}

/// The dash of an item and the key before the first entry of a map must stay.
fn without_entry(entry: &Entry<'_>, lines: Lines) -> Edit {
    let is_whole_item = entry.key.is_empty() && entry.start.trim() == "-";
    if entry.start.trim().is_empty() || is_whole_item { lines.into() } else { Edit::rewrite(lines, entry.start.trim_end().to_owned()) }
}

/// A number of any length, with its unit.
fn is_quantity(value: &str) -> bool {
    is_number(&value.replace(['.', '%'], ""), usize::MAX)
}

//! Label and field selectors.

use porthole_base::command_line::CommandLine;
use porthole_base::kind::Kind;
use porthole_base::order::Map;
use porthole_base::pod_status::phase_of;

use crate::drill::kubectl::Kubectl;
use crate::drill::kubectl::get::Found;
use crate::drill::kubectl::offers::Missing;
use crate::drill::kubectl::targets::versioned_resource;
use crate::drill::pasted::{Form, Sighting};

impl Kubectl {
    /// Removes the objects that the selectors do not match. `Err` holds the API server's error message.
    pub(super) fn select(&self, typed: &CommandLine, found: &mut Found<'_>) -> Result<(), String> {
        if let Some(selector) = typed.option("selector") {
            let before = found.all.len();
            let mut unknown = 0;
            found.all.retain(|sighting| match self.labels(sighting) {
                Some(labels) => requirements(selector).iter().all(|it| matches(it, &labels)),
                None => {
                    unknown += 1;
                    false
                }
            });
            if unknown > 0 {
                found.missing.push(Missing::Labels { all: unknown == before });
            }
        }
        let fields = typed.option("field-selector").unwrap_or_default();
        for part in fields.split(',').filter(|it| !it.is_empty()) {
            let not = part.contains("!=");
            let (field, value) =
                part.split_once("!=").or_else(|| part.split_once("==")).or_else(|| part.split_once('=')).unwrap_or((part, ""));
            if let Some(it) = found.all.iter().find(|it| self.field(it, field).is_none()) {
                let (resource, labels) = (versioned_resource(&it.kind), typed.option("selector").unwrap_or_default());
                return Err(format!(
                    "Error from server (BadRequest): Unable to find \"{resource}\" that match label selector \"{labels}\", \
                    field selector \"{fields}\": field label not supported: {field}"
                ));
            }
            found.all.retain(|it| (self.field(it, field).as_deref() == Some(value)) != not);
        }
        Ok(())
    }

    /// The labels of an object, if any text shows them.
    pub(super) fn labels(&self, it: &Sighting) -> Option<Map<String, String>> {
        let id = self.id(it);
        if let Some(cell) = self.sightings(&id).find_map(|it| of_row(it, "LABELS")) {
            let pairs = cell.split(',').filter_map(|pair| pair.split_once('='));
            return Some(pairs.map(|(key, value)| (key.to_owned(), value.to_owned())).collect());
        }
        let cluster = self.cluster();
        let whole = self.sightings(&id).any(|it| matches!(it.form, Form::Object | Form::Described));
        let labels = match id.kind {
            Kind::Pod => cluster.pods.get(&id).map(|it| it.labels.clone()),
            Kind::Node => cluster.nodes.get(&id.name).map(|it| it.labels.clone()),
            _ => cluster.others.get(&id).map(|other| {
                let own = |(path, seen): (&String, &porthole_base::span::Seen<String>)| {
                    Some((path.strip_prefix("metadata.labels.")?.to_owned(), seen.value.clone()))
                };
                let described = other
                    .label("metadata.labels")
                    .map_or("", |it| it.value.as_str())
                    .split([',', ' ', '\n'])
                    .filter_map(|pair| pair.split_once('='));
                other.fields.iter().filter_map(own).chain(described.map(|(key, value)| (key.to_owned(), value.to_owned()))).collect()
            }),
        };
        labels.filter(|labels| whole || !labels.is_empty())
    }

    /// The value of a field for `--field-selector`; `None` if the field is not supported.
    fn field(&self, it: &Sighting, field: &str) -> Option<String> {
        let cell = |column: &str| Some(self.cell(it, column).unwrap_or_default());
        match (&it.kind, field) {
            (_, "metadata.name") => Some(it.name.clone()),
            (_, "metadata.namespace") => Some(self.id(it).namespace.unwrap_or_default()),
            (Kind::Pod, "spec.nodeName") => cell("NODE"),
            (Kind::Pod, "status.podIP") => cell("IP"),
            (Kind::Pod, "status.phase") => {
                Some(phase(&self.cell(it, "STATUS")?, &self.cell(it, "RESTARTS").unwrap_or_default()).to_owned())
            }
            (Kind::Namespace, "status.phase") => cell("STATUS"),
            (Kind::Event, "type") => cell("TYPE"),
            (Kind::Event, "reason") => cell("REASON"),
            (Kind::Event, "involvedObject.name") => Some(self.cell(it, "OBJECT")?.split_once('/')?.1.to_owned()),
            (Kind::Event, "involvedObject.kind") => Some(Kind::parse(self.cell(it, "OBJECT")?.split('/').next()?).name().to_owned()),
            _ => None,
        }
    }
}

/// The cell in `column`, if the sighting is a row that has this column.
pub(super) fn of_row<'a>(it: &'a Sighting, column: &str) -> Option<&'a str> {
    let (Form::Row(columns, cells) | Form::Usage(columns, cells)) = &it.form else { return None };
    let at = columns.iter().position(|it| it == column)?;
    cells.get(at).map(String::as_str)
}

fn phase(status: &str, restarts: &str) -> &'static str {
    phase_of(status, !restarts.is_empty() && !restarts.starts_with('0'))
}

/// Splits a label selector at the commas that are outside parentheses.
fn requirements(selector: &str) -> Vec<&str> {
    let (mut parts, mut from, mut inside) = (Vec::new(), 0, false);
    for (at, c) in selector.char_indices() {
        match c {
            '(' => inside = true,
            ')' => inside = false,
            ',' if !inside => {
                parts.push(selector.get(from..at).unwrap_or_default().trim());
                from = at + 1;
            }
            _ => {}
        }
    }
    parts.push(selector.get(from..).unwrap_or_default().trim());
    parts.retain(|it| !it.is_empty());
    parts
}

/// `a=b`, `a==b`, `a!=b`, `a in (b, c)`, `a notin (b)`, `a`, `!a`.
fn matches(requirement: &str, labels: &Map<String, String>) -> bool {
    let value = |key: &str| labels.get(key.trim()).map(String::as_str);
    if let Some((left, list)) = requirement.split_once('(') {
        let (key, not) = match left.trim().strip_suffix(" notin") {
            Some(key) => (key, true),
            None => (left.trim().trim_end_matches(" in"), false),
        };
        let one = list.trim_end_matches(')').split(',').any(|it| value(key) == Some(it.trim()));
        return one != not;
    }
    if let Some((key, wanted)) = requirement.split_once("!=") {
        return value(key) != Some(wanted.trim());
    }
    if let Some((key, wanted)) = requirement.split_once('=') {
        return value(key) == Some(wanted.trim_start_matches('=').trim());
    }
    match requirement.strip_prefix('!') {
        Some(key) => value(key).is_none(),
        None => value(requirement).is_some(),
    }
}

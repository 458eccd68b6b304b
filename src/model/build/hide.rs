//! Masks secrets before they enter the model, so that nothing made from it (findings, pictures, files, links) can contain them.

use crate::base::order::Map;
use crate::base::span::Seen;
use crate::model::build::observed::Observation;
use crate::model::pod::{Condition, Container};
use crate::redact;
use crate::redact::arguments::Arguments;

/// Masks all strings of an observation that may contain a secret.
pub(super) fn hide(what: &mut Observation) {
    match what {
        Observation::Pod(it) => {
            it.containers.iter_mut().for_each(container);
            conditions(&mut it.conditions);
            it.fields.made_mut().into_iter().for_each(fields);
            named(&mut it.labels);
            named(&mut it.annotations);
        }
        Observation::Node(it) => {
            conditions(&mut it.conditions);
            named(&mut it.labels);
            named(&mut it.annotations);
        }
        Observation::Other(it) => fields(&mut it.fields),
        Observation::Event(it) => text("", &mut it.message),
        Observation::Message(it) => text("", &mut it.text),
        Observation::Log(it) => text("", &mut it.message),
        Observation::Endpoint(it) => text("", &mut it.value.url),
        Observation::Listing(_)
        | Observation::Check(_)
        | Observation::ClientVersion(_)
        | Observation::ServerVersion(_)
        | Observation::Program(_) => {}
    }
}

/// Masks one string by its key.
fn text(key: &str, value: &mut String) {
    if let Some(masked) = redact::changed(key, value) {
        *value = masked;
    }
}

fn container(it: &mut Container) {
    let mut arguments = Arguments::default();
    for argument in &mut it.command {
        if let Some(masked) = arguments.changed("", &argument.value) {
            argument.value = masked;
        }
    }
    it.message.iter_mut().chain(&mut it.last_message).chain(&mut it.runtime).for_each(|seen| text("", &mut seen.value));
    it.probes.made_mut().into_iter().chain(it.fields.made_mut()).for_each(fields);
}

fn conditions(all: &mut Map<String, Seen<Condition>>) {
    for message in all.values_mut().filter_map(|it| it.value.message.as_mut()) {
        text("", message);
    }
}

/// Masks labels and annotations.
fn named(all: &mut Map<String, String>) {
    for (key, value) in all.iter_mut() {
        text(key, value);
    }
}

/// Masks fields by their path. A name precedes its value (`env.0.name`, `env.0.value`). A path that ends in a
/// number is an item of a list (`command.0`), where a flag may precede its value.
pub(in crate::model) fn fields(all: &mut Map<String, Seen<String>>) {
    let mut variable: Option<String> = None;
    let mut listed: Vec<(&str, usize, &mut String)> = Vec::new();
    for (path, seen) in all.iter_mut() {
        let value = &mut seen.value;
        if let Some((list, place)) = path.rsplit_once('.').and_then(|(list, place)| Some((list, place.parse().ok()?))) {
            listed.push((list, place, value));
            continue;
        }
        match variable.take() {
            Some(name) if path.as_bytes().ends_with(b".value") => text(&name, value),
            // This column of a table holds the names of Secrets.
            _ if path == "SECRET" => {}
            _ => text(path, value),
        }
        variable = path.strip_suffix(".name").map(|item| redact::key_of_named_value(item, value));
    }
    // Paths are sorted as text, so the tenth comes before the second.
    listed.sort_by(|a, b| (a.0, a.1).cmp(&(b.0, b.1)));
    let mut arguments = ("", Arguments::default());
    for (list, _, value) in listed {
        if arguments.0 != list {
            arguments = (list, Arguments::default());
        }
        if let Some(masked) = arguments.1.changed(list, value) {
            *value = masked;
        }
    }
}

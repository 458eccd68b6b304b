//! Masks secrets before they enter the model, so that nothing made from it (findings, pictures, files, links) can contain them.

use porthole_base::kind::Kind;
use porthole_base::order::Map;
use porthole_base::span::Seen;
use porthole_redact::arguments::Arguments;

use crate::build::observed::Observation;
use crate::masking::{fields, text};
use crate::pod::{Condition, Container};

const USUAL_COLUMNS: [&str; 7] = ["name", "namespace", "type", "data", "age", "labels", "annotations"];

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
        Observation::Other(it) => {
            fields(&mut it.fields);
            if it.id.kind == Kind::Secret {
                custom_columns(&mut it.fields);
            }
        }
        Observation::Event(it) => text("", &mut it.message),
        Observation::Message(it) => text("", &mut it.text),
        Observation::Log(it) => text("", &mut it.message),
        Observation::Alert(alert) => alert.description.iter_mut().for_each(|seen| text("", &mut seen.value)),
        Observation::Endpoint(it) => text("", &mut it.value.url),
        Observation::Listing(_)
        | Observation::Check(_)
        | Observation::ClientVersion(_)
        | Observation::ServerVersion(_)
        | Observation::Program(_) => {}
    }
}

/// Masks the cells of a Secret's row that kubectl does not print by default, since they may be its data.
fn custom_columns(all: &mut Map<String, Seen<String>>) {
    let is_usual = |key: &str| key.contains('.') || USUAL_COLUMNS.iter().any(|it| key.eq_ignore_ascii_case(it));
    for (_, cell) in all.iter_mut().filter(|(key, _)| !is_usual(key)) {
        text("stringData.value", &mut cell.value);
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

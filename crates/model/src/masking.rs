//! Masks secrets in the strings and fields of the model, whether they are read at once or extracted later.

use porthole_base::order::Map;
use porthole_base::order::SharedSort;
use porthole_base::span::Seen;
use porthole_redact as redact;
use porthole_redact::arguments::Arguments;

/// Masks one string by its key.
pub(super) fn text(key: &str, value: &mut String) {
    if let Some(masked) = redact::changed(key, value) {
        *value = masked;
    }
}

/// Masks fields by their path. A name precedes its value (`env.0.name`, `env.0.value`). A path that ends in a
/// number is an item of a list (`command.0`), where a flag may precede its value.
pub(super) fn fields(all: &mut Map<String, Seen<String>>) {
    let mut variable: Option<String> = None;
    let mut listed: Vec<(&str, usize, &mut String)> = Vec::new();
    for (path, seen) in all.iter_mut() {
        // The `data` of a ControllerRevision is a pod template, and not encoded.
        let path = path.strip_prefix("data.").filter(|rest| rest.starts_with("spec.template.")).unwrap_or(path);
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
    listed.order_by(|a, b| (a.0, a.1).cmp(&(b.0, b.1)));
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

//! Reads catalogue entries at run time.

use crate::base::tree::{Tree, Value, yaml};
use crate::catalogue::entry::{Command, Entry, EntryText, Harm};

/// The entries of one file, with the keys of this or an earlier release. Unknown keys are ignored.
#[deprecated(note = "the catalogue is read at build time: use `entries`")]
pub fn read(text: &str) -> Vec<Entry> {
    let mut tree = Tree::default();
    yaml::read(text, 0, &mut tree);
    let entries = tree.root(text).map(|root| root.children().map(one).collect());
    entries.unwrap_or_default()
}

fn one(value: Value<'_>) -> Entry {
    let words = |lang: &str| {
        let of = |key: &str| value.get(lang).map_or("", |it| text(it, key));
        EntryText { title: of("title"), why: of("why"), fix: of("fix") }
    };
    let key = |new: &'static str, old: &'static str| if value.get(new).is_some() { new } else { old };
    Entry {
        id: text(value, "id"),
        sign: text(value, key("signal", "sign")),
        rule: kept(&list(value, key("superseded_by", "rule")).join(" ")),
        harm: match text(value, "severity") {
            "critical" => Harm::Critical,
            "warning" => Harm::Warning,
            "info" => Harm::Info,
            _ => Harm::None,
        },
        fatal: text(value, "fatal") == "true",
        by: list(value, key("programs", "by")),
        known: text(value, "requires_program") == "true" || text(value, "program") == "known",
        general: text(value, key("fallback", "general")) == "true",
        reason: list(value, key("event_reasons", "reason")),
        info: text(value, "matches_info") == "true" || text(value, "level") == "info",
        says: list(value, key("patterns", "says")),
        not: list(value, key("unless", "not")),
        en: words("en"),
        zh: words("zh"),
        next: value.get("next").into_iter().flat_map(Value::children).map(command).collect(),
        sample: list(value, key("samples", "sample")),
    }
}

fn command(value: Value<'_>) -> Command {
    match value.str() {
        Some(run) => Command { run: kept(run), ..Command::default() },
        None => {
            let node = text(value, "node");
            let run = if node.is_empty() { text(value, "run") } else { node };
            Command { run, en: text(value, "en"), zh: text(value, "zh"), on_node: !node.is_empty() }
        }
    }
}

fn text(value: Value<'_>, key: &str) -> &'static str {
    value.get(key).and_then(Value::str).map_or("", kept)
}

/// One text, or a list of them.
fn list(value: Value<'_>, key: &str) -> Vec<&'static str> {
    let Some(it) = value.get(key) else { return Vec::new() };
    it.str().map_or_else(|| it.children().filter_map(Value::str).map(kept).collect(), |one| vec![kept(one)])
}

/// An `Entry` holds static strings.
fn kept(text: &str) -> &'static str {
    String::leak(text.to_owned())
}

//! The catalogue: one YAML file for each area in the folder `catalogue`, checked and embedded by `build.rs`.

use std::collections::BTreeMap;
use std::sync::LazyLock;

#[doc(hidden)]
#[expect(deprecated, reason = "the released path")]
pub use crate::compat::catalogue::read;
use crate::meanings::entry::{Command, Entry, EntryText, Harm};
use crate::meanings::schema::{Definition, Next, Severity, Texts};

/// `build.rs` wrote this JSON from the same type, so parsing cannot fail.
static DEFINITIONS: LazyLock<Vec<Definition>> =
    LazyLock::new(|| serde_json::from_str(include_str!(concat!(env!("OUT_DIR"), "/catalogue.json"))).unwrap_or_default());
static ENTRIES: LazyLock<Vec<Entry>> = LazyLock::new(|| DEFINITIONS.iter().map(to_entry).collect());
static BY_ID: LazyLock<BTreeMap<&str, &Entry>> = LazyLock::new(|| ENTRIES.iter().rev().map(|entry| (entry.id, entry)).collect());

/// Every entry, in the order of the files' names.
pub fn entries() -> &'static [Entry] {
    &ENTRIES
}

/// The entry of an id.
pub fn entry(id: &str) -> Option<&'static Entry> {
    BY_ID.get(id).copied()
}

fn to_entry(definition: &'static Definition) -> Entry {
    let list = |items: &'static [String]| items.iter().map(String::as_str).collect();
    let texts = |texts: Option<&'static Texts>| {
        texts.map_or_else(EntryText::default, |it| EntryText { title: &it.title, why: &it.why, fix: &it.fix })
    };
    Entry {
        id: &definition.id,
        sign: &definition.signal,
        rule: definition.superseded_by.join(" ").leak(),
        harm: match definition.severity {
            Some(Severity::Critical) => Harm::Critical,
            Some(Severity::Warning) => Harm::Warning,
            Some(Severity::Info) => Harm::Info,
            Some(Severity::Harmless) | None => Harm::None,
        },
        fatal: definition.fatal,
        by: list(&definition.programs),
        known: definition.requires_program || definition.program.is_some(),
        general: definition.fallback,
        reason: list(&definition.event_reasons),
        info: definition.matches_info || definition.level.is_some(),
        says: list(&definition.patterns),
        not: list(&definition.unless),
        en: texts(definition.en.as_ref()),
        zh: texts(definition.zh.as_ref()),
        next: definition.next.iter().map(to_command).collect(),
        sample: Vec::new(),
    }
}

fn to_command(next: &'static Next) -> Command {
    match next {
        Next::Bare(run) => Command { run, ..Command::default() },
        Next::Run { run, en, zh } => Command { run, en, zh, on_node: false },
        Next::Node { node, en, zh } => Command { run: node, en, zh, on_node: true },
    }
}

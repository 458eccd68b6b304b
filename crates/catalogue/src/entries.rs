//! Loads the catalogue: one YAML file for each area in the folder `entries`, checked and embedded by `build.rs`.

use std::sync::{LazyLock, OnceLock};

use porthole_base::i18n::Phrase;
use porthole_base::template::fill;

use crate::entry::{Command, Entry, EntryText, Harm};
use crate::index::Index;
use crate::schema::{Definition, Group, LastResort, Next, PullFailure, Role, Severity, Site, Speaker, Speakers, Tag, Texts, Variant, When};

static JSON: &str = include_str!(concat!(env!("OUT_DIR"), "/catalogue.json"));
/// `build.rs` wrote the index and the JSON from the same types, so parsing cannot fail.
pub(super) static INDEX: LazyLock<Index<'_>> =
    LazyLock::new(|| postcard::from_bytes(include_bytes!(concat!(env!("OUT_DIR"), "/catalogue.index"))).unwrap_or_default());

/// An entry that has been parsed.
struct Loaded {
    definition: &'static Definition,
    entry: Entry,
    /// Each as an entry with the same id.
    variants: Vec<(&'static When, Entry)>,
}

/// Parses an entry when it is first needed.
fn load(at: usize) -> Option<&'static Loaded> {
    static ALL: LazyLock<Vec<OnceLock<Box<Loaded>>>> = LazyLock::new(|| INDEX.entries.iter().map(|_| OnceLock::new()).collect());
    let bytes = INDEX.entries.get(at)?;
    Some(ALL.get(at)?.get_or_init(|| {
        let definition: &Definition = Box::leak(JSON.get(bytes.clone()).and_then(|it| serde_json::from_str(it).ok()).unwrap_or_default());
        let variants = definition.variants.iter().map(|it| (&it.when, to_variant(definition, it))).collect();
        Box::new(Loaded { definition, entry: to_entry(definition), variants })
    }))
}

fn load_by_id(id: &str) -> Option<&'static Loaded> {
    load(INDEX.ids.get(INDEX.ids.binary_search_by_key(&id, |(own, _)| own).ok()?)?.1)
}

/// Every entry, in the order of the files' names. The first call parses the whole catalogue.
pub fn entries() -> &'static [Entry] {
    static ALL: LazyLock<Vec<Entry>> = LazyLock::new(|| (0..INDEX.entries.len()).filter_map(entry_at).cloned().collect());
    &ALL
}

pub(super) fn entry_at(at: usize) -> Option<&'static Entry> {
    Some(&load(at)?.entry)
}

/// The entry with this id or alias.
pub fn entry(id: &str) -> Option<&'static Entry> {
    Some(&load_by_id(id)?.entry)
}

impl Entry {
    fn definition(&self) -> Option<&'static Definition> {
        Some(load_by_id(self.id)?.definition)
    }

    /// Defaults to `Role::Cause`.
    pub fn role(&self) -> Role {
        self.definition().and_then(|it| it.role).unwrap_or(Role::Cause)
    }

    /// Whether it is a cause in words that many programs share.
    pub fn is_generic(&self) -> bool {
        self.role() == Role::Generic
    }

    /// Whether its texts are true for a speaker. They are if the speaker is unknown, or a person who quotes the message.
    pub fn is_true_for(&self, speaker: Option<Speaker>) -> bool {
        match (self.definition().and_then(|it| it.speakers.as_ref()), speaker) {
            (Some(Speakers::Only(speakers)), Some(speaker)) => speaker == Speaker::Person || speakers.contains(&speaker),
            _ => true,
        }
    }

    /// Whether it is about a component of the cluster, and so is never the meaning of an application's message.
    pub fn is_about_cluster(&self) -> bool {
        // Entries without an id are the signals of the rules about the control plane.
        self.id.is_empty()
            || match self.definition().and_then(|it| it.speakers.as_ref()) {
                Some(Speakers::Only(speakers)) => {
                    [Speaker::Installer, Speaker::Node].iter().all(|it| speakers.contains(it)) && !speakers.contains(&Speaker::Pod)
                }
                speakers => matches!(speakers, Some(Speakers::Group(Group::Cluster))),
            }
    }

    pub(super) fn vocabulary(&self) -> &'static str {
        self.definition().map_or("", |definition| &definition.vocabulary)
    }

    /// The numbers of the sentences that the short answer shows. A variant has other sentences, so it declares none.
    pub fn short_why(&self) -> Option<&'static [usize]> {
        let definition = self.definition()?;
        definition.short_why.as_deref().filter(|_| definition.en.as_ref().is_some_and(|texts| texts.why == self.en.why))
    }

    /// Whether it declares that its message has only one cause. A variant declares that for its own texts.
    pub fn is_certain(&self) -> bool {
        let Some(definition) = self.definition() else { return false };
        match definition.variants.iter().find(|variant| std::ptr::eq(variant.en.why.as_str(), self.en.why)) {
            Some(variant) => variant.certain,
            None => definition.certain,
        }
    }

    /// Its dangerous advice, which is not part of its fix.
    pub fn last_resorts(&self) -> &'static [LastResort] {
        self.definition().map_or(&[], |it| &it.last_resort)
    }

    pub fn site(&self) -> &'static [Site] {
        self.definition().map_or(&[], |it| &it.site)
    }

    pub fn has_tag(&self, tag: Tag) -> bool {
        self.definition().is_some_and(|it| it.tags.contains(&tag))
    }

    /// The words on the arrow of a call that fails with this error.
    pub fn call_label(&self, value: &dyn Fn(&str) -> Option<String>) -> Option<Phrase> {
        self.definition()?.call_label.as_ref().map(|[en, zh]| Phrase { en: fill(en, value), zh: fill(zh, value) })
    }

    /// Its class, if it is the cause of a failed image pull.
    pub fn pull_failure(&self) -> Option<PullFailure> {
        self.definition()?.pull_failure
    }

    /// Whether its own explanation and fix were written for this inner cause.
    pub fn covers(&self, inner: &Self) -> bool {
        self.definition().is_some_and(|it| it.covers.iter().any(|id| id == inner.id))
    }

    /// Whether the rule or entry with this id gives a fuller answer.
    pub fn is_superseded_by(&self, id: &str) -> bool {
        self.rule.split_whitespace().any(|it| it == id)
    }

    /// The ids of the entries that it has replaced.
    pub fn aliases(&self) -> &'static [String] {
        self.definition().map_or(&[], |it| &it.aliases)
    }

    /// Its variants with their conditions.
    pub(crate) fn variants(&self) -> &'static [(&'static When, Self)] {
        load_by_id(self.id).map_or(&[], |it| &it.variants)
    }
}

fn to_variant(definition: &'static Definition, variant: &'static Variant) -> Entry {
    let entry = to_entry(definition);
    let next = if variant.next.is_empty() { entry.next.clone() } else { variant.next.iter().map(to_command).collect() };
    // A variant with another title needs its own words for a card.
    let brief = if variant.en.title == entry.en.title { entry.brief } else { variant.brief.as_ref().map(to_templates) };
    Entry { en: to_text(&variant.en), zh: to_text(&variant.zh), brief, next, ..entry }
}

fn to_templates([en, zh]: &'static [String; 2]) -> [&'static str; 2] {
    [en, zh]
}

fn to_text(texts: &'static Texts) -> EntryText {
    EntryText { title: &texts.title, why: &texts.why, fix: &texts.fix }
}

fn to_entry(definition: &'static Definition) -> Entry {
    let list = |items: &'static [String]| items.iter().map(String::as_str).collect();
    Entry {
        id: &definition.id,
        signal: &definition.signal,
        rule: definition.superseded_by.join(" ").leak(),
        harm: match definition.severity {
            Some(Severity::Critical) => Harm::Critical,
            Some(Severity::Warning) => Harm::Warning,
            Some(Severity::Info) => Harm::Info,
            Some(Severity::Harmless) | None => Harm::None,
        },
        fatal: definition.fatal,
        by: list(&definition.programs),
        known: definition.requires_program,
        general: definition.fallback,
        reason: list(&definition.event_reasons),
        info: definition.matches_info,
        says: list(&definition.patterns),
        not: list(&definition.unless),
        en: definition.en.as_ref().map_or_default(to_text),
        zh: definition.zh.as_ref().map_or_default(to_text),
        brief: definition.brief.as_ref().map(to_templates),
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

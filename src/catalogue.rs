//! What the sentences of programs mean: the catalogue, and the search for all of it in one pass over a text.
//!
//! An entry is data (`catalogue/entries/*.yaml`): the wordings of a sentence, what it means, what to do and what to run next, in both
//! languages. Nothing here knows where a sentence stood: an event, a log, a chat.

pub(crate) mod argo;
pub(crate) mod chain;
pub mod complaint;
pub(crate) mod connection;
pub(crate) mod container_start;
pub mod entries;
pub mod entry;
pub(crate) mod eviction;
mod finder;
pub mod level;
pub(crate) mod mention;
pub(crate) mod probe;
pub(crate) mod said;
pub(crate) mod scheduler;
pub(crate) mod schema;
pub(crate) mod server_answer;
pub(crate) mod stated;
pub(crate) mod target;
pub(crate) mod validity;
pub(crate) mod webhook_call;
mod wording;

use std::ops::Range;
use std::sync::OnceLock;

use crate::catalogue::entry::Entry;
use crate::catalogue::finder::Finder;
use crate::catalogue::level::Level;
use crate::catalogue::wording::Wording;

/// Stands for a program where a text is somebody's own words: `my pod is in CrashLoopBackOff`. Only entries that name it hold for these
/// alone; whatever programs say may be quoted in them.
pub const PEOPLE: &str = "people";

/// What is known of a sentence besides its words.
#[derive(Clone, Copy, Debug, Default)]
pub struct Circumstances<'a> {
    /// The program that said it, where the text tells.
    pub program: Option<&'a str>,
    /// The reason of its event, likewise.
    pub reason: Option<&'a str>,
    /// How bad the program says it is.
    pub level: Level,
}

/// An entry of the catalogue that a sentence matches, with what stood in its slots.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Meaning {
    /// The entry.
    pub entry: &'static Entry,
    /// Slots by name, in the order of the wording.
    pub slots: Vec<(&'static str, String)>,
}

impl Meaning {
    /// What stood in a slot.
    pub fn slot(&self, name: &str) -> Option<String> {
        self.slots.iter().find(|(slot, _)| *slot == name).map(|(_, value)| value.clone())
    }
}

/// All that the catalogue knows of a sentence.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KnownSentence {
    /// What it means.
    pub meaning: Option<Meaning>,
    /// What rules call it, if one asks for such lines; else empty. Entries without a word for the reader have a say here, too.
    pub sign: &'static str,
}

/// What a sentence means: of several entries the one whose wording matches most of it.
pub fn find(text: &str, circumstances: Circumstances<'_>) -> Option<Meaning> {
    look_up(text, circumstances).meaning
}

/// What a sentence means, and what rules call it.
pub fn look_up(text: &str, circumstances: Circumstances<'_>) -> KnownSentence {
    finder().find(text, circumstances)
}

/// Where a text has the fixed words of entries, as byte ranges.
pub(crate) fn fixed_words(text: &str) -> Vec<(&'static Entry, Range<usize>)> {
    finder().fixed_words(text)
}

fn finder() -> &'static Finder {
    static FINDER: OnceLock<Finder> = OnceLock::new();
    FINDER.get_or_init(|| Finder::new(entries::entries()))
}

/// The slots of a wording, by name.
pub fn slot_names(wording: &'static str) -> Vec<&'static str> {
    Wording::new(wording).names().collect()
}

/// The words of a wording that are looked for first.
pub fn anchor(wording: &'static str) -> String {
    Wording::new(wording).anchor().to_owned()
}

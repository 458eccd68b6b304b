//! The catalogue of known messages, and the search for all of its patterns in one pass over a text.
//!
//! It must not know objects or verdicts, nor whether a message came from an event, a log or a chat. Start reading at a file in `entries/`.
//! An entry is data: the patterns of a message, its explanation, a fix and the commands to run next, in both languages.
//!
//! # Cost
//!
//! - A log is searched for one fixed string of each pattern, its *anchor*. The longer the shortest anchor is, the more bytes the search
//!   can skip. Most log lines have the level info, so each pattern of an entry with `matches_info` should have one of at least eight bytes.
//! - `entries()` parses the whole catalogue, so do not call it during a diagnosis. `entry(id)` parses one entry.

pub mod argo;
pub mod brief;
pub mod chain;
pub mod code_name;
pub mod complaint;
pub mod connection;
pub mod container_start;
mod damage;
mod doubt;
pub mod entries;
pub mod entry;
pub mod eviction;
pub mod fact;
mod finder;
mod index;
pub mod level;
pub mod literals;
mod localised;
pub mod mention;
mod pattern;
mod phase;
pub mod probe;
pub mod said;
pub mod scheduler;
pub mod schema;
pub mod server_answer;
mod slot_type;
pub mod stated;
mod syntax;
pub mod target;
pub mod terms;
pub mod validity;
pub mod webhook_call;

use std::ops::Range;
use std::sync::OnceLock;

use crate::entry::{Entry, Harm};
use crate::finder::Finder;
use crate::level::Level;
use crate::syntax::Pattern;

/// The pseudo-program for text that a person wrote: `my pod is in CrashLoopBackOff`. Entries that name it match only such text. Other
/// entries can match it too, because people quote programs.
pub const PEOPLE: &str = "people";

/// The pseudo-program for a reply of the user's own shell. No pod has written it, whichever command it follows.
pub const OWN_SHELL: &str = "your shell";

/// Longer than the words of a status, such as `CrashLoopBackOff`.
const MIN_DISTINCT_WEIGHT: usize = 20;

/// What is known about a message besides its text.
#[derive(Clone, Copy, Debug, Default)]
pub struct Circumstances<'a> {
    /// The program that wrote the message, if known.
    pub program: Option<&'a str>,
    /// The reason of the event that carries the message, if any.
    pub reason: Option<&'a str>,
    /// The log level of the message.
    pub level: Level,
}

/// An entry that matches a message, with the values of its slots.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Meaning {
    pub entry: &'static Entry,
    /// Slot names and values, in pattern order.
    pub slots: Vec<(&'static str, String)>,
}

impl Meaning {
    /// The value of a slot.
    pub fn slot(&self, name: &str) -> Option<String> {
        self.slots.iter().find(|(slot, _)| *slot == name).map(|(_, value)| value.clone())
    }
}

/// The result of looking up a message.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KnownSentence {
    /// The best matching entry that has an id.
    pub meaning: Option<Meaning>,
    /// The signal by which rules refer to the message, or empty. It can come from an entry without user-facing text.
    pub signal: &'static str,
}

/// The meaning of a message. If several entries match, the longest literal match wins.
pub fn find(text: &str, circumstances: Circumstances<'_>) -> Option<Meaning> {
    look_up(text, circumstances).meaning
}

/// The meaning and the signal of a message.
pub fn look_up(text: &str, circumstances: Circumstances<'_>) -> KnownSentence {
    finder().find(text, circumstances)
}

/// The meaning and the signal of a message that an application wrote.
pub fn look_up_for_application(text: &str, circumstances: Circumstances<'_>) -> KnownSentence {
    finder().find_among(text, circumstances, |entry| !entry.is_about_cluster())
}

/// The id of the entry that a text matches, if that is a fault and its pattern is too long to match by chance.
pub fn distinct_fault(text: &str) -> Option<&'static str> {
    let (matches, text) = finder().find_all(text, Circumstances::default());
    let best = chain::heaviest(matches.iter().filter(|found| !found.is_excluded))?;
    let entry = best.meaning.entry;
    let has_words =
        best.literals.len() > 1 || best.literals.iter().any(|(start, end)| text.get(*start..*end).is_some_and(|words| words.contains(' ')));
    ((has_words || entry.role() == schema::Role::Cause)
        && best.weight >= MIN_DISTINCT_WEIGHT
        && matches!(entry.harm, Harm::Critical | Harm::Warning))
    .then_some(entry.id)
}

/// The byte ranges of a text that match the literal parts of entries.
pub fn fixed_words(text: &str) -> Vec<(&'static Entry, Range<usize>)> {
    finder().fixed_words(text)
}

fn finder() -> &'static Finder {
    static FINDER: OnceLock<Finder> = OnceLock::new();
    FINDER.get_or_init(Finder::new)
}

/// The names of the slots in a pattern.
pub fn slot_names(pattern: &'static str) -> Vec<&'static str> {
    Pattern::new(pattern).names().collect()
}

/// The literal of a pattern that the search looks for first.
pub fn anchor(pattern: &'static str) -> String {
    Pattern::new(pattern).anchor().to_owned()
}

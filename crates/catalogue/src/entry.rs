//! An entry of the catalogue.

use porthole_base::i18n::Phrase;
use porthole_base::template::{fill, slots};

use crate::pattern::is_chinese;

/// How severe a matched message is for the cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Harm {
    /// Something is broken.
    Critical,
    /// It needs attention.
    Warning,
    /// Worth knowing.
    Info,
    /// Normal noise.
    #[default]
    None,
}

/// The meaning of one message, with all the patterns that match it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each is a switch of the catalogue")]
pub struct Entry {
    /// Kebab-case. It is printed and stored with dismissals, so it never changes. Empty if the entry only provides a signal for rules.
    pub id: &'static str,
    /// The signal by which rules refer to matching lines, or empty.
    pub signal: &'static str,
    /// Space-separated ids of the rules or entries that supersede this one. If one of them has a finding, this entry has none.
    pub rule: &'static str,
    pub harm: Harm,
    /// Whether the error prevents the kubelet or k3s from running. If so, it is over once the node is Ready.
    pub fatal: bool,
    /// Name prefixes of the programs that write the message. Empty means any program.
    pub by: Vec<&'static str>,
    /// Whether the entry matches only if the program is known.
    pub known: bool,
    /// Whether this is a fallback: many programs use its words, so it applies only if no other entry does.
    pub general: bool,
    /// The event reasons that the entry applies to. Empty means any reason.
    pub reason: Vec<&'static str>,
    /// Whether the entry also matches lines at level info.
    pub info: bool,
    /// The patterns, as written in the catalogue.
    pub says: Vec<&'static str>,
    /// Words that the message must not contain.
    pub not: Vec<&'static str>,
    pub en: EntryText,
    pub zh: EntryText,
    /// The templates of the words that it declares for a card.
    pub brief: Option<[&'static str; 2]>,
    /// The commands to run next.
    pub next: Vec<Command>,
    /// Sample messages. Empty in the embedded catalogue, which omits them.
    pub sample: Vec<&'static str>,
}

/// The texts of an entry in one language, with `{slots}`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct EntryText {
    /// What is wrong, in one line, without the object's name.
    pub title: &'static str,
    /// The explanation.
    pub why: &'static str,
    /// What to do.
    pub fix: &'static str,
}

/// A command that an entry suggests, with `{slots}`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Command {
    /// The command line.
    pub run: &'static str,
    /// The English caption. If empty, the default caption of the kubectl verb is used.
    pub en: &'static str,
    /// The Chinese caption.
    pub zh: &'static str,
    /// Whether it runs on a node.
    pub on_node: bool,
}

impl Entry {
    /// One of the texts in both languages, with the slots filled in.
    pub fn phrase(&self, part: fn(&EntryText) -> &'static str, value: &dyn Fn(&str) -> Option<String>) -> Phrase {
        Phrase { en: fill(part(&self.en), value), zh: remove_spaces_in_chinese(&fill(part(&self.zh), value)) }
    }

    /// Whether the texts never use this slot without a default.
    pub(crate) fn can_do_without(&self, slot: &str) -> bool {
        let texts = [&self.en, &self.zh].into_iter().flat_map(|it| [it.title, it.why, it.fix]);
        !texts.flat_map(slots).any(|(name, has_default)| name == slot && !has_default)
    }
}

/// Removes spaces between Chinese characters. They appear when a slot meant for a Latin name is filled with Chinese text.
pub fn remove_spaces_in_chinese(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut chars = text.chars().peekable();
    while let Some(c) = chars.next() {
        let between = c == ' ' && out.ends_with(is_chinese) && chars.peek().copied().is_some_and(is_chinese);
        if !between {
            out.push(c);
        }
    }
    out
}

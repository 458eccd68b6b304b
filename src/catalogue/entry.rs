//! An entry of the catalogue.

use crate::base::i18n::{Lang, Phrase};
use crate::catalogue::wording::is_chinese;

/// What it does to the cluster when a program says so.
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

/// What one sentence, in any of its wordings, means.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each is a switch of the catalogue")]
pub struct Entry {
    /// Kebab-case. Stored with what a reader has dismissed, and printed: it never changes. Empty where only rules make something of it.
    pub id: &'static str,
    /// What rules call lines that say it; empty where none asks.
    pub sign: &'static str,
    /// Rules, or other entries, that say the same and more: if one of them speaks, this one is silent.
    pub rule: &'static str,
    /// How bad it is.
    pub harm: Harm,
    /// Whether the kubelet or k3s cannot run while it says so: once its node is Ready, that is over.
    pub fatal: bool,
    /// Beginnings of the names of programs that say it; empty: any.
    pub by: Vec<&'static str>,
    /// Whether the program has to be known.
    pub known: bool,
    /// Whether it holds only where no other entry does: its words are those of many programs.
    pub general: bool,
    /// Reasons of events that it has; empty: any.
    pub reason: Vec<&'static str>,
    /// Whether lines that call themselves information say it as well.
    pub info: bool,
    /// The wordings, as written in the catalogue.
    pub says: Vec<&'static str>,
    /// Words that the sentence must not have.
    pub not: Vec<&'static str>,
    /// English.
    pub en: EntryText,
    /// 简体中文.
    pub zh: EntryText,
    /// The next commands.
    pub next: Vec<Command>,
    /// Sentences as programs print them; a test sends each through the search.
    pub sample: Vec<&'static str>,
}

/// The words of an entry in one language, with `{slots}`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct EntryText {
    /// What is wrong, in one line, without the object's name.
    pub title: &'static str,
    /// What it means.
    pub why: &'static str,
    /// What to do.
    pub fix: &'static str,
}

/// A command that an entry suggests, with `{slots}`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Command {
    /// As typed.
    pub run: &'static str,
    /// What it tells, in English; empty: what the verb of kubectl tells.
    pub en: &'static str,
    /// 简体中文.
    pub zh: &'static str,
    /// Whether it runs on a node.
    pub on_node: bool,
}

impl Entry {
    /// The words in one language.
    pub fn text_in(&self, lang: Lang) -> &EntryText {
        match lang {
            Lang::En => &self.en,
            Lang::Zh => &self.zh,
        }
    }

    /// A text of it in both languages, with the slots filled in.
    pub fn phrase(&self, part: fn(&EntryText) -> &'static str, value: &dyn Fn(&str) -> Option<String>) -> Phrase {
        Phrase { en: fill_slots(part(&self.en), value), zh: close_up(&fill_slots(part(&self.zh), value)) }
    }

    /// Whether its texts make sense without that slot.
    pub fn can_do_without(&self, slot: &str) -> bool {
        let texts = [&self.en, &self.zh].into_iter().flat_map(|it| [it.title, it.why, it.fix]);
        !texts.flat_map(slots).any(|(name, other_words)| name == slot && !other_words)
    }
}

/// Replaces each `{slot}` by its value; `{slot|other words}` by the other words where there is none.
pub fn fill_slots(template: &str, value: &dyn Fn(&str) -> Option<String>) -> String {
    let mut out = String::with_capacity(template.len() + 32);
    let mut rest = template;
    while let Some((before, after)) = rest.split_once('{') {
        out.push_str(before);
        let Some((slot, after)) = after.split_once('}') else {
            out.push('{');
            rest = after;
            continue;
        };
        let (name, other) = slot.split_once('|').unwrap_or((slot, ""));
        if name.is_empty() || !name.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'_') {
            // A brace of a command, such as `{.status}` of a JSONPath.
            out.push('{');
            out.push_str(slot);
            out.push('}');
        } else {
            out.push_str(&value(name).filter(|it| other.is_empty() || has_content(it)).unwrap_or_else(|| other.to_owned()));
        }
        rest = after;
    }
    out.push_str(rest);
    out
}

/// Whether a value is more than stray punctuation. The root path, a wildcard and the marks that stand in for a value count.
fn has_content(value: &str) -> bool {
    value.chars().any(|c| c.is_alphanumeric() || matches!(c, '/' | '*' | '…' | '\u{1}'))
}

/// A Chinese text without the blanks that stood around a name where other Chinese words now stand.
fn close_up(text: &str) -> String {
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

/// The slots that a template uses: each with whether it has other words where there is no value.
pub fn slots(template: &str) -> impl Iterator<Item = (&str, bool)> {
    let slot = |part: &'_ str| -> Option<usize> { part.find('}') };
    template.split('{').skip(1).filter_map(move |part| part.get(..slot(part)?)).filter_map(|slot| {
        let (name, other) = slot.split_once('|').unwrap_or((slot, ""));
        let named = !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'_');
        named.then_some((name, !other.is_empty()))
    })
}

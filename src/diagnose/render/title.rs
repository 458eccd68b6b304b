//! The title of a finding from the catalogue: who, what failed, and why.

use crate::base::i18n::Phrase;
use crate::base::strings::truncate;
use crate::catalogue::Meaning;
use crate::catalogue::chain::Chain;
use crate::catalogue::complaint::is_of_people;
use crate::catalogue::entry::{Harm, slots};
use crate::catalogue::schema::Speaker;
use crate::diagnose::read::innermost_error::{innermost, with_short_paths};
use crate::diagnose::read::{Message, Messages, fact_about};
use crate::phrase;

/// Longest quote in a title.
const MAX_QUOTE_CHARS: usize = 140;
/// Slots that hold the rest of an error chain.
const REASON_SLOTS: [&str; 3] = ["reason", "error", "message"];
/// A marker for the reason slot of a wrapper, later replaced with the cause.
const REASON_MARK: &str = "\u{1}";

/// What is wrong, without the name of the object.
pub(crate) fn without_subject(messages: &Messages<'_>, message: &Message<'_>, chain: &Chain) -> Phrase {
    let Some(inner) = &chain.inner else { return of_one(messages, message, chain, &chain.outer) };
    // The program's own words say more than a fallback entry.
    let cause = if inner.entry.general { quote(message) } else { of_one(messages, message, chain, inner) };
    let value = |name: &str| {
        if REASON_SLOTS.contains(&name) { Some(REASON_MARK.to_owned()) } else { slot(messages, message, chain, &chain.outer, name) }
    };
    let action = chain.outer.entry.phrase(|text| text.title, &value);
    if action.en.contains(REASON_MARK) {
        Phrase { en: action.en.replace(REASON_MARK, &cause.en), zh: action.zh.replace(REASON_MARK, &cause.zh) }
    } else {
        with_reason(action, &cause)
    }
}

/// The value of a slot: from the pattern, else from the rest of the message, else from the rest of the text.
pub(super) fn slot(messages: &Messages<'_>, message: &Message<'_>, chain: &Chain, meaning: &Meaning, name: &str) -> Option<String> {
    // A pattern takes the word before an error for its address, but that can be the class of an exception.
    let is_class = |value: &String| name == "address" && (value.ends_with("Error") || value.ends_with("Exception"));
    let of_pattern = meaning.slot(name).filter(|value| !is_class(value));
    let of_target = || chain.target.slot(name).filter(|_| std::ptr::eq(meaning, chain.cause()) && meaning.entry.is_generic());
    of_pattern.or_else(of_target).or_else(|| fact_about(messages.cluster, message.statement.object.as_ref(), name))
}

fn of_one(messages: &Messages<'_>, message: &Message<'_>, chain: &Chain, meaning: &Meaning) -> Phrase {
    // Only the last link of a chain of errors fits a title.
    let value = |name: &str| {
        slot(messages, message, chain, meaning, name).map(|it| if REASON_SLOTS.contains(&name) { shorten_error(&it) } else { it })
    };
    let title = meaning.entry.phrase(|text| text.title, &value);
    let uses = |template: &str, name: &str| slots(template).any(|(slot, _)| slot == name);
    let text = &meaning.entry.en;
    let passed_on = meaning.slots.iter().find(|(name, _)| REASON_SLOTS.contains(name) && uses(text.why, name) && !uses(text.title, name));
    let is_by_person = message.speaker == Some(Speaker::Person) || is_of_people(message.statement.text);
    match passed_on {
        Some((_, reason)) => with_reason(title, &Phrase::untranslated(shorten_error(reason))),
        None if meaning.entry.general && !is_by_person => with_reason(title, &quote(message)),
        None => title,
    }
}

/// Prefixes the title with its subject; `who` is empty if the subject is unknown.
pub(super) fn with_subject(title: Phrase, who: &Phrase, chain: &Chain) -> Phrase {
    // The titles of harmless entries begin with that word.
    let harmless = title.en.strip_prefix("harmless: ").zip(title.zh.strip_prefix("无害：")).filter(|_| chain.harm() == Harm::None);
    match harmless {
        _ if who.en.is_empty() || title.en.split([' ', '/', ':', '"']).any(|word| word == who.en) => {
            Phrase { en: capitalize(title.en), zh: title.zh }
        }
        Some((en, zh)) => {
            phrase!("{who}: {it} (harmless)", "{who}：{it}（无害）", who = who, it = Phrase { en: en.to_owned(), zh: zh.to_owned() })
        }
        None => phrase!("{who}: {title}", "{who}：{title}", who = who, title = title),
    }
}

/// Appends a reason to a title, unless the title already contains it.
pub(super) fn with_reason(title: Phrase, reason: &Phrase) -> Phrase {
    if title.en.contains(&reason.en) { title } else { phrase!("{title}: {reason}", "{title}：{reason}", title = title, reason = reason) }
}

/// Removes the colon that is left where the text was cut before a reason: `… to server:`, `… (Init:)`.
pub(super) fn trim_end(title: &mut Phrase) {
    for text in [&mut title.en, &mut title.zh] {
        let body = text.trim_end_matches([')', '）']);
        let cut = body.trim_end_matches([':', '：', ' ']).len()..body.len();
        text.replace_range(cut, "");
    }
}

/// The innermost reason of a message, shortened for a title.
fn quote(message: &Message<'_>) -> Phrase {
    Phrase::untranslated(truncate(shorten_error(message.statement.text).trim(), MAX_QUOTE_CHARS))
}

/// Reduces an error to its innermost reason, with long paths shortened.
fn shorten_error(error: &str) -> String {
    let error = with_short_paths(error);
    innermost(&error).map_or_else(|| error.to_string(), str::to_owned)
}

fn capitalize(text: String) -> String {
    // Names at the beginning keep their lower case.
    const NAMES: [&str; 13] = [
        "etcd",
        "kubectl",
        "kubeadm",
        "containerd",
        "runc",
        "crictl",
        "nginx",
        "helm",
        "systemd",
        "flannel",
        "npm",
        "cert-manager",
        "talosctl",
    ];
    let mut chars = text.chars();
    match chars.next() {
        Some(first)
            if text.split(' ').next().is_some_and(|word| word.bytes().all(|byte| byte.is_ascii_lowercase()) && !NAMES.contains(&word)) =>
        {
            first.to_uppercase().chain(chars).collect()
        }
        _ => text,
    }
}

#[cfg(test)]
mod tests {
    use super::trim_end;
    use crate::base::i18n::Phrase;

    #[test]
    fn no_title_ends_in_a_colon() {
        for (raw, trimmed) in
            [("No answer from db: ", "No answer from db"), ("web is stuck (Init:)", "web is stuck (Init)"), ("a: b", "a: b")]
        {
            let mut title = Phrase::untranslated(raw);
            trim_end(&mut title);
            assert_eq!(title.en, trimmed);
        }
    }
}

//! The titles of findings from the catalogue: what an entry calls it, with the reason that the sentence gives.

use crate::diagnose::catalogue_links::append_reason;
use crate::diagnose::read::innermost_error::{innermost, with_short_paths};
use crate::i18n::{Lang, Phrase};
use crate::meanings::complaint::is_of_people;
use crate::meanings::{Meaning, PEOPLE};
use crate::model::statement::Statement;
use crate::phrase;
use crate::strings::truncate;

/// Longest message in a title.
const MOST_LETTERS: usize = 140;

/// What is wrong, in a line that begins with `who`.
pub fn title(statement: &Statement<'_>, meaning: &Meaning, who: &str) -> Phrase {
    // Only the last link of a chain of errors fits a title.
    let short = |name: &str, value: String| if matches!(name, "reason" | "error" | "message") { brief(&value) } else { value };
    let mut phrase = meaning.entry.phrase(|words| words.title, &|name| meaning.slot(name).map(|value| short(name, value)));
    // If the entry knows what failed and the sentence says why, the title has both.
    let words = meaning.entry.text_in(Lang::En);
    let passed_on = |name: &str| words.why.contains(&["{", name].concat()) && !words.title.contains(&["{", name].concat());
    let reason = meaning.slots.iter().find(|(name, _)| matches!(*name, "reason" | "error" | "message") && passed_on(name));
    if let Some((_, reason)) = reason {
        append_reason(&mut phrase, &Phrase::untranslated(brief(reason)));
    } else if meaning.entry.general && statement.program != Some(PEOPLE) && !is_of_people(statement.text) {
        let said = innermost(statement.text).unwrap_or(statement.text);
        append_reason(&mut phrase, &Phrase::untranslated(truncate(said.trim(), MOST_LETTERS)));
    }
    // `web: a default is used (harmless)`.
    if let (false, Some((en, zh))) = (who.is_empty(), phrase.en.strip_prefix("harmless: ").zip(phrase.zh.strip_prefix("无害："))) {
        return phrase!("{who}: {it} (harmless)", "{who}：{it}（无害）", who = who, it = Phrase { en: en.to_owned(), zh: zh.to_owned() });
    }
    if who.is_empty() || phrase.en.split([' ', '/', ':', '"']).any(|word| word == who) {
        return Phrase { en: capital(phrase.en), zh: phrase.zh };
    }
    Phrase { en: format!("{who}: {}", phrase.en), zh: format!("{who}：{}", phrase.zh) }
}

/// An error as it fits a title.
fn brief(error: &str) -> String {
    let error = with_short_paths(error);
    innermost(&error).map_or_else(|| error.to_string(), str::to_owned)
}

fn capital(text: String) -> String {
    // Names at the beginning keep their lower case.
    const NAMES: [&str; 12] =
        ["etcd", "kubectl", "kubeadm", "containerd", "runc", "crictl", "nginx", "helm", "systemd", "flannel", "npm", "cert-manager"];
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

//! The title of a candidate from the catalogue: what failed, and why. It lacks the subject, so it is the same for duplicates.

use porthole_base::strings::truncate;
use porthole_base::template::slots;
use porthole_catalogue::Meaning;
use porthole_catalogue::chain::Chain;
use porthole_catalogue::complaint::is_of_people;
use porthole_catalogue::schema::{Speaker, Tag};
use porthole_catalogue::terms::{Family, Term, shown_in};

use crate::read::facts::value_about;
use crate::read::innermost_error::{headline, innermost, with_short_paths};
use crate::read::{Input, Message};
use crate::texts::wording_entry_title as texts;
use crate::wording::{Wording, say};

/// Longest quote in a title.
const MAX_QUOTE_CHARS: usize = 140;
/// Slots that hold the rest of an error chain.
const REASON_SLOTS: [&str; 3] = ["reason", "error", "message"];

/// What is wrong, without the name of the object.
pub(crate) fn without_subject(input: &Input<'_>, message: &Message<'_>, chain: &Chain) -> Wording {
    if chain.is_doubted() {
        let text = message.statement.text;
        let words = if text.len() <= MAX_QUOTE_CHARS { text.to_owned() } else { headline(text) };
        return say!(reports, words = truncate(words.replace('\t', " ").trim(), MAX_QUOTE_CHARS));
    }
    let Some(cause) = of_inner(input, message, chain) else { return of_one(input, message, chain, &chain.outer) };
    let value = |name: &str| {
        if REASON_SLOTS.contains(&name) { Some(cause.clone()) } else { slot(input, message, chain, &chain.outer, name).map(Wording::Value) }
    };
    let action = Wording::entry_title(chain.outer.entry, &value);
    if slots(chain.outer.entry.en.title).any(|(name, _)| REASON_SLOTS.contains(&name)) { action } else { action.with_reason(cause) }
}

/// The cause inside a wrapper. The program's own words say more than a fallback entry.
pub(crate) fn of_inner(input: &Input<'_>, message: &Message<'_>, chain: &Chain) -> Option<Wording> {
    let inner = chain.inner.as_ref()?;
    Some(if inner.entry.general { quote(message) } else { of_one(input, message, chain, inner) })
}

/// The value of a slot: from the pattern, else from the rest of the message, else from the rest of the text.
pub(crate) fn slot(input: &Input<'_>, message: &Message<'_>, chain: &Chain, meaning: &Meaning, name: &str) -> Option<String> {
    // A pattern takes the word before an error for its address, but that can be the class of an exception.
    let is_class = |value: &String| name == "address" && (value.ends_with("Error") || value.ends_with("Exception"));
    let of_pattern = meaning.slot(name).filter(|value| !is_class(value));
    let of_target = || chain.target.slot(name).filter(|_| std::ptr::eq(meaning, chain.cause()) && meaning.entry.is_generic());
    let store = || if name == "store" { store_in(message.statement.text, meaning) } else { None };
    of_pattern
        .or_else(of_target)
        .or_else(store)
        .or_else(|| typed_word(message, name))
        .or_else(|| value_about(input.cluster, message.statement.object.as_ref(), name))
}

/// A word of the command that printed a message, for a corrected command.
fn typed_word(message: &Message<'_>, slot: &str) -> Option<String> {
    let command = &message.origin?.typed;
    let word = match slot {
        "typed_verb" => &command.verb,
        "second_operand" => command.operands.get(1)?,
        _ => return None,
    };
    let is_plain =
        word.starts_with(|c: char| c.is_ascii_alphanumeric()) && word.chars().all(|c| c.is_ascii_alphanumeric() || "-.".contains(c));
    is_plain.then(|| word.clone())
}

/// The database or broker that a message is about. A user or a database can have the name of another product.
fn store_in(text: &str, meaning: &Meaning) -> Option<String> {
    let mut own_words = text.to_owned();
    for (_, value) in meaning.slots.iter().filter(|(slot, _)| matches!(*slot, "user" | "database")) {
        own_words = own_words.replace(value, " ");
    }
    let stores: Vec<&Term> = shown_in(&own_words).into_iter().filter(|term| term.family == Family::Store).collect();
    let [only] = stores.as_slice() else { return None };
    Some(only.name().to_owned())
}

pub(crate) fn of_one(input: &Input<'_>, message: &Message<'_>, chain: &Chain, meaning: &Meaning) -> Wording {
    // Only the last part of a chain of errors fits a title.
    let value = |name: &str| {
        slot(input, message, chain, meaning, name)
            .or_else(|| if name == "address" && chain.has_tag(Tag::Unreachable) { chain.target.server.map(str::to_owned) } else { None })
            .map(|it| if REASON_SLOTS.contains(&name) { shorten_error(&it) } else { it })
            .map(Wording::Value)
    };
    let title = Wording::entry_title(meaning.entry, &value);
    let uses = |template: &str, name: &str| slots(template).any(|(slot, _)| slot == name);
    let text = &meaning.entry.en;
    let passed_on = meaning.slots.iter().find(|(name, _)| REASON_SLOTS.contains(name) && uses(text.why, name) && !uses(text.title, name));
    let is_by_person = message.speaker == Some(Speaker::Person) || is_of_people(message.statement.text);
    match passed_on {
        Some((_, reason)) => title.with_reason(Wording::Value(shorten_error(reason))),
        None if meaning.entry.general && !is_by_person => title.with_reason(quote(message)),
        None => title,
    }
}

/// The innermost reason of a message, shortened for a title.
fn quote(message: &Message<'_>) -> Wording {
    Wording::Value(truncate(shorten_error(message.statement.text).trim(), MAX_QUOTE_CHARS))
}

/// Reduces an error to its innermost reason, with long paths shortened.
fn shorten_error(error: &str) -> String {
    let error = with_short_paths(error);
    innermost(&error).map_or_else(|| error.to_string(), str::to_owned)
}

//! The cause in a title, in a few words and without its subject, for the card of an incident's root.
//!
//! The words follow the structure of the title, so they cannot contradict it: the innermost reason that has words wins. Rules and
//! entries declare theirs as `brief`. An entry without one has the main part of its title.

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_base::sentences::MAX_BRIEF_CHARS;
use porthole_base::strings::truncate;
use porthole_catalogue::brief::main_part;

use crate::prelude::*;
use crate::render::title::capitalize;
use crate::wording::template::{Source, Template};
use crate::wording::{Joint, Values};

/// A longer name or path would hide the words around it.
const MAX_VALUE_CHARS: usize = 24;

/// `None` if no part of the title has words.
pub(super) fn brief(root: &Candidate) -> Option<Phrase> {
    let is_only_state = root.depth < Depth::Failure && root.reading.is_none() && !matches!(root.title, Wording::Joined(Joint::Reason, _));
    let of_why = if is_only_state { declared_in(&root.why) } else { None };
    let words = of_why.or_else(|| words_of(root, &root.title))?;
    let is_guess = root.confidence == Confidence::Possible;
    // The words of a title that hedges have its hedge.
    Some(if is_guess && !root.has_guess_in_title() { phrase!("{words} (possibly)", "{words}（可能）", words = words) } else { words })
}

fn words_of(root: &Candidate, part: &Wording) -> Option<Phrase> {
    match part {
        Wording::About { title, .. } => words_of(root, title),
        Wording::Joined(joint, parts) => {
            let [first, second] = &**parts;
            match second {
                Wording::Value(quote) if *joint == Joint::Reason && has_only_quote(root) => Some(of_quote(quote)),
                _ => words_of(root, second).or_else(|| words_of(root, first)),
            }
        }
        Wording::Template(title, values) if title.is_of_catalogue() => {
            innermost(root, values).or_else(|| Some(of_entry(root, *title, values)))
        }
        Wording::Template(title, values) => innermost(root, values).or_else(|| declared_by_rule(*title, values)),
        _ => None,
    }
}

/// The words of the last slot that holds a text of its own.
fn innermost(root: &Candidate, values: &Values) -> Option<Phrase> {
    values.iter().rev().find_map(|(_, value)| words_of(root, value))
}

/// Whether the title has only a state or a fallback before its quote, so that the quote is all that is known about the cause.
fn has_only_quote(root: &Candidate) -> bool {
    root.depth < Depth::Failure || root.chain().is_some_and(|chain| chain.inner.is_none() && chain.outer.entry.general)
}

fn of_quote(quote: &str) -> Phrase {
    Phrase::untranslated(capitalize(truncate(quote.trim(), MAX_BRIEF_CHARS)))
}

/// A title that has only a state leaves the cause to the explanation, such as the meaning of an exit code.
fn declared_in(why: &Wording) -> Option<Phrase> {
    match why {
        Wording::Joined(_, parts) => parts.iter().find_map(declared_in),
        Wording::Template(template, values) => declared_by_rule(*template, values),
        _ => None,
    }
}

fn declared_by_rule(template: Template, values: &Values) -> Option<Phrase> {
    let words = template.declared()?.brief?;
    Some(filled([words.en(), words.zh()], values))
}

fn of_entry(root: &Candidate, title: Template, values: &Values) -> Phrase {
    let declared = match title.source {
        Source::EntryTitle(entry) if root.is_read_by(entry) => entry.brief,
        _ => None,
    };
    let templates = declared.unwrap_or_else(|| main_part(title.texts));
    let words = filled(templates, values);
    // A value at the beginning is the user's own word.
    if templates[0].starts_with('{') { words } else { Phrase { en: capitalize(words.en), zh: words.zh } }
}

fn filled(templates: [&'static str; 2], values: &Values) -> Phrase {
    let shorten = |(slot, value): &(&'static str, Wording)| match value {
        Wording::Value(text) => (*slot, Wording::Value(shortened(text))),
        _ => (*slot, value.clone()),
    };
    Wording::Template(Template { texts: templates, source: Source::Catalogue }, values.iter().map(shorten).collect()).phrase()
}

/// A long list keeps its first item.
fn shortened(value: &str) -> String {
    match value.split_once(", ") {
        Some((first, _)) if value.chars().count() > MAX_VALUE_CHARS && first.chars().count() < MAX_VALUE_CHARS => format!("{first}, …"),
        _ => truncate(value, MAX_VALUE_CHARS),
    }
}

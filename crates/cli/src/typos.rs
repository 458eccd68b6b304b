//! Suggests the name that a typo was probably meant to be.

use porthole_base::i18n::Phrase;
use porthole_base::phrase;

/// A longer text is not a mistyped name.
const MAX_LEN: usize = 80;

/// The most similar name, if it differs in at most a third of the letters or starts with the typed text. Case and punctuation are ignored.
pub(crate) fn nearest<'a>(typed: &str, names: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    let letters = |text: &str| text.chars().filter(|c| c.is_alphanumeric()).flat_map(char::to_lowercase).collect::<String>();
    let typed = Some(letters(typed)).filter(|it| (1..=MAX_LEN).contains(&it.len()))?;
    let allowed = (typed.chars().count() + 1) / 3;
    let scored = names.into_iter().filter_map(|name| {
        let other = letters(name);
        let distance = strsim::osa_distance(&typed, &other);
        (distance <= allowed || typed.len() >= 3 && other.starts_with(&typed)).then_some((distance, name))
    });
    scored.min_by_key(|(distance, _)| *distance).map(|(_, name)| name)
}

/// A problem, followed by the suggestion if there is one.
pub(crate) fn with_suggestion(problem: Phrase, suggestion: Option<&str>) -> Phrase {
    match suggestion {
        Some(name) => phrase!("{problem} (did you mean {name}?)", "{problem}（是不是 {name}？）", problem = problem, name = name),
        None => problem,
    }
}

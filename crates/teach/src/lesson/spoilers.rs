//! Finds questions that give away each other's answer.

use crate::lesson::Question;

/// Whether the two questions cannot be in one set. An explanation is shown after the answer, so it only spoils the questions below it.
pub(super) fn spoil_each_other(one: &Question, other: &Question) -> bool {
    let spoils = |first: &Question, second: &Question| {
        let is_above = (first.chapter, first.level) <= (second.chapter, second.level);
        names_answer(&first.ask.en, second) || is_above && names_answer(&first.because.en, second)
    };
    spoils(one, other) || spoils(other, one)
}

/// Whether a text contains the answer to a question, if that answer is a name or a command.
fn names_answer(text: &str, question: &Question) -> bool {
    let Some(right) = question.choices.get(question.correct).map(|choice| &choice.text) else { return false };
    if right.en != right.zh || !right.en.chars().any(char::is_alphabetic) {
        return false;
    }
    let words = |text: &str| format!(" {} ", text.to_lowercase().replace(|c: char| !c.is_alphanumeric(), " ").trim());
    words(text).contains(&words(&right.en))
}

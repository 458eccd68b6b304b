//! Converts the texts of the lesson's questions and steps in `crates/teach/src/lesson/`.

use serde::Deserialize;

use crate::code::{File, Result, Text, required, slice, text, variant};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Question {
    id: String,
    /// A variant of `Chapter`, in kebab case.
    chapter: String,
    /// `read`, `know` or `conclude`.
    level: String,
    /// The term to look up for further reading.
    read_on: String,
    /// A set has at most one question on each topic.
    #[serde(default)]
    topic: String,
    ask: Text,
    right: Answer,
    /// Templates that are filled in once for each wrong value that the cluster supplies.
    #[serde(default)]
    wrong_from_cluster: Vec<WrongChoice>,
    #[serde(default)]
    wrong: Vec<WrongChoice>,
    /// The explanation of the right answer.
    because: Answer,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct WrongChoice {
    choice: Answer,
    /// Corrects the misconception behind the choice.
    why: Text,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Step {
    id: String,
    /// A variant of `Chapter`, in kebab case.
    chapter: String,
    minutes: u32,
    /// The terms to look up for further reading.
    #[serde(default)]
    read_on: Vec<String>,
    title: Option<Text>,
    /// What the class reads.
    #[serde(default)]
    screen: Vec<Text>,
    /// What the trainer asks.
    ask: Text,
    /// The common wrong answer.
    mistake: Option<Text>,
    /// What the trainer points at.
    point_at: Option<Text>,
    /// Covered until the trainer reveals it.
    answer: Option<Answer>,
}

#[derive(Deserialize)]
#[serde(untagged, expecting = "expected `en` and `zh`, or a single name, `{value}` or command")]
enum Answer {
    /// A name, a `{value}` or a command in backticks, which is the same in both languages.
    Untranslated(String),
    Translated(Text),
}

impl Answer {
    fn code(&self) -> Result {
        match self {
            Self::Translated(text) => text.code(),
            Self::Untranslated(words) if words.split('`').step_by(2).any(|prose| prose.contains(' ')) => {
                Err(format!("{words:?} needs `en` and `zh`").into())
            }
            Self::Untranslated(name) => text(name, name),
        }
    }
}

/// A slice of `QuestionTexts`.
pub fn questions(file: &File) -> Result {
    let choices = |choices: &[WrongChoice]| slice(choices, |it| Ok(format!("({}, {})", it.choice.code()?, it.why.code()?)));
    file.rows(|it: &Question| {
        let (id, read_on, topic) = (required("id", &it.id)?, required("read_on", &it.read_on)?, &it.topic);
        let (chapter, level) = (variant(&it.chapter), variant(&it.level));
        let (ask, right, because) = (it.ask.code()?, it.right.code()?, it.because.code()?);
        let (from_cluster, wrong) = (choices(&it.wrong_from_cluster)?, choices(&it.wrong)?);
        Ok(format!(
            "QuestionTexts {{ id: {id}, chapter: Chapter::{chapter}, level: Level::{level}, read_on: {read_on}, topic: {topic:?}, \
             ask: {ask}, right: {right}, wrong_from_cluster: {from_cluster}, wrong: {wrong}, because: {because} }}"
        ))
    })
}

/// A slice of `StepTexts`.
pub fn steps(file: &File) -> Result {
    let optional = |code: Option<Result>| code.map_or(Ok("None".to_owned()), |code| code.map(|code| format!("Some({code})")));
    file.rows(|it: &Step| {
        let (id, chapter, minutes, read_on) = (required("id", &it.id)?, variant(&it.chapter), it.minutes, &it.read_on);
        let [title, mistake, point_at] = [&it.title, &it.mistake, &it.point_at].map(|text| optional(text.as_ref().map(Text::code)));
        let (title, mistake, point_at, answer) = (title?, mistake?, point_at?, optional(it.answer.as_ref().map(Answer::code))?);
        let (screen, ask) = (slice(&it.screen, Text::code)?, it.ask.code()?);
        Ok(format!(
            "StepTexts {{ id: {id}, chapter: Chapter::{chapter}, minutes: {minutes}, read_on: &{read_on:?}, title: {title}, \
             screen: {screen}, ask: {ask}, mistake: {mistake}, point_at: {point_at}, answer: {answer} }}"
        ))
    })
}

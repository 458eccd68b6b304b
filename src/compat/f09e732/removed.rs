//! Functions and texts that the product no longer has, with their earlier signatures.

use crate::base::i18n::{Phrase, Text};
use crate::base::order::SharedSort;
use crate::base::span::Span;
use crate::diagnose::finding::{Evidence, Step};
use crate::diagnose::shell_quote::quote_name;
use crate::ingest::line_prefix::LinePrefix;
use crate::ingest::link_format::flaw::Flaw;
use crate::ingest::unpack::Refusal;
use crate::model::cluster::{Cluster, Other};
use crate::report::Report;
use crate::teach::lesson::{Chapter, Choice, Level, Question, questions};
use crate::ui::lesson::homework::HomeworkMsg;
use crate::ui::state::AppState;
use crate::ui::state::msg::Msg;
use crate::{phrase, text};

/// The desired and the ready replicas, and the line that shows them.
#[deprecated(note = "use `Other::replicas`")]
pub fn replicas(object: &Other) -> Option<(u64, u64, Span)> {
    object.replicas().map(|it| (it.wanted, it.ready, it.span))
}

/// The ready and the desired replicas.
#[deprecated(note = "use `Other::replicas`")]
pub fn ready_of(object: &Other) -> Option<(u32, u32)> {
    let narrow = |count: u64| u32::try_from(count).unwrap_or(u32::MAX);
    object.replicas().map(|it| (narrow(it.ready), narrow(it.wanted)))
}

/// The first `max_chars` characters of a text, followed by an ellipsis if it has more.
#[deprecated(note = "use `base::strings::truncate`, whose limit includes the ellipsis")]
pub fn cut(text: &str, max_chars: usize) -> String {
    let mut start: String = text.chars().take(max_chars).collect();
    if start.len() < text.len() {
        start.push('…');
    }
    start
}

/// Quotes the names in each command that a shell would not read as one word.
#[deprecated(note = "the commands in a diagnosis are already quoted")]
pub fn quote<'a>(cluster: &Cluster, steps: impl Iterator<Item = &'a mut Step>) {
    for step in steps {
        step.command = quote_name(&step.command, &cluster.odd_names);
    }
}

/// The first set of questions.
#[deprecated(note = "use `teach::lesson::questions`")]
pub fn lesson(report: &Report) -> Vec<Question> {
    questions(report, 0)
}

#[deprecated(note = "the page no longer shows this text")]
pub const HEADING: Text = text!("What your new output settled", "新的输出说明了什么");

#[deprecated(note = "the page no longer shows this text")]
pub const CHOOSE: Text = text!(
    "Choose a part of the picture to see what it is, how it fares here, and the lines that show it.",
    "点击图中任一部分，查看它是什么、当前状态，以及对应的原文。"
);

#[deprecated(note = "the page no longer shows this text")]
pub const SETTLE: Text = text!("This settles it: run it and paste what it prints", "以下输出可以定论：执行并粘贴结果");

/// `1 cause, 2 effects`.
#[deprecated(note = "the page no longer shows this text")]
pub fn chain(effects: usize) -> Phrase {
    match effects {
        0 => phrase!("1 cause", "1 个根因"),
        _ => phrase!("1 cause, {effects} ‹effect|effects›", "1 个根因，{effects} 个后果", effects = effects),
    }
}

#[doc(hidden)]
impl LinePrefix {
    #[deprecated(note = "use `detect`")]
    pub fn of(lines: &[&str]) -> Option<Self> {
        Self::detect(&lines.join("\n"), lines)
    }
}

#[doc(hidden)]
impl Question {
    /// A question with sorted choices. `None` without evidence, or without a choice that differs from the right one.
    #[deprecated(note = "use a struct literal")]
    pub fn new(id: &str, ask: Phrase, right: &Phrase, wrong: Vec<Phrase>, because: Phrase, evidence: Vec<Evidence>) -> Option<Self> {
        let mut texts = wrong;
        texts.push(right.clone());
        texts.order();
        texts.dedup();
        let correct = texts.iter().position(|it| it == right)?;
        let choices: Vec<_> = texts.into_iter().map(|text| Choice { text, why: Phrase::default(), parts: Vec::new() }).collect();
        // That release had no chapters or levels, so the question gets the first of each.
        let (chapter, level) = (Chapter::Nodes, Level::Read);
        (choices.len() > 1 && !evidence.is_empty()).then(|| Self {
            id: id.to_owned(),
            chapter,
            level,
            ask,
            choices,
            correct,
            because,
            evidence,
            read_on: String::new(),
        })
    }
}

#[doc(hidden)]
impl AppState {
    /// The first choice that was given for a question.
    #[deprecated(note = "read `answers` in `AppState::homework`")]
    pub fn answer(&self, question: &str) -> Option<usize> {
        self.homework.answers.iter().find(|(id, _)| id == question).map(|(_, choice)| *choice)
    }
}

#[doc(hidden)]
impl Refusal {
    #[deprecated(note = "use `Refusal::Payload`")]
    #[expect(non_snake_case, reason = "replaces a variant")]
    pub const fn Parcel(flaw: Flaw) -> Self {
        Self::Payload(flaw)
    }
}

#[doc(hidden)]
impl Msg {
    #[deprecated(note = "use `Msg::Homework` with `HomeworkMsg::Answer`")]
    #[expect(non_snake_case, reason = "replaces a variant")]
    pub const fn Answer(question: String, choice: usize) -> Self {
        Self::Homework(HomeworkMsg::Answer(question, choice))
    }
}

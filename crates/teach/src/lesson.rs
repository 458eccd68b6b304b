//! A lesson about the pasted cluster: guided steps for a class, and questions as homework. Depends on the report, not on the layout.
//!
//! Both use only what the text shows. A step that lacks data suggests the command to run, and a question is asked only if the text supports
//! exactly one answer.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::span::Span;
use porthole_base::text;
use porthole_diagnose::result::finding;
use porthole_diagnose::result::finding::Evidence;
use porthole_explain::journey::Journey;
use porthole_explain::whatif::Course;
use porthole_model::part::PartId;
use serde::{Deserialize, Serialize};

mod case;
pub mod journeys;
mod parts;
pub mod questions;
pub mod short_class;
mod spoilers;
pub mod steps;
mod texts;

pub use questions::{every_question, questions};
pub use steps::steps;

/// A part of the course.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Chapter {
    /// Control-plane and worker nodes.
    Nodes,
    /// The components that run on the nodes.
    Components,
    /// How clients reach the API server, and its configuration.
    ApiServer,
    /// How to read a list of Pods.
    Pods,
    /// Services and the Pod network.
    Network,
    /// What happens when something fails.
    Failure,
    /// Conclusions from several outputs.
    Reading,
}

impl Chapter {
    /// The chapter heading.
    pub const fn name(self) -> Text {
        match self {
            Self::Nodes => text!("Nodes", "节点"),
            Self::Components => text!("Components", "组件"),
            Self::ApiServer => text!("The API server", "API Server"),
            Self::Pods => text!("Pods", "Pod"),
            Self::Network => text!("Networking", "网络"),
            Self::Failure => text!("When something fails", "出故障时"),
            Self::Reading => text!("Putting it all together", "综合解读"),
        }
    }
}

/// One screen of the guided lesson.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Step {
    /// Kebab-case, unique in a lesson, the same for every cluster: `node-roles`, `etcd`.
    pub id: String,
    pub chapter: Chapter,
    /// The heading.
    pub title: Phrase,
    /// The text on screen: at most three short sentences, or a question followed by its choices.
    pub screen: Vec<Phrase>,
    /// The pasted rows in which the class can find the answer.
    pub rows: Rows,
    /// Shown only to the trainer.
    pub notes: Notes,
    /// The parts and links to highlight. Some may not be drawn, for example in a diagram of 500 nodes.
    pub lit: Vec<PartId>,
    /// The parts that fail in this step, along with everything inside them.
    pub lost: Vec<PartId>,
    /// The parts that this step reveals when the diagram is built up gradually. Parts that no step lists are always visible.
    pub drawn: Vec<PartId>,
    /// Answers that are revealed one by one, starting with the answer to the trainer's question.
    pub covered: Vec<Covered>,
    /// Further reading, as names for `porthole explain`. Articles come first.
    pub read_on: Vec<String>,
    /// A command whose output would fill in or extend this step.
    pub run: Option<finding::Step>,
    /// The path that the board draws.
    pub journey: Option<Journey>,
    /// The simulation behind `lost`.
    pub course: Option<Course>,
}

impl Step {
    /// Whether the screen shows a multiple-choice question.
    pub fn is_vote(&self) -> bool {
        steps::TOGETHER.contains(&self.id.as_str())
    }

    /// Whether its answers are the steps of its path.
    pub fn follows_journey(&self) -> bool {
        self.id.starts_with("follow-")
    }

    /// Whether the screen shows any questions.
    pub fn has_questions(&self) -> bool {
        self.is_vote() || self.id == "homework"
    }

    /// Whether the class has to find the parts that it is about, so that pointing at them would be the answer.
    pub fn asks_for_parts(&self) -> bool {
        matches!(self.id.as_str(), "what-is-broken" | "incident" | "overlooked")
    }
}

/// Some rows of a pasted list.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Rows {
    /// The whole list, whose first line is the header.
    pub head: Option<Span>,
    /// The rows, in the order of the text.
    pub rows: Vec<Span>,
    /// Number of rows that are left out.
    pub more: u32,
}

/// The trainer's notes on a step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Notes {
    /// What to ask the class.
    pub ask: Phrase,
    /// The common wrong answer, and what is wrong with it; may be empty.
    pub mistake: Phrase,
    pub point_at: Phrase,
    /// The approximate duration of the step.
    pub minutes: u32,
}

/// An answer that the class sees only when the trainer uncovers it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Covered {
    /// One or two sentences.
    pub text: Phrase,
    /// A short form, shown after the next answer is revealed. If empty, the full text stays.
    pub short_text: Phrase,
    /// The supporting lines; empty for facts that apply to every cluster.
    pub evidence: Vec<Evidence>,
}

/// How hard a question is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Level {
    /// The answer is in a single line.
    Read,
    /// The answer requires knowing what the line means.
    Know,
    /// The answer combines several lines.
    Conclude,
}

/// A multiple-choice question about the pasted cluster. The same text always gives the same choices in the same order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Question {
    /// Unique within a set, and the key for stored answers: the kind, followed by `/` and an object name if the kind needs one.
    pub id: String,
    pub chapter: Chapter,
    pub level: Level,
    pub ask: Phrase,
    /// At least two, all different.
    pub choices: Vec<Choice>,
    /// Index of the correct choice.
    pub correct: usize,
    /// The explanation of the correct choice.
    pub because: Phrase,
    /// The lines that prove it; at least one.
    pub evidence: Vec<Evidence>,
    /// Further reading, as a name for `porthole explain`.
    pub read_on: String,
}

/// One choice of a question.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Choice {
    pub text: Phrase,
    /// The misconception behind a wrong choice. Empty for the correct one, and if [`Question::because`] already covers it.
    pub why: Phrase,
    /// Clicking any of these parts in the diagram selects the choice. Empty if the choice is not in the diagram.
    pub parts: Vec<PartId>,
}

impl Covered {
    /// An answer with the lines that show it.
    pub(crate) fn new(text: Phrase, evidence: Vec<Evidence>) -> Self {
        Self { text, short_text: Phrase::default(), evidence }
    }
}

impl Question {
    /// The kind of question, without the object.
    pub fn kind(&self) -> &str {
        self.id.split('/').next().unwrap_or_default()
    }

    /// Whether the choice with this index is correct.
    pub fn is_right(&self, choice: usize) -> bool {
        choice == self.correct
    }

    /// Whether every choice can be selected in the diagram.
    pub fn is_clickable(&self) -> bool {
        self.choices.iter().all(|it| !it.parts.is_empty())
    }

    /// The index of the choice that a click on `part` selects.
    pub fn choice_of(&self, part: &PartId) -> Option<usize> {
        self.choices.iter().position(|it| it.parts.contains(part))
    }
}

//! The lesson about the pasted cluster: a guided walk for the class, and questions as homework. Knows the report, not the picture.
//!
//! Both are made from what the text shows: a step without material asks for its command, and a question is asked only if the text
//! has exactly one answer.

use serde::{Deserialize, Serialize};

use crate::base::i18n::{Phrase, Text};
use crate::base::span::Span;
use crate::diagnose::finding::{self, Evidence};
use crate::model::part::PartId;
use crate::text;

mod case;
mod parts;
mod questions;
mod steps;
mod texts;

pub use questions::{every_question, questions};
pub use steps::steps;

/// A part of the course.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Chapter {
    /// The nodes and their two halves.
    Nodes,
    /// What runs on them: the components.
    Components,
    /// The way to the API server, and how that is set up.
    ApiServer,
    /// How to read a list of Pods.
    Pods,
    /// Services and the Pod network.
    Network,
    /// What happens when something fails.
    Failure,
    /// What the outputs tell together.
    Reading,
}

impl Chapter {
    /// All, in the order of the course.
    pub const ALL: [Self; 7] = [Self::Nodes, Self::Components, Self::ApiServer, Self::Pods, Self::Network, Self::Failure, Self::Reading];

    /// Its heading.
    pub const fn name(self) -> Text {
        match self {
            Self::Nodes => text!("Nodes", "节点"),
            Self::Components => text!("Components", "组件"),
            Self::ApiServer => text!("The API server", "API 服务器"),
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
    /// The part of the course it belongs to.
    pub chapter: Chapter,
    /// The heading.
    pub title: Phrase,
    /// What the class reads: at most three short sentences, one each; or a question and the answers to choose from.
    pub screen: Vec<Phrase>,
    /// What the class reads of the text to find the answer.
    pub rows: Rows,
    /// What only the trainer reads.
    pub notes: Notes,
    /// The parts and links that the step is about. Some may not be drawn: a picture of 500 nodes has no place for each.
    pub lit: Vec<PartId>,
    /// The parts that fail in this step; what is in them fails as well.
    pub lost: Vec<PartId>,
    /// The parts that appear with this step, where the picture is drawn part by part. What no step names is there from the start.
    pub drawn: Vec<PartId>,
    /// What is covered until asked for, in this order: first the answer to the trainer's question.
    pub covered: Vec<Covered>,
    /// What to read on: names that `porthole explain` knows, articles first.
    pub read_on: Vec<String>,
    /// What to run and paste to see this step, or more of it, on one's own cluster.
    pub run: Option<finding::Step>,
}

impl Step {
    /// Whether its screen is a question with answers to choose from.
    pub fn is_vote(&self) -> bool {
        steps::TOGETHER.contains(&self.id.as_str())
    }

    /// Whether the class reads questions on its screen.
    pub fn has_questions(&self) -> bool {
        self.is_vote() || self.id == "homework"
    }
}

/// Some rows of a pasted list.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Rows {
    /// The list; its first line names the columns.
    pub head: Option<Span>,
    /// The rows, in the order of the text.
    pub rows: Vec<Span>,
    /// How many more the list has.
    pub more: u32,
}

/// The trainer's notes on a step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Notes {
    /// What to ask the class.
    pub ask: Phrase,
    /// The common wrong answer, and what is wrong with it; may be empty.
    pub mistake: Phrase,
    /// What to point at; may be empty.
    pub point_at: Phrase,
    /// About how long the step takes.
    pub minutes: u32,
}

/// An answer that the class sees only when the trainer uncovers it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Covered {
    /// One or two sentences.
    pub text: Phrase,
    /// What stays of it once the next answer is shown; empty for all of it.
    pub brief: Phrase,
    /// The lines that show it; empty for what holds in every cluster.
    pub evidence: Vec<Evidence>,
}

/// How hard a question is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Level {
    /// The answer stands in one line.
    Read,
    /// One must know what the line means.
    Know,
    /// Several lines have to be put together.
    Conclude,
}

/// A multiple-choice question about the pasted cluster. The same text always gives the same choices in the same order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Question {
    /// Unique in a set, and what a stored answer is kept by: the kind, and where one kind can ask about several objects, `/` and which.
    pub id: String,
    /// The part of the course it belongs to.
    pub chapter: Chapter,
    /// How hard it is.
    pub level: Level,
    /// The question.
    pub ask: Phrase,
    /// At least two, all different.
    pub choices: Vec<Choice>,
    /// Index of the right one.
    pub correct: usize,
    /// Why it is right.
    pub because: Phrase,
    /// The lines that prove it; at least one.
    pub evidence: Vec<Evidence>,
    /// What explains it: a name that `porthole explain` knows.
    pub read_on: String,
}

/// One answer to choose.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Choice {
    /// The answer.
    pub text: Phrase,
    /// Why it is wrong: the misconception behind it. Empty for the right one, and where [`Question::because`] says it all.
    pub why: Phrase,
    /// A click on any of these parts of the picture chooses it; empty if it is no part.
    pub parts: Vec<PartId>,
}

impl Covered {
    /// An answer with the lines that show it.
    pub fn new(text: Phrase, evidence: Vec<Evidence>) -> Self {
        Self { text, brief: Phrase::default(), evidence }
    }
}

impl Question {
    /// The kind of question, without the object.
    pub fn kind(&self) -> &str {
        self.id.split('/').next().unwrap_or_default()
    }

    /// Whether a choice is the right one.
    pub fn is_right(&self, choice: usize) -> bool {
        choice == self.correct
    }

    /// Whether it can be answered in the picture: every choice is a part of it.
    pub fn is_clickable(&self) -> bool {
        self.choices.iter().all(|it| !it.parts.is_empty())
    }

    /// The choice that a click on a part means.
    pub fn choice_of(&self, part: &PartId) -> Option<usize> {
        self.choices.iter().position(|it| it.parts.contains(part))
    }
}

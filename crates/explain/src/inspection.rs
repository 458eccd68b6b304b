//! The facts, events, logs and source lines of a selected part, as the inspector lists them.

use porthole_base::i18n::Phrase;
use porthole_base::span::Span;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;
use serde::{Deserialize, Serialize};

/// What the text shows of a part, field by field.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Inspection {
    /// The objects that the part represents.
    pub(crate) objects: Vec<ObjectRef>,
    /// The id of the known component that it is or runs.
    pub component: Option<String>,
    /// What it is, if only the text shows that.
    pub purpose: Option<Phrase>,
    /// Its state in a few words: "1/3 ready".
    pub status: Option<Value>,
    /// Whether it is missing or has failed already, so that simulating its failure makes no sense.
    pub is_down: bool,
    /// Whether to show the stages of pod startup.
    pub(crate) shows_start: bool,
    /// Its facts under their headings.
    pub sections: Vec<FactSection>,
    /// Its events, warnings first.
    pub events: Vec<EventRow>,
    /// Its logs.
    pub logs: Vec<Excerpt>,
    /// The places in the text that show it.
    pub sources: Vec<Excerpt>,
    /// For a pod or workload: its name as [`connection`](crate::connection::connection) takes it.
    pub caller: Option<String>,
    /// The pasted Services that it could call, with their ports.
    pub targets: Vec<String>,
}

/// Facts under one heading.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FactSection {
    /// The heading.
    pub title: Phrase,
    /// Named values: image, requests, limits.
    pub fields: Vec<Field>,
    /// Values without a name: labels, pods.
    pub items: Vec<Value>,
}

/// A named fact.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Field {
    /// Its name.
    pub name: Phrase,
    /// One or more values.
    pub values: Vec<Value>,
}

/// A value, which may lead to another part.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Value {
    /// The value.
    pub text: Phrase,
    /// A remark beside it; may be empty.
    pub note: Phrase,
    /// Whether it is as it should be.
    pub tone: Tone,
    /// The part that it names.
    pub link: Option<PartId>,
}

/// Whether a value is as it should be, the worst first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Tone {
    /// Broken.
    Bad,
    /// Needs attention.
    Warning,
    /// Not judged.
    #[default]
    Plain,
    /// Healthy.
    Good,
}

/// An event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EventRow {
    /// Whether its type is `Warning`.
    pub is_warning: bool,
    /// Such as `BackOff`.
    pub reason: String,
    /// When, how often, from which source and about which pod.
    pub details: Phrase,
    /// What happened.
    pub message: String,
    /// The line.
    pub span: Span,
}

/// Consecutive lines of the text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Excerpt {
    /// The pod or program that the lines belong to; may be empty.
    pub title: String,
    /// The first line, 1-based.
    pub first: u32,
    /// The last line.
    pub last: u32,
    /// The location to jump to in the full text.
    pub span: Span,
}

impl Value {
    pub(super) fn new(text: impl Into<Phrase>) -> Self {
        Self { text: text.into(), ..Self::default() }
    }

    /// A value from the user's text.
    pub(super) fn plain(text: &str) -> Self {
        Self::new(Phrase::untranslated(text))
    }

    pub(super) fn with_note(self, note: impl Into<Phrase>) -> Self {
        Self { note: note.into(), ..self }
    }

    pub(super) fn with_tone(self, tone: Tone) -> Self {
        Self { tone, ..self }
    }

    pub(super) fn with_link(self, part: PartId) -> Self {
        Self { link: Some(part), ..self }
    }
}

impl FactSection {
    pub(super) fn new(title: impl Into<Phrase>) -> Self {
        Self { title: title.into(), ..Self::default() }
    }

    /// Adds a field, unless it has no values.
    pub(super) fn field(mut self, name: impl Into<Phrase>, values: impl IntoIterator<Item = Value>) -> Self {
        let values: Vec<Value> = values.into_iter().collect();
        if !values.is_empty() {
            self.fields.push(Field { name: name.into(), values });
        }
        self
    }
}

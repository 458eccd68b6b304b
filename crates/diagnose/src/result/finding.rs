//! What a rule found, with its evidence.

use std::sync::Arc;

use porthole_base::i18n::Phrase;
use porthole_base::span::Span;
use porthole_catalogue::entries::entry;
use porthole_catalogue::schema::Tag;
use porthole_model::object_ref::{NODE, ObjectRef};
use serde::{Deserialize, Serialize};

use crate::command::Command;
use crate::recovery::PastIncident;
use crate::result::edit::Edit;
use crate::result::marks::{Essentials, Marks, Reported};
use crate::rule_with_id;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Severity {
    /// Worth knowing.
    Info,
    /// Needs attention.
    Warning,
    /// Broken now, or one failure away from it.
    Critical,
}

/// The confidence in a finding.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Confidence {
    /// One of several explanations.
    Possible,
    /// The evidence fits, and nothing contradicts it.
    Likely,
    /// A line states it directly.
    Certain,
}

/// A line of the user's text that proves something.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Evidence<Note = Phrase> {
    pub span: Span,
    /// What the line shows.
    pub note: Note,
}

/// A command to run next.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Step {
    /// The command, with real names filled in.
    pub command: String,
    /// Where to run it.
    pub place: Place,
    /// What it shows or does.
    pub purpose: Phrase,
    /// Whether it only reads.
    pub safe: bool,
    pub(crate) parsed: Arc<Command>,
}

/// Where a command is run.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Place {
    /// Wherever kubectl works.
    Kubectl,
    /// In a shell on that node.
    Node(String),
}

/// How a sentence names the node of a [`Place`]. `NODE` stands for one whose name the text does not show.
pub fn node_in_words(node: &str) -> Phrase {
    if node == NODE { porthole_base::phrase!("the affected node", "相关节点") } else { Phrase::untranslated(node) }
}

/// A proof can have a line for each pod, so comparing a new line with all others would take quadratic time.
const MAX_COMPARED_LINES: usize = 1_000;

/// Evidence that cannot be empty, so that no finding lacks it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Proof<Note = Phrase> {
    first: Evidence<Note>,
    rest: Vec<Evidence<Note>>,
    edits: Vec<Edit>,
    /// Whether the lines show why the fault happens, so that only the fix is left to do.
    #[serde(default)]
    is_conclusive: bool,
    #[serde(default)]
    #[doc(hidden)]
    pub marks: Option<Box<Marks>>,
}

impl<Note> Proof<Note> {
    /// A proof that starts with one line.
    pub fn new(span: Span, note: Note) -> Self {
        Self { first: Evidence { span, note }, rest: Vec::new(), edits: Vec::new(), is_conclusive: false, marks: None }
    }

    /// Adds a line, unless it is among the first thousand of the proof.
    #[must_use]
    pub fn and(mut self, span: Span, note: Note) -> Self {
        self.add(span, note);
        self
    }

    pub(crate) fn add(&mut self, span: Span, note: Note) {
        if self.iter().take(MAX_COMPARED_LINES).all(|have| have.span != span) {
            self.rest.push(Evidence { span, note });
        }
    }

    /// Adds a line directly after the first, unless the proof has it.
    pub(crate) fn add_second(&mut self, span: Span, note: Note) {
        let count = self.rest.len();
        self.add(span, note);
        let added = self.rest.len() - count;
        self.rest.rotate_right(added);
    }

    /// Moves a line that the proof already has to the front.
    #[must_use]
    pub fn led_by(mut self, span: Span) -> Self {
        if let Some(at) = self.rest.iter().position(|it| it.span == span) {
            let lead = self.rest.remove(at);
            self.rest.insert(0, std::mem::replace(&mut self.first, lead));
        }
        self
    }

    /// Attaches an edit that fixes the fault. Use it only for an edit that is clearly right.
    #[must_use]
    pub(crate) fn with_edit(mut self, edit: Option<Edit>) -> Self {
        self.edits.extend(edit);
        self
    }

    /// The same lines and edits, with other notes.
    pub(crate) fn map<New>(&self, note: impl Fn(&Note) -> New) -> Proof<New> {
        let line = |it: &Evidence<Note>| Evidence { span: it.span, note: note(&it.note) };
        Proof {
            first: line(&self.first),
            rest: self.rest.iter().map(line).collect(),
            edits: self.edits.clone(),
            is_conclusive: self.is_conclusive,
            marks: self.marks.clone(),
        }
    }

    #[must_use]
    pub(crate) fn conclusive_if(self, is_conclusive: bool) -> Self {
        Self { is_conclusive, ..self }
    }

    pub(crate) fn is_conclusive(&self) -> bool {
        self.is_conclusive
    }

    pub(crate) fn iter_mut(&mut self) -> impl Iterator<Item = &mut Evidence<Note>> {
        std::iter::once(&mut self.first).chain(&mut self.rest)
    }

    pub(crate) fn clear_edits(&mut self) {
        self.edits.clear();
    }

    pub(crate) fn edits(&self) -> &[Edit] {
        &self.edits
    }

    /// The lines, the strongest first.
    pub fn iter(&self) -> impl Iterator<Item = &Evidence<Note>> {
        std::iter::once(&self.first).chain(&self.rest)
    }
}

/// A statement about the cluster with its evidence.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finding {
    /// The rule's id.
    pub rule: String,
    pub severity: Severity,
    pub confidence: Confidence,
    /// The main object concerned.
    pub subject: ObjectRef,
    /// The other objects it affects.
    pub also: Vec<ObjectRef>,
    /// One line: what is wrong.
    pub title: Phrase,
    /// Why it matters, or how it is known.
    pub why: Phrase,
    pub fix: Phrase,
    /// Commands that confirm or fix it, in order.
    pub next: Vec<Step>,
    /// The lines that prove it.
    pub evidence: Proof,
}

impl Finding {
    /// Its fix as changes to the user's lines; empty unless they are evidently right.
    pub fn edits(&self) -> &[Edit] {
        &self.evidence.edits
    }

    #[doc(hidden)]
    pub fn is_relay(&self) -> bool {
        self.evidence.marks.as_ref().is_some_and(|marks| marks.is_relay)
    }

    #[doc(hidden)]
    pub fn reported(&self) -> Option<&Reported> {
        self.evidence.marks.as_ref()?.reported.as_ref()
    }

    #[doc(hidden)]
    pub fn essentials(&self) -> Option<&Essentials> {
        self.evidence.marks.as_ref()?.essentials.as_ref()
    }

    pub(crate) fn essentials_mut(&mut self) -> Option<&mut Essentials> {
        self.evidence.marks.as_mut()?.essentials.as_mut()
    }

    /// The id of the article about the part of the cluster whose absence it reports.
    #[doc(hidden)]
    pub fn absent_part(&self) -> Option<&str> {
        self.evidence.marks.as_ref()?.absent_part.as_deref()
    }

    /// For the root of an incident, its cause in a few words.
    #[doc(hidden)]
    pub fn brief(&self) -> Option<&Phrase> {
        self.essentials()?.brief.as_ref()
    }

    /// For the root of an incident, the other objects, or one pod of each other workload, that fail just as its subject does.
    #[doc(hidden)]
    pub fn peers(&self) -> &[ObjectRef] {
        self.essentials().map_or(&[], |essentials| &essentials.peers)
    }

    /// For the root of an incident, the commands that would show its repair.
    #[doc(hidden)]
    pub fn check(&self) -> &[Step] {
        self.essentials().map_or(&[], |essentials| &essentials.check)
    }

    /// The commands of that check whose output has already shown what it had to.
    #[doc(hidden)]
    pub fn answered_checks(&self) -> &[String] {
        self.evidence.marks.as_ref().map_or(&[], |marks| &marks.answered_checks)
    }

    /// Whether its cause is merely the usual one.
    #[doc(hidden)]
    pub fn is_possible_effect(&self) -> bool {
        self.evidence.marks.as_ref().is_some_and(|marks| marks.is_possible_effect)
    }

    #[doc(hidden)]
    pub fn past_incident(&self) -> Option<&PastIncident> {
        self.evidence.marks.as_ref()?.past.as_ref()
    }

    #[doc(hidden)]
    pub fn has_tag(&self, tag: Tag) -> bool {
        rule_with_id(&self.rule).is_some_and(|rule| rule.tags.contains(&tag)) || entry(&self.rule).is_some_and(|entry| entry.has_tag(tag))
    }

    #[doc(hidden)]
    pub fn log_line(&self) -> Option<Span> {
        self.evidence.marks.as_ref()?.log_line
    }

    /// All objects of the finding, the subject first.
    pub fn objects(&self) -> impl Iterator<Item = &ObjectRef> + Clone {
        std::iter::once(&self.subject).chain(&self.also)
    }
}

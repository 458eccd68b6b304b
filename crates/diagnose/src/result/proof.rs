//! The lines that prove a finding, and the edits that would correct them.

use porthole_base::i18n::Phrase;
use porthole_base::span::Span;
use serde::{Deserialize, Serialize};

use crate::result::edit::Edit;

/// A proof can have a line for each pod, so comparing a new line with all others would take quadratic time.
const MAX_COMPARED_LINES: usize = 1_000;

/// A line of the user's text that proves something.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Evidence<Note = Phrase> {
    pub span: Span,
    /// What the line shows.
    pub note: Note,
}

/// Evidence that cannot be empty, so that no finding lacks it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Proof<Note = Phrase> {
    first: Evidence<Note>,
    rest: Vec<Evidence<Note>>,
    edits: Vec<Edit>,
}

impl<Note> Proof<Note> {
    /// A proof that starts with one line.
    pub fn new(span: Span, note: Note) -> Self {
        Self { first: Evidence { span, note }, rest: Vec::new(), edits: Vec::new() }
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
        Proof { first: line(&self.first), rest: self.rest.iter().map(line).collect(), edits: self.edits.clone() }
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

//! A cause that the rest of the text has settled. It replaces the list of possible causes.

use porthole_base::span::Span;

use crate::prelude::*;
use crate::texts::advise_settled as texts;

pub(super) struct Settled {
    /// Completes the title.
    pub reason: Option<Wording>,
    pub why: Wording,
    pub fix: Wording,
    /// The lines that settle it, with their notes.
    pub lines: Vec<(Span, Wording)>,
    /// What is still worth running. The commands that would have settled it are dropped.
    pub next: Option<Suggestion>,
    /// The Service that a failing call was meant for.
    pub meant: Option<ObjectRef>,
}

impl Settled {
    pub(super) fn new(why: Wording, fix: Wording) -> Self {
        Self { reason: None, why, fix, lines: Vec::new(), next: None, meant: None }
    }

    pub(super) fn because(self, reason: Wording) -> Self {
        Self { reason: Some(reason), ..self }
    }

    pub(super) fn shown_by(mut self, line: Span, note: Wording) -> Self {
        self.lines.push((line, note));
        self
    }

    pub(super) fn apply(self, root: &mut Candidate) {
        if let Some(reason) = self.reason {
            root.title = say!(title, title = root.title, reason);
        }
        (root.why, root.fix, root.is_settled) = (self.why, self.fix, true);
        root.meant = self.meant;
        root.other_causes.clear();
        root.next = self.next.into_iter().collect();
        for (line, note) in self.lines.into_iter().rev() {
            root.evidence.add_second(line, note);
        }
    }
}

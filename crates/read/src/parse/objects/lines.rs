//! Joins lines into one text and remembers their positions.

use porthole_base::scan::lines;
use porthole_base::span::Span;
use porthole_base::tree::Place;

use crate::ingest::window::Lookahead;
use crate::parse::record::Places;

/// Cleaned lines as one text.
#[derive(Clone, Debug, Default)]
pub(crate) struct Lines {
    pub text: String,
    spans: Vec<Span>,
}

impl Lines {
    /// Adds the first line ahead.
    pub(crate) fn push(&mut self, look: Lookahead<'_>) {
        self.text.push_str(look.text(0));
        self.text.push('\n');
        self.spans.push(look.span(0));
    }

    /// These lines, then others.
    pub(super) fn followed_by(mut self, other: &Self) -> Self {
        self.text.push_str(&other.text);
        self.spans.extend(&other.spans);
        self
    }

    pub(crate) fn clear(&mut self) {
        self.text.clear();
        self.spans.clear();
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.spans.is_empty()
    }

    /// Removes the given number of bytes and lines from the front.
    pub(crate) fn drop_front(&mut self, bytes: usize, lines: usize) {
        self.text.drain(..bytes.min(self.text.len()));
        self.spans.drain(..lines.min(self.spans.len()));
    }

    /// The span of a line, counted from 0.
    pub(super) fn line(&self, at: usize) -> Span {
        self.spans.get(at).copied().unwrap_or_else(|| self.last())
    }

    /// The span of the last line.
    pub(crate) fn last(&self) -> Span {
        self.spans.last().copied().unwrap_or_default()
    }
}

impl Places for Lines {
    fn span(&self, place: Place) -> Span {
        // For a block scalar (`message: |-`), point at its first line rather than at the key.
        let line = self.text.get(place.start..).and_then(|rest| lines(rest).next()).filter(|_| place.end > 0).unwrap_or_default();
        let below = line.ends_with(['|', '>', '-', '+']) && matches!(line.rsplit(' ').next(), Some("|" | "|-" | "|+" | ">" | ">-" | ">+"));
        self.spans.get(place.line + usize::from(below)).copied().unwrap_or_else(|| self.last())
    }
}

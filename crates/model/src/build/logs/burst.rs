//! Errors on consecutive lines. The first often gives the reason, and the last only a summary.

use porthole_base::span::{Seen, Span};
use porthole_base::strings::{hash_of, same_but_for_digits};
use porthole_base::time::Clock;
use porthole_read::parse::record::{Level, LogLine};

/// More lines are a log of nothing but errors.
const MAX_LINES: u32 = 6;

#[derive(Default)]
pub(super) struct Burst {
    message: String,
    first: Span,
    next_line: u32,
    time: Option<Clock>,
    writer: u64,
}

impl Burst {
    /// Returns the first error of the burst that this line continues, if that says something else.
    pub(crate) fn add(&mut self, line: &LogLine<'_>, time: Option<Clock>) -> Option<Seen<String>> {
        if line.level < Level::Error {
            return None;
        }
        let writer = hash_of(line.of.name.into_iter().chain(line.of.program));
        let continues = (line.span.source, line.span.line, time, writer) == (self.first.source, self.next_line, self.time, self.writer);
        self.next_line = line.span.last.max(line.span.line).saturating_add(1);
        if !continues {
            line.message.clone_into(&mut self.message);
            (self.first, self.time, self.writer) = (line.span, time, writer);
            return None;
        }
        let is_short = line.span.line.saturating_sub(self.first.line) < MAX_LINES;
        (is_short && !same_but_for_digits(&self.message, line.message)).then(|| Seen::new(self.message.clone(), self.first))
    }
}

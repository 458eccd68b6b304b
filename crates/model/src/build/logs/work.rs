//! Tasks that a log starts and finishes in pairs, until they only start.

use porthole_base::span::Span;
use porthole_base::strings::template_of;

use crate::object_ref::ObjectRef;
use crate::observations::Stall;

const STARTS: [&str; 7] = ["received", "start", "started", "starting", "processing", "performing", "reserved"];
const ENDS: [&str; 8] = ["succeeded", "finished", "completed", "done", "processed", "performed", "failed", "raised"];
const MIN_PAIRS: usize = 3;
const MIN_UNFINISHED: usize = 5;

#[derive(Default)]
pub(in crate::build) struct Work {
    /// That of the line with which a task starts.
    template: u64,
    /// The last starts with their ends.
    pairs: Vec<[Span; 2]>,
    /// The last starts since then, and the number of all.
    unfinished: Vec<Span>,
    open: usize,
    /// A worker may take several tasks at once.
    largest_batch: usize,
}

impl Work {
    pub(crate) fn add(&mut self, message: &str, line: Span) {
        let has_word =
            |known: &[&str]| message.split([' ', ':', ',', '.']).any(|word| known.iter().any(|own| own.eq_ignore_ascii_case(word)));
        if has_word(&ENDS) {
            self.pairs.extend(self.unfinished.drain(..).next_back().map(|start| [start, line]));
            self.pairs.drain(..self.pairs.len().saturating_sub(MIN_PAIRS));
            self.largest_batch = self.largest_batch.max(std::mem::take(&mut self.open));
        } else if has_word(&STARTS) {
            let template = template_of(message);
            if template != self.template && self.pairs.len() < MIN_PAIRS {
                *self = Self { template, ..Self::default() };
            }
            if template == self.template {
                self.open += 1;
                self.unfinished.drain(..self.unfinished.len().saturating_sub(MIN_UNFINISHED - 1));
                self.unfinished.push(line);
            }
        }
    }

    pub(super) fn stall(self, pod: Option<ObjectRef>) -> Option<Stall> {
        let has_stalled = self.pairs.len() == MIN_PAIRS && self.open >= MIN_UNFINISHED.max(2 * self.largest_batch);
        has_stalled.then_some(Stall { pod: pod?, finished: self.pairs.concat(), unfinished: self.unfinished })
    }
}

//! Lines that end the output above them: commands, fences and the titles of k9s screens.
//!
//! A format sees only the lines before the next boundary, so it cannot take a command for the rest of a wrapped line.

use std::collections::VecDeque;

use porthole_base::scan::skip_spaces;

use crate::ingest::prompt::prompted;
use crate::ingest::window::Lookahead;
use crate::parse::fence::is_fence;
use crate::parse::kube_context::command_of_k9s_screen;

/// The boundaries among the lines ahead. Each line is checked once.
#[derive(Debug, Default)]
pub(crate) struct Boundaries {
    /// Their offsets, in order.
    starts: VecDeque<u32>,
    /// Lines that begin before this offset were checked.
    checked: u32,
}

impl Boundaries {
    /// Checks the lines that are new in the lookahead, and forgets those that were read.
    pub(crate) fn update(&mut self, look: Lookahead<'_>) {
        let first = look.span(0).start;
        while self.starts.pop_front_if(|start| *start < first).is_some() {}
        let new = (0..look.len()).rfind(|at| look.span(*at).start < self.checked).map_or(0, |at| at + 1);
        for at in new..look.len() {
            let (text, start) = (look.text(at), look.span(at).start);
            let may_be_mark = !skip_spaces(text).as_bytes().trim_ascii_start().first().is_some_and(u8::is_ascii_alphanumeric);
            if prompted(text).is_some() || may_be_mark && (is_fence(text) || command_of_k9s_screen(text).is_some()) {
                self.starts.push_back(start);
            }
            self.checked = start.saturating_add(1);
        }
    }

    /// The lines before the next boundary. `is_value` says whether a line that looks like a boundary is part of an object.
    pub(crate) fn limit<'a>(&self, look: Lookahead<'a>, is_value: impl Fn(Lookahead<'a>) -> bool) -> Lookahead<'a> {
        let mut candidates = self.starts.iter().filter_map(|start| look.line_at(*start));
        candidates.find(|at| !is_value(look.from(*at))).map_or(look, |at| look.until(at))
    }
}

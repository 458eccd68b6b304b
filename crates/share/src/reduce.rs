//! Removes from a text what its answer does not need: other objects, further fields, and quotes.
//!
//! Each removal is verified by analysing the rest, so a rule that reads an unexpected field makes a link longer, but never wrong.

mod answer;
mod details;
pub(super) mod fields;
pub(super) mod incidents;
pub(super) mod objects;
pub(super) mod outline;
pub(super) mod quotes;
mod shorten;
pub(super) mod withheld;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use porthole_read::ingest::link_format::Payload;
use porthole_session::report::Report;

use crate::draft::Draft;
use crate::reduce::outline::{Edits, Marks, Outline};

/// How many lines one refinement may analyse in all.
const MAX_REFINED_LINES: usize = 400_000;
/// A refinement first tries one of this many parts at once.
const FIRST_SHARE: usize = 8;

/// Lines, numbered from 0 through all texts of a payload.
pub(super) type Lines = Range<usize>;
/// The edits that each step makes, the narrowest step first.
pub(super) type Steps<Step> = BTreeMap<Step, Vec<Edit>>;

/// Removes some lines.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Edit {
    pub lines: Lines,
    /// The line that takes their place.
    pub replacement: Option<String>,
}

impl Edit {
    pub(super) const fn rewrite(lines: Lines, replacement: String) -> Self {
        Self { lines, replacement: Some(replacement) }
    }
}

impl From<Lines> for Edit {
    fn from(lines: Lines) -> Self {
        Self { lines, replacement: None }
    }
}

/// The lines of a draft that are shared. Its report is always acceptable.
pub(super) struct Selection<'a> {
    pub outline: &'a Outline<'a>,
    /// Lines that are never left out.
    pub cited: BTreeSet<usize>,
    pub marks: Marks,
    accepts: &'a dyn Fn(&Report) -> bool,
    edits: Edits,
    /// The result of the last attempt that was accepted.
    accepted: Option<Draft>,
}

impl<'a> Selection<'a> {
    pub(super) fn new(outline: &'a Outline<'a>, cited: BTreeSet<usize>, accepts: &'a dyn Fn(&Report) -> bool) -> Self {
        Self { outline, cited, accepts, edits: Edits::new(outline.lines.len()), marks: Marks::default(), accepted: None }
    }

    pub(super) fn payload(&self) -> Payload {
        self.unverified_with(&[])
    }

    /// `None` if nothing could be removed.
    pub(super) fn finish(self) -> Option<Draft> {
        self.accepted
    }

    pub(super) fn is_kept(&self, lines: &Lines) -> bool {
        !self.edits.has_dropped(lines)
    }

    fn kept_lines(&self) -> usize {
        self.edits.kept_lines()
    }

    pub(super) fn is_cited(&self, lines: &Lines) -> bool {
        self.cited.range(lines.clone()).next().is_some()
    }

    /// A line after the edits so far.
    fn line(&self, at: usize) -> &str {
        self.outline.edited_line(at, &self.edits)
    }

    /// Starts with all the steps, and undoes one after the other until the report is acceptable. Then makes those again that did no harm.
    fn widen<Step>(&mut self, steps: Steps<Step>) {
        let steps: Vec<Vec<Edit>> = steps.into_values().collect();
        let mut undone = 0;
        while undone < steps.len() && !self.try_edits(steps.iter().skip(undone).flatten()) {
            undone += 1;
        }
        for step in steps.iter().take(undone.saturating_sub(1)).rev() {
            self.try_edits(step.iter());
        }
    }

    /// Makes every step that does no harm, the widest first. For steps that cannot make a report worse, this gives the same lines as
    /// `widen` with fewer analyses.
    fn bisect<Step>(&mut self, steps: Steps<Step>) {
        let steps: Vec<Vec<Edit>> = steps.into_values().collect();
        self.bisect_among(&steps, false);
    }

    /// Returns whether all of the steps were made.
    fn bisect_among(&mut self, steps: &[Vec<Edit>], does_one_harm: bool) -> bool {
        if steps.is_empty() || (!does_one_harm && self.try_edits(steps.iter().flatten())) {
            return true;
        }
        if steps.len() > 1 {
            let (narrow, wide) = steps.split_at(steps.len() / 2);
            let are_wide_made = self.bisect_among(wide, false);
            self.bisect_among(narrow, are_wide_made);
        }
        false
    }

    /// Splits the edits that were not made by `part_of`, and makes the parts that do no harm. Each attempt costs an analysis, so a long
    /// excerpt gets only some. The attempts grow while they succeed, so that a long run of harmless parts takes few.
    fn refine<Part: Ord>(&mut self, edits: impl Iterator<Item = Edit>, part_of: impl Fn(&Lines) -> Part) {
        let mut parts = Steps::new();
        for edit in edits.filter(|edit| !self.edits.has(edit)) {
            parts.entry(part_of(&edit.lines)).or_default().push(edit);
        }
        let parts: Vec<Vec<Edit>> = parts.into_values().collect();
        let (mut untried, mut size, mut made_in_a_row, mut analysed) = (parts.as_slice(), parts.len() / FIRST_SHARE, 0, 0);
        while !untried.is_empty() && analysed < MAX_REFINED_LINES {
            analysed += self.kept_lines().max(1);
            let (tried, rest) = untried.split_at(size.clamp(1, untried.len()));
            let is_made = self.try_edits(tried.iter().flatten());
            made_in_a_row = if is_made { made_in_a_row + 1 } else { 0 };
            size = match made_in_a_row {
                0 => tried.len() / 2,
                1 => tried.len(),
                _ => tried.len() * 2,
            };
            if is_made || tried.len() == 1 {
                untried = rest;
            }
        }
    }

    /// Whether the report is acceptable after these edits. If so, they are made.
    fn try_edits<'e>(&mut self, new: impl Iterator<Item = &'e Edit>) -> bool {
        let edits = self.edits.with(new);
        // The lines may have gone with the field around them.
        if edits == self.edits {
            return true;
        }
        let (payload, origins) = self.outline.render(&edits, &self.marks);
        let draft = Draft::new(payload, origins);
        let is_accepted = (self.accepts)(&draft.report);
        if is_accepted {
            (self.edits, self.accepted) = (edits, Some(draft));
        }
        is_accepted
    }

    /// The payload after these edits, whether or not its report is acceptable.
    fn unverified_with(&self, edits: &[Edit]) -> Payload {
        self.outline.render(&self.edits.with(edits.iter()), &self.marks).0
    }
}

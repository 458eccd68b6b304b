//! Leaves out parts of a payload for as long as its report stays acceptable.
//!
//! No list of the fields that the rules read has to be kept up to date: a part is tried without, and the smaller text is analysed again.
//! Parts are tried all at once and then in halves, so the work grows with the number of parts that are needed.

pub(super) mod fields;
pub(super) mod outline;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use crate::base::order::SharedSort;
use crate::ingest::link_format::Payload;
use crate::link::opened;
use crate::link::reduce::fields::Field;
use crate::link::reduce::outline::{Marks, Outline};
use crate::report::Report;

/// Lines, numbered from 0 through all texts of a payload.
pub(super) type Lines = Range<usize>;
/// Lines that are left out together.
pub(super) type Unit = Vec<Lines>;

/// The bytes that may be analysed again for one goal: a few seconds in the page.
const BUDGET: usize = 120 << 20;
/// What an analysis costs apart from its text, in bytes of the budget.
const FIXED_COST: usize = 64 << 10;
/// An incident of this many objects can still get a short link.
const FREE_OBJECTS: usize = 100;
/// What the diagnosis of each further object costs.
const OBJECT_COST: usize = 16 << 10;
/// A payload of any size gets this many attempts.
const MIN_ATTEMPTS: usize = 4;

/// Why parts are left out.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Goal {
    /// They may hold a secret, which is worth a longer wait.
    Privacy,
    /// They make the link longer. An incident with thousands of objects never gets a short one, so it gets few attempts.
    Length,
}

pub(super) struct Reducer<'a> {
    pub outline: &'a Outline<'a>,
    /// Lines that are never left out.
    cited: BTreeSet<usize>,
    accepts: &'a dyn Fn(&Report) -> bool,
    /// Whether an accepted payload is small enough.
    pub is_enough: &'a dyn Fn(&Payload, &Report) -> bool,
    is_done: bool,
    dropped: Vec<bool>,
    pub marks: Marks,
    goal: Goal,
    /// The bytes and the attempts that this goal has used.
    spent: usize,
    attempts: usize,
}

impl<'a> Reducer<'a> {
    pub(super) fn new(outline: &'a Outline<'a>, cited: BTreeSet<usize>, accepts: &'a dyn Fn(&Report) -> bool) -> Self {
        let dropped = vec![false; outline.lines.len()];
        Self {
            outline,
            cited,
            accepts,
            is_enough: &|_, _| false,
            is_done: false,
            dropped,
            marks: Marks::default(),
            goal: Goal::Privacy,
            spent: 0,
            attempts: 0,
        }
    }

    /// Spends the budget, except for about this many attempts on a small text.
    #[cfg(test)]
    pub(super) fn leave_attempts(&mut self, attempts: usize) {
        (self.spent, self.attempts) = (BUDGET - attempts * FIXED_COST, MIN_ATTEMPTS);
    }

    /// Starts a new budget, so that attempts for a shorter link never leave none for free text.
    pub(super) fn pursue(&mut self, goal: Goal) {
        (self.goal, self.spent, self.attempts) = (goal, 0, 0);
    }

    fn has_budget(&self) -> bool {
        self.spent < BUDGET || self.attempts < MIN_ATTEMPTS
    }

    fn charge(&mut self, payload: &Payload, report: &Report) {
        self.spent = self.spent.saturating_add(FIXED_COST + payload.size());
        if self.goal == Goal::Length {
            let objects: usize = report.diagnosis.findings.iter().map(|finding| finding.objects().count()).sum();
            self.spent = self.spent.saturating_add(objects.saturating_sub(FREE_OBJECTS).saturating_mul(OBJECT_COST));
        }
        self.attempts += 1;
    }

    pub(super) fn payload(&self) -> Payload {
        self.outline.render(&self.dropped, &self.marks)
    }

    pub(super) fn is_kept(&self, lines: &Lines) -> bool {
        self.dropped.get(lines.clone()).is_some_and(|it| it.contains(&false))
    }

    pub(super) fn is_cited(&self, lines: &Lines) -> bool {
        self.cited.range(lines.clone()).next().is_some()
    }

    /// Whether the payload is acceptable without these units. If so, they stay out.
    pub(super) fn try_without(&mut self, units: &[Unit]) -> bool {
        if !self.has_budget() {
            return false;
        }
        let mut dropped = self.dropped.clone();
        for lines in units.iter().flatten() {
            dropped.get_mut(lines.clone()).unwrap_or_default().fill(true);
        }
        let payload = self.outline.render(&dropped, &self.marks);
        let report = opened(&payload);
        self.charge(&payload, &report);
        let is_accepted = (self.accepts)(&report);
        if is_accepted {
            self.dropped = dropped;
            self.is_done = (self.is_enough)(&payload, &report);
        }
        is_accepted
    }

    /// Leaves out as many units as possible, the first ones first.
    pub(super) fn drop_most(&mut self, units: &[Unit]) {
        if !units.is_empty() && !self.is_done && self.has_budget() && !self.try_without(units) && units.len() > 1 {
            let (first, second) = units.split_at(units.len() / 2);
            self.drop_most(first);
            self.drop_most(second);
        }
    }

    /// Leaves out fields, those with the same path together. Of a field that is needed, the fields inside it are tried next.
    pub(super) fn drop_fields(&mut self, mut fields: Vec<Field>) {
        while !fields.is_empty() && !self.is_done && self.has_budget() {
            let mut by_path: BTreeMap<&str, Unit> = BTreeMap::new();
            for field in fields.iter().filter(|it| it.can_be_dropped() && self.is_kept(&it.lines) && !self.is_cited(&it.lines)) {
                by_path.entry(&field.path).or_default().push(field.lines.clone());
            }
            let mut units: Vec<Unit> = by_path.into_values().collect();
            units.order_by_key(|unit| Reverse(unit.iter().map(Lines::len).sum::<usize>()));
            self.drop_most(&units);
            fields = fields.iter().filter(|it| self.is_kept(&it.lines)).flat_map(|it| it.inner(&self.outline.lines)).collect();
        }
    }

    /// Leaves out the arguments of as many typed commands as possible.
    pub(super) fn shorten_commands(&mut self) {
        let lines: Vec<usize> = self.outline.commands_with_arguments().into_iter().filter(|at| self.is_kept(&(*at..at + 1))).collect();
        self.mark_most(|marks| &mut marks.shortened, &lines);
    }

    /// Adds as many items as possible to one set of the marks.
    pub(super) fn mark_most(&mut self, set: fn(&mut Marks) -> &mut BTreeSet<usize>, items: &[usize]) {
        let before = set(&mut self.marks).clone();
        set(&mut self.marks).extend(items);
        if items.is_empty() || self.try_without(&[]) {
            return;
        }
        *set(&mut self.marks) = before;
        if items.len() > 1 && self.has_budget() {
            let (first, second) = items.split_at(items.len() / 2);
            self.mark_most(set, first);
            self.mark_most(set, second);
        }
    }
}

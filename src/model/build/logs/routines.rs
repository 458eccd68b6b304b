//! The ordinary messages that the pods in one log repeat while they work.

use std::collections::BTreeMap;

use crate::base::span::{Seen, Span};
use crate::base::strings::{hash_of, template_of};
use crate::base::time::Clock;
use crate::model::build::logs::group::Group;
use crate::model::provenance::Activity;

/// Further templates are not counted.
const MAX_ROUTINES: usize = 2_000;
/// A routine has stopped when it is overdue by this many of its intervals.
const MISSED_REPEATS: i64 = 3;
/// Three equal lines within less than this may belong to the start of a program.
const MIN_ROUTINE_SECS: i64 = 10;

/// By pod and template, the time and line of the last three repetitions in different seconds.
#[derive(Default)]
pub(in crate::model::build) struct Routines(BTreeMap<(u64, u64), Vec<(Clock, Span)>>);

impl Routines {
    pub fn add(&mut self, pod: &str, message: &str, time: Clock, line: Span) {
        let key = (hash_of([pod].into_iter()), template_of(message));
        if self.0.len() < MAX_ROUTINES || self.0.contains_key(&key) {
            let last = self.0.entry(key).or_default();
            last.retain(|(earlier, _)| *earlier != time);
            last.drain(..last.len().saturating_sub(2));
            last.push((time, line));
        }
    }

    /// `lines` counts the lines of normal work.
    pub(super) fn activity(&self, lines: u32) -> Activity {
        let last = self.0.values().flatten().max_by_key(|(_, line)| *line).map(|(time, line)| Seen::new(*time, *line));
        let mut routine = None;
        for repetitions in self.0.values() {
            if let [(first, _), _, (last, line)] = repetitions[..]
                && last.since(first) >= Some(MIN_ROUTINE_SECS)
            {
                routine = routine.max(Some(line));
            }
        }
        Activity { lines, last, routine }
    }

    /// The last lines of a routine that stopped when this error began, and has not resumed.
    pub(super) fn replaced_by(&self, error: &Group) -> Option<[Span; 3]> {
        let pod = hash_of(error.fact.name.as_deref().into_iter());
        let by_lines = (Clock::Uptime(error.fact.span.line.into()), Clock::Uptime(error.last_line.into()));
        let (began, ended) = error.since.zip(error.series.last).unwrap_or(by_lines);
        self.0.range((pod, 0)..=(pod, u64::MAX)).find_map(|(_, repetitions)| {
            let lines @ [(first, _), _, (last, _)] = *repetitions.first_chunk()?;
            let overdue = last.since(first)? * MISSED_REPEATS / 2;
            (began.since(last)? <= overdue && ended.since(last)? > overdue).then(|| lines.map(|(_, line)| line))
        })
    }
}

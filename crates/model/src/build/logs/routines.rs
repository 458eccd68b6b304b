//! The ordinary messages that the pods in one log repeat while they work.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use porthole_base::order::SharedSort;
use porthole_base::span::{Seen, Span};
use porthole_base::strings::{hash_of, template_of};
use porthole_base::time::Clock;

use crate::build::logs::group::Group;
use crate::observations::{Activity, LineKind};

/// Further templates are not counted.
const MAX_ROUTINES: usize = 2_000;
/// The model keeps this many of them for each log.
const MAX_KINDS: usize = 64;
/// A routine has stopped when it is overdue by this many of its intervals.
const MISSED_REPEATS: i64 = 3;
/// Three equal lines within less than this may belong to the start of a program.
const MIN_ROUTINE_SECS: i64 = 10;

#[derive(Default)]
pub(in crate::build) struct Routines {
    /// By pod and template, the time and line of the last three repetitions in different seconds.
    repetitions: BTreeMap<(u64, u64), Vec<(Clock, Span)>>,
    began: Option<Clock>,
}

impl Routines {
    pub(crate) fn add(&mut self, pod: &str, message: &str, time: Clock, line: Span) {
        self.began.get_or_insert(time);
        let key = (hash_of([pod].into_iter()), template_of(message));
        if self.repetitions.len() < MAX_ROUTINES || self.repetitions.contains_key(&key) {
            let last = self.repetitions.entry(key).or_default();
            last.retain(|(earlier, _)| *earlier != time);
            last.drain(..last.len().saturating_sub(2));
            last.push((time, line));
        }
    }

    /// `lines` counts the lines of normal work.
    pub(super) fn activity(&self, lines: u32) -> Activity {
        let last = self.repetitions.values().flatten().max_by_key(|(_, line)| *line).map(|(time, line)| Seen::new(*time, *line));
        let mut kinds = Vec::new();
        for ((_, template), repetitions) in &self.repetitions {
            let is_routine = matches!(repetitions[..], [(first, _), _, (last, _)] if last.since(first) >= Some(MIN_ROUTINE_SECS));
            kinds.extend(repetitions.last().map(|(_, line)| LineKind { template: *template, last: *line, is_routine }));
        }
        kinds.order_by_key(|kind| Reverse((kind.is_routine, kind.last)));
        kinds.truncate(MAX_KINDS);
        Activity { lines, period: self.began.zip(last), kinds }
    }

    /// The last lines of a routine that stopped when this error began, and has not resumed.
    pub(super) fn replaced_by(&self, error: &Group) -> Option<[Span; 3]> {
        let pod = hash_of(error.fact.name.as_deref().into_iter());
        let by_lines = (Clock::Uptime(error.fact.span.line.into()), Clock::Uptime(error.last_line.into()));
        let (began, ended) = error.since.zip(error.series.last).unwrap_or(by_lines);
        self.repetitions.range((pod, 0)..=(pod, u64::MAX)).find_map(|(_, repetitions)| {
            let lines @ [(first, _), _, (last, _)] = *repetitions.first_chunk()?;
            let overdue = last.since(first)? * MISSED_REPEATS / 2;
            (began.since(last)? <= overdue && ended.since(last)? > overdue).then(|| lines.map(|(_, line)| line))
        })
    }
}

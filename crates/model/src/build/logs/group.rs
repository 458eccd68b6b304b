//! The lines of one log with the same meaning. Errors without a known meaning are counted by their template.

use porthole_base::failure::{Strength, has_phrase};
use porthole_base::strings::is_variant;
use porthole_base::time::Clock;
use porthole_read::parse::record::{Level, LogLine};

use crate::log_fact::LogFact;
use crate::object_ref::ObjectRef;
use crate::observations::Series;
use crate::traffic::TREND;

/// Beyond this, the template that has been absent for longest is dropped.
const MAX_TEMPLATES: usize = 12;
/// How many repeated templates of a log become facts of their own.
const MAX_SPLIT: usize = 3;
const RECENT_GAPS: usize = 12;
const MIN_REPEATS: u64 = 3;

/// When a line was logged.
#[derive(Clone, Copy)]
pub(super) struct Moment {
    pub clock: Option<Clock>,
    /// Whether the time is that of an earlier line, if there is any.
    pub is_undated: bool,
    /// The number of lines of normal work before it.
    pub progress: u32,
}

/// A fact that is being collected.
pub(super) struct Group {
    pub part: u32,
    /// The number of its log among those of the part.
    pub log: usize,
    pub fact: LogFact,
    /// The pod that the kubelet's lines name: the same message about another pod is another fact.
    pod: Option<ObjectRef>,
    pub series: Series,
    /// When the last message was first logged, and its last line.
    pub since: Option<Clock>,
    pub last_line: u32,
    pub progress: u32,
    /// The last pauses between its lines, in lines of normal work and in seconds. The newest is first.
    gaps: [(u32, i64); RECENT_GAPS],
    /// A pod's errors by template, the most recent last.
    by_template: Vec<Self>,
}

impl Group {
    /// A group that has not counted its first line yet.
    pub(crate) fn new(line: &LogLine<'_>, part: u32, pod: Option<ObjectRef>, clock: Option<Clock>) -> Self {
        let own = |name: Option<&str>| name.map(str::to_owned);
        let fact = LogFact {
            signature: line.signature.to_owned(),
            namespace: own(line.of.namespace),
            name: own(line.of.name),
            program: own(line.of.program),
            level: line.level,
            count: 0,
            first: None,
            last: None,
            message: String::new(),
            span: line.span,
            last_span: line.span,
        };
        let series = Series { first: line.span, ..Series::default() };
        Self { part, log: 0, fact, pod, series, since: clock, last_line: 0, progress: 0, gaps: Default::default(), by_template: Vec::new() }
    }

    pub(crate) fn takes(&self, line: &LogLine<'_>, part: u32, pod: Option<&ObjectRef>) -> bool {
        let fact = &self.fact;
        self.part == part
            // Keep a program's last error and its lines without a level apart, so that they do not disappear among other errors.
            && (!line.signature.is_empty() || [Level::Fatal, Level::Unknown].iter().all(|level| (fact.level == *level) == (line.level == *level)))
            && fact.signature == line.signature
            && fact.namespace.as_deref() == line.of.namespace
            && fact.name.as_deref() == line.of.name
            && fact.program.as_deref() == line.of.program
            && self.pod.as_ref().map(ObjectRef::workload) == pod.map(ObjectRef::workload)
    }

    pub(crate) fn add(&mut self, line: &LogLine<'_>, moment: Moment) {
        let is_unknown = line.signature.is_empty();
        self.count(line, moment);
        if is_unknown
            && line.level >= Level::Error
            && line.of.name.is_some()
            && !self.series.from_journal
            && self.fact.last_span == line.span
        {
            let known = self.by_template.iter().rposition(|group| is_variant(&group.fact.message, line.message));
            let mut own = known.map_or_else(|| Self::new(line, self.part, None, moment.clock), |at| self.by_template.remove(at));
            own.log = self.log;
            own.count(line, moment);
            if self.by_template.len() == MAX_TEMPLATES {
                self.by_template.remove(0);
            }
            self.by_template.push(own);
        }
    }

    /// The last line was repeated that many times.
    pub(crate) fn repeat(&mut self, times: u64) {
        self.fact.count = self.fact.count.saturating_add(times);
        self.series.repeats = self.series.repeats.saturating_add(times);
        self.series.gap_secs /= i64::try_from(times.saturating_add(1)).unwrap_or(i64::MAX);
        if let Some(last) = self.by_template.last_mut() {
            last.repeat(times);
        }
    }

    /// Gives an undated last line the time of the next dated one.
    pub(crate) fn date(&mut self, time: Clock) {
        if std::mem::take(&mut self.series.is_undated) {
            let secs = self.series.last.and_then(|earlier| time.since(earlier)).filter(|_| self.series.repeats > 1);
            self.series.gap_secs = self.series.gap_secs.max(secs.unwrap_or_default());
            (self.since, self.series.last) = (self.since.or(Some(time)), Some(time));
        }
        for group in &mut self.by_template {
            group.date(time);
        }
    }

    /// Reduces the group to its last error, and returns the other errors that repeat. A group without repetitions stays whole.
    pub(crate) fn split(&mut self) -> Vec<Self> {
        let mut others = std::mem::take(&mut self.by_template);
        if others.iter().any(|group| group.fact.count >= MIN_REPEATS)
            && let Some(last) = others.pop()
        {
            *self = Self { pod: self.pod.take(), series: Series { opening: self.series.opening.take(), ..last.series }, ..last };
        }
        others.into_iter().rev().filter(|group| group.fact.count >= MIN_REPEATS).take(MAX_SPLIT).collect()
    }

    /// Errors come in bursts, so the usual pause is the longest one that has occurred twice. A retry backs off, so the last one counts too.
    fn add_gap(&mut self, lines: u32, secs: i64) {
        self.gaps.rotate_right(1);
        self.gaps[0] = (lines, secs);
        self.series.run = if lines == 0 { self.series.run.max(1) + 1 } else { 1 };
        // Errors that follow each other for a while without any work are an outage. The work before it was no pause of that outage.
        if self.gaps.iter().take(TREND - 1).all(|(lines, secs)| *lines == 0 && *secs > 0) {
            self.gaps = self.gaps.map(|gap| if gap.0 == 0 { gap } else { (0, 0) });
        }
        self.series.gap_lines = if self.fact.count == 2 { lines } else { second_largest(self.gaps.map(|(lines, _)| lines)) };
        self.series.gap_secs = secs.max(second_largest(self.gaps.map(|(_, secs)| secs)));
    }

    fn count(&mut self, line: &LogLine<'_>, moment: Moment) {
        let clock = moment.clock;
        let fact = &mut self.fact;
        fact.count += 1;
        fact.first = fact.first.or(line.at);
        fact.last = line.at.or(fact.last);
        let repeated = !line.signature.is_empty() || is_variant(&fact.message, line.message);
        // Details printed below an error, such as its code or the statistics of a crash report, say less than the error.
        let is_cut =
            line.message.len() < fact.message.len() && fact.message.starts_with(line.message) || is_wrapped_in(line.message, &fact.message);
        let in_burst = line.level == fact.level && line.span.line == self.last_line + 1 && clock == self.series.last;
        let is_detail =
            is_cut || !repeated && in_burst && has_phrase(&fact.message, Strength::Vague) && !has_phrase(line.message, Strength::Vague);
        if line.level >= fact.level && !is_detail {
            fact.level = line.level;
            line.message.clone_into(&mut fact.message);
            fact.last_span = line.span;
            if !repeated {
                (self.series.repeats, self.since) = (0, clock);
            }
        } else if !repeated && !is_detail {
            return;
        }
        if self.fact.count > 1 && !is_detail {
            let secs = clock.zip(self.series.last).and_then(|(now, last)| now.since(last)).filter(|_| repeated).unwrap_or_default();
            self.add_gap(moment.progress.wrapping_sub(self.progress), secs);
        }
        (self.progress, self.series.is_undated) = (moment.progress, moment.is_undated);
        self.series.repeats += u64::from(!is_detail);
        self.series.last = clock.or(self.series.last);
        self.last_line = line.span.last.max(line.span.line);
    }
}

/// Whether a line only repeats the exception that another one has wrapped. The wrapper also names the driver.
fn is_wrapped_in(line: &str, wrapper: &str) -> bool {
    line.strip_prefix("Caused by: ").and_then(|cause| wrapper.strip_suffix(cause)).is_some_and(|outer| outer.ends_with("Exception: "))
}

fn second_largest<T: Ord + Copy>(mut values: [T; RECENT_GAPS]) -> T {
    values.sort_unstable();
    values[RECENT_GAPS - 2]
}

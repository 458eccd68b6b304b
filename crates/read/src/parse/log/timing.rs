//! The clock of a log line, and the message that a log keeps repeating at its end.

use porthole_base::span::Span;
use porthole_base::strings::{is_variant, same_but_for_digits};
use porthole_base::time::{Clock, Stamp};

use crate::parse::log::clock::matches_pattern;
use crate::parse::log::line::{Body, Line};
use crate::parse::log::said::time_of_line;
use crate::parse::log::shapes::line;

/// The time of a line, as far as the line shows it. `text` is the whole line.
pub(crate) fn clock_of(text: &str, line: &Line<'_>) -> Option<Clock> {
    if let Some(stamp) = time_of_line(line) {
        return Some(Clock::Exact(stamp));
    }
    // klog writes month, day and time after a single letter.
    let klog = line.rest.get(1..).filter(|_| line.body == Body::Klog);
    klog.and_then(Clock::parse).or_else(|| Clock::parse(line.time)).or_else(|| common_log_clock(text)).or_else(|| {
        // logrus on a terminal counts the seconds since the program started: `INFO[1260]`.
        let seconds = text.get(5..9).filter(|_| matches_pattern(text, "AAAA[9999]"))?;
        Some(Clock::Uptime(seconds.parse().ok()?))
    })
}

/// `04/Mar/2026:09:10:00 +0000` before the request of an access line. Some servers leave out the zone.
pub fn common_log_time(text: &str) -> Option<&str> {
    let before = text.split('"').next()?;
    let mut starts = before.match_indices('/').filter_map(|(at, _)| before.get(at.checked_sub(2)?..));
    let time = starts.find(|rest| matches_pattern(rest, "99/AAA/9999"))?;
    time.get(..if matches!(time.get(20..22), Some(" +" | " -")) { 26 } else { 20 })
}

fn common_log_clock(text: &str) -> Option<Clock> {
    let whole = common_log_time(text)?;
    let [day, month, year, time, zone] = [0..2, 3..6, 7..11, 12..20, 21..26].map(|range| whole.get(range).unwrap_or_default());
    if zone.is_empty() {
        return Clock::parse(&format!("{month} {day} {time}"));
    }
    Stamp::parse(&format!("Mon, {day} {month} {year} {time} {zone}")).map(Clock::Exact)
}

/// What happens in a log between its errors.
#[derive(Clone, Copy, Debug)]
pub enum Mark {
    /// That many lines show normal work.
    Progress(u32),
    /// The next error has no time of its own.
    Undated,
    /// The first time after such an error.
    Dated(Clock),
    /// The next lines belong to this log, of several in one output. They are numbered from 0.
    Log(usize),
}

/// The same for a line that has not been parsed yet.
pub(crate) fn clock_of_text(text: &str) -> Option<Clock> {
    clock_of(text, &line(text)?)
}

/// Consecutive lines with the same message.
#[derive(Debug, Default)]
pub(crate) struct Run {
    pub message: String,
    pub count: u64,
    pub first: (Span, Option<Clock>),
    pub last: (Span, Option<Clock>),
}

impl Run {
    /// Continues the run with a line, or starts a new run.
    pub(crate) fn push(&mut self, message: &str, span: Span, clock: Option<Clock>) {
        if self.count == 0 || !(same_but_for_digits(&self.message, message) || is_variant(&self.message, message)) {
            self.count = 0;
        }
        self.add(message, span, clock);
    }

    /// Continues the run with a line, whatever its message.
    pub(crate) fn add(&mut self, message: &str, span: Span, clock: Option<Clock>) {
        if self.count == 0 {
            self.first = (span, clock);
        }
        message.clone_into(&mut self.message);
        self.count += 1;
        self.last = (span, clock);
    }
}

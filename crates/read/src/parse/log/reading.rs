//! Reads logs line by line: finds where they end and which lines have a meaning.

mod emit;
mod mentioned;

use porthole_base::failure::{Strength, has_phrase, may_be_error};
use porthole_base::span::Span;
use porthole_catalogue::complaint::tells_of_failure;

use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, Format, MatchCertainty, Part, Reading, Sink};
use crate::parse::formats;
use crate::parse::formats::{installer, unfinished};
use crate::parse::log::access::{OpenRequests, Request};
use crate::parse::log::begin::{LogEvidence, is_prose};
use crate::parse::log::level::reports_failure;
use crate::parse::log::line::{Body, Line};
use crate::parse::log::meaning::{describes_option, signature};
use crate::parse::log::owner::Owner;
use crate::parse::log::reading::mentioned::SeenPeers;
use crate::parse::log::said::{time_of_line, truncate};
use crate::parse::log::section::{heading, is_section_end, section_start};
use crate::parse::log::shapes::line;
use crate::parse::log::timing::{Run, clock_of, clock_of_text};
use crate::parse::log::words::describe_log;
use crate::parse::log::words::is_sentence;
use crate::parse::log::wrapped::{CONTINUATIONS, Edge, unwrapped, with_output, wrapped_request};
use crate::parse::record::{Level, LogLine, LogOf, LogRead, Record};
use crate::parse::unit::{UnitReader, has_failed};

/// Unformatted lines are part of a log if a formatted one follows within this many lines.
const LOOKAHEAD: usize = 8;

/// In a log of at most this many lines, every line was pasted on purpose, whatever its level.
const MAX_SHORT_LOG_LINES: u32 = 12;
/// The same limit if the pod or program is known, because then the log was requested.
const MAX_REQUESTED_LOG_LINES: u32 = 60;

/// In a longer log, a message that repeats at the end counts only if it has no level.
const MAX_LINES_FOR_RUNS: u32 = 500;
/// Fewer repetitions are no pattern.
const MIN_REPEATS: u64 = 3;
/// Fewer lines with different messages may be the warnings of a start.
const MIN_VARIED_FAILURES: u64 = 10;

/// What the previous line was.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Last {
    /// Nothing yet.
    None,
    /// A blank line.
    Blank,
    /// A line that produced no record.
    Skipped,
    /// A line that produced a record.
    Emitted,
}

#[expect(clippy::struct_excessive_bools, reason = "independent facts about the lines so far")]
pub(crate) struct LogReading {
    how: LogEvidence,
    context: Context,
    owner: Owner,
    rows: u32,
    last: Last,
    ended: bool,
    /// The level of the last formatted line. Its continuation lines inherit it if it is harmless.
    level: Level,
    /// The width at which a terminal wrapped the lines.
    edge: Edge,
    buffer: String,
    /// The times of the first and last line, as written.
    times: (String, String),
    span: Option<Span>,
    /// Whether any line produced a record.
    has_emitted: bool,
    /// The last line that reports a failure below level warning.
    unmarked_failure: Option<(String, Span)>,
    /// The trailing lines without a record, as long as they repeat one message.
    run: Run,
    /// The same for lines that may be errors, in any words. Only a log that was asked for has them.
    failures: Run,
    /// The last line that has a time.
    last_line: String,
    /// Whether an error without a time has followed it.
    awaits_time: bool,
    /// Whether a Python traceback has begun. Its next unindented line is the error.
    is_in_traceback: bool,
    requests: OpenRequests,
    has_served: bool,
    units: UnitReader,
    /// The previous line of a journal, if it has no level, produced no record, and may be why its program exits.
    unmarked_line: Option<(String, Span)>,
    follows_systemd: bool,
    peers: SeenPeers,
}

impl LogReading {
    /// A log that begins at the first line ahead.
    pub(crate) fn new(how: LogEvidence, look: Lookahead<'_>, context: &Context) -> Self {
        Self {
            how,
            // Used to find out whether another format begins here. The path would always answer "a log".
            context: Context { path: "".into(), ..context.clone() },
            owner: Owner::new(how, look, context),
            rows: 0,

            last: Last::None,
            ended: false,
            level: Level::Unknown,
            edge: Edge::default(),
            buffer: String::new(),
            times: Default::default(),
            span: None,
            has_emitted: false,
            unmarked_failure: None,
            run: Run::default(),
            failures: Run::default(),
            last_line: String::new(),
            awaits_time: false,
            is_in_traceback: false,
            requests: OpenRequests::default(),
            has_served: false,
            units: UnitReader::default(),
            unmarked_line: None,
            follows_systemd: true,
            peers: SeenPeers::default(),
        }
    }

    /// Reads one line whose prefix another format has removed.
    pub(crate) fn read_message(&mut self, text: &str, span: Span, sink: &mut dyn Sink) {
        if text.trim().is_empty() {
            return;
        }
        self.span = Some(self.span.map_or(span, |all| all.to(span)));
        let Some(line) = line(text) else {
            let is_harmless = text.starts_with([' ', '\t']) && matches!(self.level, Level::Info | Level::Debug);
            let level = if is_harmless { self.level } else { Level::Unknown };
            return self.emit_line(text, &Line { rest: text.trim(), level, ..Line::default() }, span, sink);
        };
        self.level = line.level;
        // The prefix has named the pod, so the host of a syslog line must not replace it.
        self.emit_line(text, &Line { host: "", ..line }, span, sink);
    }

    /// Whether the log is a short paste without any error so far. Its lines then count whatever their level.
    fn is_short_and_quiet(&self) -> bool {
        !self.has_emitted && matches!(self.how, LogEvidence::Shape | LogEvidence::Asked) && self.rows <= MAX_LINES_FOR_RUNS
    }

    /// The maximum length of a log in which every line counts as pasted on purpose.
    fn short_limit(&self) -> u32 {
        if self.how == LogEvidence::Asked { MAX_REQUESTED_LOG_LINES } else { MAX_SHORT_LOG_LINES }
    }

    /// Whether the first line ahead, which has no log format, belongs to the log.
    fn belongs(&self, look: Lookahead<'_>) -> bool {
        match self.how {
            LogEvidence::Block | LogEvidence::Path | LogEvidence::Asked => return true,
            LogEvidence::Named | LogEvidence::Status | LogEvidence::Shape => {}
        }
        let text = look.text(0);
        // Stack traces are indented with tabs; kubectl's own output is not.
        if ["\t", "Error: ", "error: "].iter().any(|begin| text.starts_with(begin)) {
            return true;
        }
        // `Active:` alone is another format, but here it is a field of the unit.
        if self.how == LogEvidence::Status && text.starts_with(' ') && text.trim_start().starts_with("Active: ") {
            return true;
        }
        // The last line may have been cut off when it was copied.
        if look.len() == 1 && text.starts_with('{') && !text.ends_with('}') {
            return true;
        }
        // Most unformatted lines are sentences of a program. Only the others are checked against the formats.
        if (self.last == Last::Blank || !is_sentence(text)) && formats::any_matches(look, &self.context) {
            return false;
        }
        self.how == LogEvidence::Named
            || text.starts_with([' ', '\t'])
            || CONTINUATIONS.iter().any(|begin| text.starts_with(begin))
            || self.last != Last::Blank && (reports_failure(text) || signature(text, Level::Unknown, &LogOf::default()).is_some())
            || shape_follows(look)
    }

    /// Whether the first line ahead looks like a log line but is tool output that another format reads.
    fn ends_at_tool(&self, look: Lookahead<'_>) -> bool {
        let is_of_tool = self.how == LogEvidence::Shape && self.rows <= MAX_LINES_FOR_RUNS && self.owner.name.is_none();
        is_of_tool && (installer::FORMAT.matches(look, &self.context) || unfinished::FORMAT.matches(look, &self.context))
    }

    /// Skips blank lines if the log continues after them.
    fn blank(&mut self, look: Lookahead<'_>) -> usize {
        let Some(next) = (1..look.len()).find(|at| !look.text(*at).trim().is_empty()) else {
            return usize::from(self.how == LogEvidence::Block);
        };
        let text = look.text(next);
        if self.how == LogEvidence::Block {
            return next;
        }
        if is_prose(text) {
            return 0;
        }
        if self.how == LogEvidence::Status {
            // In `systemctl status`, the log follows the state of the unit.
            self.how = LogEvidence::Shape;
        }
        let continues = self.how != LogEvidence::Shape || line(text).is_some_and(|it| it.weight > 0) || self.belongs(look.from(next));
        if continues { next } else { 0 }
    }

    /// Emits the previous line as fatal if systemd reports that its program has exited with an error.
    fn emit_last_word(&mut self, next: &Line<'_>, sink: &mut dyn Sink) {
        let Some((text, span)) = self.unmarked_line.take() else { return };
        let Some(last) = line(&text).filter(|it| next.program == "systemd" && has_failed(it.program, next.rest)) else { return };
        sink.log_time(clock_of(&text, &last), true);
        let (of, at) = (self.owner.owner_of(&last), time_of_line(&last));
        sink.record(Record::Log(LogLine { of, signature: "", level: Level::Fatal, at, message: truncate(last.rest.trim()), span }));
    }
}

impl Reading for LogReading {
    fn read_lines(&mut self, look: Lookahead<'_>, sink: &mut dyn Sink) -> usize {
        let text = look.text(0);
        if self.ended {
            return 0;
        }
        let first = self.last == Last::None;
        if first && (self.how == LogEvidence::Block || self.how == LogEvidence::Named && heading(text).is_some()) {
            // `tail` prints the names of files in the same way.
            if heading(text).is_some_and(|name| !name.contains(['.', '/'])) {
                sink.record(Record::ReportSection);
            }
            self.last = Last::Skipped;
            return 1;
        }
        if text.trim_start().is_empty() {
            self.last = Last::Blank;
            return self.blank(look);
        }
        if text.starts_with(['=', ' ', '*']) {
            if self.how == LogEvidence::Block && is_section_end(text) {
                self.ended = true;
                return 1;
            }
            if section_start(text).is_some() || heading(text).is_some() && self.how != LogEvidence::Block {
                return 0;
            }
        }
        if self.how == LogEvidence::Status {
            self.units.status_line(text, look.span(0));
        } else if !first && self.ends_at_tool(look) {
            return 0;
        }
        self.span = Some(self.span.map_or(look.span(0), |span| span.to(look.span(0))));
        let shaped = line(text);
        let loud_fields = shaped.is_some_and(|it| it.body == Body::Logfmt && it.level >= Level::Warning);
        let cut = if shaped.is_some() { self.edge.joined(look) } else { None };
        let whole = wrapped_request(look).filter(|_| !cut.as_ref().is_some_and(|(joined, _)| Request::is_whole(joined))).or(cut);
        let whole = whole.or_else(|| if loud_fields { unwrapped(look) } else { with_output(look) });
        let (text, lines) = whole.as_ref().map_or((text, 1), |(text, lines)| (text.as_str(), *lines));
        if let Some(line) = if whole.is_some() { line(text) } else { shaped } {
            let line = self.owner.without_own_host(line);
            // klog writes month, day and time after a single letter.
            let time = if line.body == Body::Klog { line.rest.get(1..14).unwrap_or_default() } else { line.time };
            if !time.is_empty() {
                if self.times.0.is_empty() {
                    time.clone_into(&mut self.times.0);
                }
                time.clone_into(&mut self.times.1);
            }
            self.owner.note(&line);
            if !line.host.is_empty() {
                self.units.journal_line(line.host, line.program, line.rest, look.span(0));
                self.emit_last_word(&line, sink);
            }
            let follows_level = std::mem::replace(&mut self.level, line.level) != Level::Unknown;
            self.emit_line(text, &line, look.span(0).to(look.span(lines - 1)), sink);
            let is_help = || line.rest.starts_with("Usage:") || describes_option(line.rest.trim_start());
            let is_unmarked = !line.host.is_empty() && line.level == Level::Unknown && self.last == Last::Skipped && !is_help();
            // After lines of normal progress, the last one may be just more progress, unless it bypasses the program's logger.
            let is_unmarked = is_unmarked && (self.follows_systemd || follows_level || has_phrase(line.rest, Strength::Clue));
            self.follows_systemd = line.program == "systemd";
            self.unmarked_line = is_unmarked.then(|| (text.to_owned(), look.span(0)));
        } else if first || self.belongs(look) {
            // Lines indented below a harmless line belong to it.
            let harmless =
                text.starts_with([' ', '\t']) && matches!(self.level, Level::Info | Level::Debug) && self.how != LogEvidence::Status;
            let level = match harmless {
                true => self.level,
                false if reports_failure(text) => Level::Error,
                false => Level::Unknown,
            };
            self.emit_line(text, &Line { rest: text.trim(), level, ..Line::default() }, look.span(0), sink);
        } else {
            return 0;
        }
        lines
    }

    /// A container's script may trace its commands with `set -x`, or print some as indented instructions.
    fn is_inside_object(&self, look: Lookahead<'_>) -> bool {
        self.how == LogEvidence::Block && !self.ended && look.text(0).starts_with(['+', ' ', '\t'])
    }

    fn close(mut self: Box<Self>, sink: &mut dyn Sink) -> Part {
        std::mem::take(&mut self.units).emit(&self.context, sink);
        let (unmarked_failure, short_limit) = (self.unmarked_failure.take(), self.short_limit());
        let is_warning = self.is_short_and_quiet() && tells_of_failure(&self.run.message);
        let Owner { namespace, name, program, .. } = self.owner;
        let is_varied = self.run.count < MIN_REPEATS && self.failures.count >= MIN_VARIED_FAILURES;
        let Run { message, count, first, last } = if is_varied { &self.failures } else { &self.run };
        if *count >= MIN_REPEATS && (is_warning || (name.is_some() && may_be_error(message))) {
            let level = if is_warning { Level::Warning } else { Level::Unknown };
            let of = LogOf { namespace: namespace.as_deref(), name: name.as_deref(), program: program.as_deref() };
            for (span, clock) in [*first, *last] {
                sink.log_time(clock, false);
                sink.record(Record::Log(LogLine { of, signature: "", level, at: None, message, span }));
            }
            sink.record(Record::LogAgain(count - 2));
        } else if let Some((message, span)) = unmarked_failure.filter(|_| !self.has_emitted && self.rows <= short_limit) {
            let of = LogOf { namespace: namespace.as_deref(), name: name.as_deref(), program: program.as_deref() };
            let signature = signature(&message, Level::Unknown, &of);
            let level = if signature.is_some() { Level::Unknown } else { Level::Warning };
            sink.record(Record::Log(LogLine { of, signature: signature.unwrap_or_default(), level, at: None, message: &message, span }));
        }
        if let Some(span) = self.span {
            let of = LogOf { namespace: namespace.as_deref(), name: name.as_deref(), program: program.as_deref() };
            sink.log_time(clock_of_text(&self.last_line), false);
            sink.record(Record::LogRead(LogRead { of, times: (&self.times.0, &self.times.1), span }));
        }
        let taken_for = describe_log(namespace.as_deref(), name.as_deref(), program.as_deref(), self.rows);
        let certainty =
            if self.how == LogEvidence::Shape || self.how == LogEvidence::Named { MatchCertainty::Likely } else { MatchCertainty::Certain };
        let namespace = namespace.as_deref().map(str::to_owned);
        Part { certainty, namespace, ..Part::new("log", self.rows, taken_for) }
    }
}

/// Whether a formatted line follows soon, without a blank line between.
fn shape_follows(look: Lookahead<'_>) -> bool {
    let mut ahead = (1..LOOKAHEAD.min(look.len())).map(|at| look.text(at)).take_while(|text| !text.trim_start().is_empty());
    ahead.any(|text| line(text).is_some_and(|it| it.weight > 0))
}

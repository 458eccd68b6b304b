//! Turns one line of a log into records: a request, an error, or a sign of normal work.

use porthole_base::failure::{begins_with_failure, may_be_error};
use porthole_base::span::Span;
use porthole_base::time::Clock;
use porthole_catalogue::complaint::tells_of_failure;
use porthole_catalogue::entries::entry;
use porthole_catalogue::schema::{Role, Tag};

use crate::parse::format::Sink;
use crate::parse::formats::health::ENDS;
use crate::parse::log::access::{Request, bare_status, has_failed_call, has_failed_url};
use crate::parse::log::begin::LogEvidence;
use crate::parse::log::event::warning;
use crate::parse::log::level::level_of_message;
use crate::parse::log::line::{Body, Line};
use crate::parse::log::meaning::{describes_option, left_out, repeated, signature_of_line};
use crate::parse::log::reading::{Last, LogReading};
use crate::parse::log::said::{message_of_line, time_of_line};
use crate::parse::log::timing::{Mark, clock_of, clock_of_text, common_log_time};
use crate::parse::log::wrapped::CONTINUATIONS;
use crate::parse::record::{Check, EventLine, Level, LogLine, Record};

impl LogReading {
    /// Emits the meaning of a line, if it has one.
    pub(super) fn emit_line(&mut self, text: &str, line: &Line<'_>, span: Span, sink: &mut dyn Sink) {
        if let Some(times) = repeated(line.rest) {
            self.rows = self.rows.saturating_add(u32::try_from(times).unwrap_or(u32::MAX));
            if self.last == Last::Emitted {
                sink.record(Record::LogAgain(times));
            }
            return;
        }
        self.rows += 1;
        self.last = Last::Skipped;
        self.note_time(text, line, sink);
        if let Some(name) = passed_check(text) {
            sink.record(Record::Check(Check { name, passed: true, span }));
        }
        if let Some(event) = warning(line) {
            (self.last, self.has_emitted) = (Last::Emitted, true);
            let from = self.owner.owner_of(line).program.unwrap_or_default();
            let (reason, message) = (event.reason, event.message.as_str());
            sink.record(Record::Event(EventLine { kind: "Warning", reason, age: "", from, message, span }));
            return;
        }
        let request = Request::read(text, line.body);
        if let Some(served) = request.and_then(|request| self.requests.complete(request, span.line)) {
            self.has_served = true;
            if served.status < 400 {
                (self.run.count, self.failures.count) = (0, 0);
            }
            sink.request(self.owner.owner_of(line), served, clock_of(text, line), span);
        }
        // Without access lines, a server error in words is the only sign that requests fail.
        let in_words = bare_status(line.rest);
        if line.level == Level::Debug || describes_option(line.rest) || in_words.is_some_and(|status| self.has_served || status < 500) {
            return;
        }
        let level = if in_words.is_some() { Level::Error } else { self.level_of(text, line) };
        // Where requests are logged, their statuses say whether a message without a level matters.
        let is_unmarked_error = level < Level::Warning
            && request.is_none()
            && self.owner.owner_of(line).name.is_some()
            && (level == Level::Unknown && !self.has_served && !is_indented(text, line) && begins_with_failure(line.rest)
                || has_failed_url(text)
                || has_failed_call(text));
        let level = if is_unmarked_error { Level::Error } else { level };
        self.emit_mentions(text, line, request, level, span, sink);
        let of = self.owner.owner_of(line);
        // The status of a pod's request is counted, so only its flags and its error text are messages.
        let counted = request.filter(|request| request.status > 0 && !request.is_probe && of.name.is_some());
        let signature = signature_of_line(text, line, level, &of)
            .filter(|id| in_words.is_none() && counted.is_none_or(|request| !is_about_status(id, request.status, text)));
        let error = counted.filter(|_| signature.is_none() && level >= Level::Warning).and_then(|request| request.with_error(line));
        if signature.is_none() && counted.is_some() && error.is_none() {
            return;
        }
        if signature.is_none() && level < Level::Warning {
            return self.emit_ordinary(text, line, request.is_some(), span, sink);
        }
        (self.last, self.has_emitted) = (Last::Emitted, true);
        let time = clock_of(text, line);
        if time.is_none() {
            self.awaits_time = true;
            sink.log_mark(Mark::Undated);
        }
        // A stack trace has the time of the line that introduces it.
        let in_trace = || clock_of_text(&self.last_line).filter(|_| line.time.is_empty() && self.how != LogEvidence::Shape);
        sink.log_time(time.or_else(in_trace), !line.host.is_empty());
        let message = error.as_deref().unwrap_or_else(|| message_of_line(line, &mut self.buffer));
        sink.record(Record::Log(LogLine { of, signature: signature.unwrap_or_default(), level, at: time_of_line(line), message, span }));
    }

    fn note_time(&mut self, text: &str, line: &Line<'_>, sink: &mut dyn Sink) {
        if line.time.is_empty() && line.body == Body::Plain && text.get(4..5) != Some("[") && common_log_time(text).is_none() {
            return;
        }
        text.clone_into(&mut self.last_line);
        if self.awaits_time
            && let Some(time) = clock_of(text, line)
        {
            self.awaits_time = false;
            sink.log_mark(Mark::Dated(time));
        }
    }

    fn level_of(&mut self, text: &str, line: &Line<'_>) -> Level {
        let level = level_of_message(line.level, line.rest);
        if is_indented(text, line) {
            // The tail of a log may begin inside a traceback.
            self.is_in_traceback |= line.rest.starts_with("File \"");
            return level;
        }
        let ends_traceback = std::mem::replace(&mut self.is_in_traceback, line.rest.starts_with("Traceback (most recent"));
        let names_class = || line.rest.split_once(": ").is_some_and(|(class, _)| !class.contains(' '));
        if ends_traceback && level == Level::Unknown && names_class() { Level::Error } else { level }
    }

    /// A line without a meaning or a serious level.
    fn emit_ordinary(&mut self, text: &str, line: &Line<'_>, is_request: bool, span: Span, sink: &mut dyn Sink) {
        let is_of_trace = is_indented(text, line) || self.is_in_traceback || CONTINUATIONS.iter().any(|begin| line.rest.starts_with(begin));
        if !is_request && !is_of_trace && line.rest.contains(char::is_alphabetic) {
            sink.log_mark(Mark::Progress(left_out(line.rest).unwrap_or(1)));
            let is_of_pod = matches!(self.how, LogEvidence::Asked | LogEvidence::Block) && line.body != Body::Klog;
            let may_end_log = self.is_short_and_quiet() || (line.level == Level::Unknown && line.host.is_empty());
            if !may_end_log {
                (self.run.count, self.failures.count) = (0, 0);
            }
            if is_of_pod || may_end_log {
                let (time, message) = (clock_of(text, line), message_of_line(line, &mut self.buffer));
                if is_of_pod {
                    sink.ordinary_line(self.owner.owner_of(line), message, time.unwrap_or(Clock::Uptime(span.line.into())), span);
                }
                if may_end_log {
                    self.run.push(message, span, time);
                    if self.how == LogEvidence::Asked && may_be_error(message) {
                        self.failures.add(message, span, time);
                    } else {
                        self.failures.count = 0;
                    }
                }
            }
        }
        if self.is_short_and_quiet() && self.rows <= self.short_limit() && tells_of_failure(line.rest) {
            self.unmarked_failure = Some((message_of_line(line, &mut self.buffer).to_owned(), span));
        }
    }
}

/// kubectl's time may precede the indentation.
fn is_indented(text: &str, line: &Line<'_>) -> bool {
    line.weight == 0 && line.after_time.strip_prefix(' ').unwrap_or(text).starts_with([' ', '\t'])
}

/// Whether an entry knows no more about a request than its status: an outcome, or the phrase that follows the code.
fn is_about_status(signature: &str, status: u16, text: &str) -> bool {
    let has_phrase = || {
        text.split_once(&format!(" {status} "))
            .is_some_and(|(_, rest)| matches!(rest.as_bytes(), [b'A'..=b'Z', b'a'..=b'z', ..]) && !rest.contains("rror: "))
    };
    entry(signature)
        .is_some_and(|entry| entry.role() == Role::Outcome || entry.has_tag(Tag::Status) || entry.role() == Role::Generic && has_phrase())
}

/// Programs that wait for an API server, such as minikube, log a failure until it answers.
fn passed_check(text: &str) -> Option<&'static str> {
    let (before, _) = text.strip_suffix(':')?.split_once("z returned 200")?;
    ENDS.iter().copied().find(|end| end.strip_suffix('z') == before.rsplit('/').next())
}

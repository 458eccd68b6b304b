//! Rejoins log lines that a terminal or chat wrapped.

use std::sync::LazyLock;

use memchr::memmem::Finder;

use crate::ingest::window::Lookahead;
use crate::parse::log::access::Request;
use crate::parse::log::clock::date_time;
use crate::parse::log::line::Body;
use crate::parse::log::meaning::{left_out, repeated};
use crate::parse::log::shapes::line;
use crate::parse::outline::of_mount;

/// How many lines one line may be wrapped into.
const MAX_WRAPPED_LINES: usize = 6;
/// No terminal is narrower.
const MIN_WIDTH: usize = 70;

/// Beginnings of unindented lines that continue the message above.
pub(super) const CONTINUATIONS: &[&str] = &[
    "at ",
    "... ",
    "...",
    "[...]",
    "…",
    "goroutine ",
    "panic: ",
    "panic(",
    "created by ",
    "runtime.",
    "main.",
    "[signal ",
    "exit status ",
    "Caused by: ",
    "Suppressed: ",
    "Traceback ",
    "}",
    ")",
    "]",
    "Hint: ",
    "lines ",
    "-- ",
    "--",
    "~",
    "File \"",
    "caused by: ",
    "last message repeated ",
];

/// The width at which a terminal cut the lines, in the middle of words:
///
/// ```text
/// Apr 01 14:03:17 node-1 kubelet[3969]: E0401 14:03:17.151180    3969 evictio
/// n_manager.go:238] eviction manager: failed to get node info: node "node-1"
/// not found
/// ```
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Edge(Option<usize>);

impl Edge {
    /// Joins the log line ahead with its wrapped continuation. Returns the text and the number of lines.
    pub(crate) fn joined(&mut self, look: Lookahead<'_>) -> Option<(String, usize)> {
        let width = self.0.unwrap_or(look.text(0).len());
        // A space at the edge is lost when a line is copied.
        let full = |at: usize| (width.saturating_sub(1)..=width).contains(&look.text(at).len());
        // A complete JSON record was not cut, whatever its length.
        let complete = look.text(0).starts_with('{') && look.text(0).ends_with('}');
        if width < MIN_WIDTH || look.is_data(0) || complete || !full(0) {
            return None;
        }
        let cut = |at: usize| full(at) && is_continuation(look, at + 1);
        let lines = 1 + (0..MAX_WRAPPED_LINES).take_while(|at| cut(*at)).count();
        // One line may be that long by chance.
        let recurs = || (2..look.len()).any(|at| cut(at) && line(look.text(at)).is_some());
        let lacks_time = || has_runtime_time(look.text(0)) && has_runtime_time(look.text(2));
        if lines == 1 || self.0.is_none() && lines == 2 && !lacks_time() && !recurs() {
            return None;
        }
        self.0 = Some(width);
        let mut whole = String::new();
        for at in 0..lines {
            whole.push_str(look.text(at));
            if at + 1 < lines && look.text(at).len() < width {
                whole.push(' ');
            }
        }
        Some((whole, lines))
    }
}

/// Whether a line begins with the nanoseconds that `--timestamps` puts before every line of a log.
fn has_runtime_time(line: &str) -> bool {
    let fraction = date_time(line).and_then(|(time, _)| time.rsplit_once('.'));
    fraction.is_some_and(|(_, digits)| digits.bytes().take_while(u8::is_ascii_digit).count() == 9)
}

/// Whether a line can be the rest of the one above.
fn is_continuation(look: Lookahead<'_>, at: usize) -> bool {
    // Two lines that begin with the same date and hour are two records, which saves parsing each line twice.
    let hour = |at: usize| {
        look.text(at).as_bytes().first_chunk().filter(|it| matches!(it, [b'2', _, _, _, b'-', _, _, b'-', _, _, b'T', _, _, b':']))
    };
    hour(at).is_none_or(|it| hour(0) != Some(it)) && !stands_alone(look.text(at))
}

/// Whether a line is empty, begins a record, or counts lines that were left out.
fn stands_alone(text: &str) -> bool {
    text.trim().is_empty() || line(text).is_some() || repeated(text).is_some() || left_out(text).is_some()
}

/// A logfmt line that a terminal or chat wrapped, joined again, with the number of lines: `level=error msg="…"`, then
/// `err="…"` below.
pub(crate) fn unwrapped(look: Lookahead<'_>) -> Option<(String, usize)> {
    let field = |text: &str| text.split_once('=').is_some_and(|(key, _)| !key.is_empty() && key.bytes().all(|it| it.is_ascii_alphabetic()));
    let mut whole = look.text(0).to_owned();
    let mut lines = 1;
    while lines < MAX_WRAPPED_LINES.min(look.len()) {
        let next = look.text(lines);
        let open = whole.replace("\\\"", "").matches('"').count() % 2 == 1;
        if stands_alone(next) || !open && !field(next) {
            break;
        }
        whole.push(' ');
        whole.push_str(next.trim());
        lines += 1;
    }
    (lines > 1).then_some((whole, lines))
}

/// A line about a failed mount with the output of `mount`, which storage drivers log below it.
pub(crate) fn with_output(look: Lookahead<'_>) -> Option<(String, usize)> {
    static FAILED: LazyLock<Finder<'_>> = LazyLock::new(|| Finder::new("ount failed: "));
    let mut whole = Some(look.text(0)).filter(|it| FAILED.find(it.as_bytes()).is_some())?.to_owned();
    let mut lines = 1;
    while lines < look.len() && of_mount(&whole, look.text(lines)) && line(look.text(lines)).is_none_or(|it| it.weight == 0) {
        whole.extend([" ", look.text(lines).trim()]);
        lines += 1;
    }
    (lines > 1).then_some((whole, lines))
}

/// Joins an access line that e-mail has wrapped between two words, before it showed a request with its result.
pub(super) fn wrapped_request(look: Lookahead<'_>) -> Option<(String, usize)> {
    const MAX_MAIL_WIDTH: usize = 80;
    // A mail program breaks a line only where the next word does not fit.
    let is_broken = |at: usize| {
        let (own, next) = (look.text(at), look.text(at + 1));
        own.len() <= MAX_MAIL_WIDTH && own.len() + next.split(' ').next().map_or(0, str::len) >= MIN_WIDTH && !next.starts_with([' ', '\t'])
    };
    let has_result = |text: &str| Request::read(text, Body::Plain).is_some_and(|request| request.status > 0);
    let mut whole = Some(look.text(0)).filter(|first| is_broken(0) && !has_result(first))?.to_owned();
    for at in (1..3).take_while(|at| is_broken(at - 1) && is_continuation(look, *at)) {
        whole = format!("{whole} {}", look.text(at));
        if has_result(&whole) {
            return Some((whole, at + 1));
        }
    }
    None
}

//! The quotes in a log: the route of each request, and every other line as a whole.

use std::ops::Range;

use porthole_read::parse::log::access::METHODS;
use porthole_redact::replace_ranges;

use crate::quotes::{Found, Occurrence, QuoteKind};

/// The lines that kubectl's dump and the excerpt itself put into a log.
const FRAMES: [&str; 3] = ["==== ", "last message repeated ", "… "];

impl Found<'_> {
    pub(super) fn read_log_line(&mut self, at: usize) {
        let line = self.line(at).trim_end();
        if line.is_empty() || (FRAMES.iter().any(|start| line.starts_with(start)) && self.facts.has_known_words(line)) {
            return;
        }
        let lines = at..at + 1 + usize::from(repetitions(self.line(at + 1)).is_some());
        if let Some(route) = self.route_of_request(line) {
            return self.add(QuoteKind::Request, &route, lines.into());
        }
        let (prefix, text) = split_prefix(line);
        let text = if self.facts.has_known_words(prefix) { text } else { line };
        let key = replace_ranges(text, times(text).into_iter().map(|time| (time, "".into())).collect()).into_owned();
        self.occurrences.push(Occurrence { kind: QuoteKind::Log, key, text: text.to_owned(), removal: lines.into() });
    }

    /// `POST /orders/*`, if the rest of the line has only facts. A segment that is a small number stands for a removed one.
    fn route_of_request(&self, line: &str) -> Option<String> {
        let (before, rest) = line.split_once(" /").or_else(|| line.split_once(" path=/"))?;
        let (route, after) = rest.split_once(' ').unwrap_or((rest, ""));
        let (before, method) = before.rsplit_once(['"', ' ', '='])?;
        let is_method = method == "-" || METHODS.contains(&method);
        let is_request = is_method && (after.starts_with("HTTP/") || after.starts_with("status=") || before.ends_with("Started"));
        let is_removed = |segment: &str| segment.trim_start_matches('~').parse::<u16>().is_ok();
        let route: Vec<&str> = route.split('/').map(|segment| if is_removed(segment) { "*" } else { segment }).collect();
        (is_request && self.facts.has_known_words(before) && self.facts.has_known_words(after))
            .then(|| format!("{method} /{}", route.join("/")))
    }
}

/// The number in `last message repeated 12 times`.
pub(super) fn repetitions(line: &str) -> Option<usize> {
    line.strip_prefix("last message repeated ")?.strip_suffix(" times")?.parse().ok()
}

/// Splits a line after the pod that `kubectl logs --prefix` names.
pub(crate) fn split_prefix(line: &str) -> (&str, &str) {
    let end = line.find("] ").filter(|_| line.starts_with("[pod/")).map_or(0, |at| at + 2);
    line.split_at(end)
}

/// The clock times in a line, each with the date before it and the fraction after it. A date alone could be a birthday.
pub(crate) fn times(line: &str) -> Vec<Range<usize>> {
    let bytes = line.as_bytes();
    let mut all: Vec<Range<usize>> = Vec::new();
    for (at, window) in bytes.windows(8).enumerate() {
        let is_clock = window.iter().enumerate().all(|(place, c)| if place % 3 == 2 { *c == b':' } else { c.is_ascii_digit() });
        // In `2026:09:12:00`, the clock begins after the year.
        let follows_digit = at.checked_sub(1).and_then(|before| bytes.get(before)).is_some_and(u8::is_ascii_digit);
        if !is_clock || follows_digit || all.last().is_some_and(|last| last.end > at) {
            continue;
        }
        let is_date = |date: &[u8]| date.iter().all(|c| c.is_ascii_digit() || b"-/T ".contains(c));
        let date = at.checked_sub("2026-11-17T".len()).filter(|start| bytes.get(*start..at).is_some_and(is_date));
        let fraction = match bytes.get(at + 8..) {
            Some([b'.' | b',', digits @ ..]) => 1 + digits.iter().take(9).take_while(|c| c.is_ascii_digit()).count(),
            _ => 0,
        };
        all.push(date.filter(|start| all.last().is_none_or(|last| last.end <= *start)).unwrap_or(at)..at + 8 + fraction);
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_time_has_a_clock() {
        for (line, expected) in [
            ("2026-11-17T09:12:05.123456789Z I1117 09:12:05.5 up", "2026-11-17T09:12:05.123456789|09:12:05.5"),
            ("[17/Nov/2026:09:12:00 +0000] born 1984-03-12", "09:12:00"),
            ("no time", ""),
        ] {
            assert_eq!(times(line).into_iter().map(|time| line.get(time).unwrap()).collect::<Vec<_>>().join("|"), expected);
        }
    }
}

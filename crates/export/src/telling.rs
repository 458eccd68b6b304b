//! Highlights the significant words of a quoted line, and shortens long lines around them.

use std::ops::Range;

use porthole_base::failure::{Strength, phrases_in};
use porthole_base::order::SharedSort;

/// Suffixes of words that indicate an unhealthy state.
const STATES: &[&str] = &[
    "BackOff",
    "Error",
    "Killed",
    "Failed",
    "NotReady",
    "Unhealthy",
    "Unknown",
    "Pending",
    "Terminating",
    "Evicted",
    "Err",
    "Lost",
    "Missing",
    "ErrImagePull",
    "ImageNeverPull",
    "InvalidImageName",
    "Unschedulable",
    "SchedulingDisabled",
    "Pressure",
    "Unavailable",
    "Degraded",
    "Expired",
    "CannotRun",
    "FATAL",
    "panic:",
];

/// A longer line is shortened.
const MAX_LINE_LEN: usize = 260;
/// Bytes of context kept before the first highlight.
const CONTEXT_LEN: usize = 60;

/// The ranges to highlight, in order and without overlaps.
pub fn highlights(line: &str) -> Vec<Range<usize>> {
    let mut found: Vec<Range<usize>> = words(line).filter(|at| line.get(at.clone()).is_some_and(is_state)).collect();
    found.extend(phrases_in(line, Strength::Reason).map(|(_, phrase)| clause(line, phrase.start, phrase.end)));
    if found.is_empty() {
        // Fall back to the message field of a JSON log line.
        found.extend(["\"msg\":\"", "\"message\":\""].iter().find_map(|field| {
            let from = line.find(field)? + field.len();
            Some(from..from + line.get(from..)?.find('"')?)
        }));
    }
    found.order_by(|a, b| a.start.cmp(&b.start).then(b.end.cmp(&a.end)));
    let mut apart: Vec<Range<usize>> = Vec::new();
    for next in found {
        match apart.last_mut() {
            Some(last) if next.start <= last.end => last.end = last.end.max(next.end),
            _ => apart.push(next),
        }
    }
    apart
}

/// Splits a line into pieces, each with whether it is highlighted. A long line is cut to the part around the first highlight.
pub fn pieces(line: &str) -> Vec<(String, bool)> {
    let marks = highlights(line);
    let first = marks.first().map_or(0, |it| it.start);
    let (from, to) = if line.len() <= MAX_LINE_LEN { (0, line.len()) } else { window(line, first) };
    let mut pieces: Vec<(String, bool)> = Vec::new();
    let mut push = |at: Range<usize>, marked: bool| {
        if let Some(text) = line.get(at).filter(|it| !it.is_empty()) {
            pieces.push((text.to_owned(), marked));
        }
    };
    let mut at = from;
    for mark in marks.into_iter().filter(|it| it.start < to) {
        push(at..mark.start, false);
        push(mark.start..mark.end.min(to), true);
        at = mark.end.min(to);
    }
    push(at..to, false);
    if from > 0 {
        pieces.insert(0, ("…".to_owned(), false));
    }
    if to < line.len() {
        pieces.push(("…".to_owned(), false));
    }
    pieces
}

fn words(line: &str) -> impl Iterator<Item = Range<usize>> + '_ {
    let start = line.as_ptr() as usize;
    // Chinese has no space between words, and commas of its own.
    line.split(|it: char| !it.is_ascii() || " \t,;\"()".contains(it)).filter(|it| !it.is_empty()).map(move |it| {
        let at = it.as_ptr() as usize - start;
        at..at + it.len()
    })
}

/// `CrashLoopBackOff`, `Init:Error`, `0/3`, `OOMKilled`.
fn is_state(word: &str) -> bool {
    let unready = || {
        let (ready, all) = word.split_once('/')?;
        Some(ready.parse::<u32>().ok()? < all.parse::<u32>().ok()?)
    };
    STATES.iter().any(|it| word.ends_with(it)) || word.starts_with("OutOf") || unready() == Some(true)
}

/// Extends a match to the end of its clause, by at most 120 bytes.
fn clause(line: &str, from: usize, to: usize) -> Range<usize> {
    let rest = line.get(to..).unwrap_or_default();
    let stop = [". ", "; ", ", ", ": ", "\",", "\"}"].iter().filter_map(|it| rest.find(it)).min().unwrap_or(rest.len());
    from..to + boundary(rest, stop.min(120))
}

/// The visible range of a long line whose first highlight starts at `first`.
fn window(line: &str, first: usize) -> (usize, usize) {
    let from = boundary(line, if first <= CONTEXT_LEN * 2 { 0 } else { first - CONTEXT_LEN });
    (from, boundary(line, from + MAX_LINE_LEN))
}

/// The last character boundary at or before `at`.
fn boundary(text: &str, at: usize) -> usize {
    (0..=at.min(text.len())).rev().find(|it| text.is_char_boundary(*it)).unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn marked(line: &str) -> Vec<String> {
        pieces(line).into_iter().filter(|(_, marked)| *marked).map(|(text, _)| text).collect()
    }

    #[test]
    fn of_a_log_in_json_the_message_is_marked() {
        assert_eq!(marked(r#"{"level":"warn","msg":"apply request took too long","took":"3s"}"#), ["apply request took too long"]);
        assert_eq!(marked(r#"{"msg":"cannot connect","error":"lookup db: no such host"}"#), ["cannot connect", "no such host"]);
    }

    #[test]
    fn the_cell_that_proves_is_marked() {
        assert_eq!(marked("kube-system   coredns-6d8d55d55d-dqbxz   0/1   CrashLoopBackOff   31 (2m ago)"), ["0/1", "CrashLoopBackOff"]);
        assert_eq!(marked("Reason:       OOMKilled"), ["OOMKilled"]);
        assert_eq!(marked("发布后一直 ImagePullBackOff，谁知道？"), ["ImagePullBackOff"]);
        assert_eq!(marked("worker-2   Ready   <none>   90d"), Vec::<String>::new());
        assert_eq!(
            marked("Warning  Failed  10s (x9 over 6h)  kubelet  Error: couldn't find key password in Secret apps/smtp"),
            ["Failed", "couldn't find key password in Secret apps/smtp"]
        );
    }

    #[test]
    fn a_long_line_is_shortened_before_the_words_that_prove() {
        let line = format!("{}connection refused{}", "节点 ".repeat(120), " and so on".repeat(60));
        let pieces = pieces(&line);
        assert_eq!(pieces.first().map(|it| it.0.as_str()), Some("…"));
        assert!(pieces.iter().any(|(text, marked)| *marked && text.starts_with("refused")), "{pieces:?}");
        assert!(pieces.iter().map(|it| it.0.len()).sum::<usize>() < MAX_LINE_LEN + 10);
    }

    #[test]
    fn pieces_of_a_short_line_are_the_line() {
        for line in ["", "x", "Pending", "  a  b ", "错误：无法 0/2 Pending,"] {
            assert_eq!(pieces(line).into_iter().map(|it| it.0).collect::<String>(), line);
        }
    }
}

//! The formats of log lines, selected by the first byte. They can be nested, such as klog inside syslog.

use crate::parse::log::access::Request;
use crate::parse::log::line::{Body, Line};
use crate::parse::record::Level;

pub(crate) mod bracketed;
pub(crate) mod dated;
pub(crate) mod json;
pub(crate) mod klog;
pub(crate) mod leveled;
pub(crate) mod logfmt;
pub(crate) mod plain;
pub(crate) mod syslog;

/// How deeply formats may be nested: the container runtime, syslog and the program may each add a prefix.
const MAX_DEPTH: u8 = 4;

/// Parses a line; `None` if it has no known log format.
pub fn line(text: &str) -> Option<Line<'_>> {
    let text = text.trim_start_matches([' ', '\t']);
    let mut line = Line::default();
    let is_shaped = shape(text, &mut line, 0);
    if line.weight == 0 && Request::is_whole(text) {
        let rest = if is_shaped { line.rest } else { text };
        return Some(Line { weight: 1, rest, body: if rest.starts_with("{\"") { Body::Json } else { line.body }, ..line });
    }
    is_shaped.then_some(line)
}

/// Parses a line or the rest of one; returns whether a format matched.
pub(crate) fn shape<'a>(text: &'a str, line: &mut Line<'a>, depth: u8) -> bool {
    if depth > MAX_DEPTH {
        return false;
    }
    match text.as_bytes() {
        [b'I' | b'W' | b'E' | b'F', b'0'..=b'9', ..] => klog::read(text, line),
        [b'{', ..] => json::read(text, line, depth),
        [b'[', ..] => bracketed::read(text, line, depth),
        [b'0'..=b'9', ..] => dated::read(text, line, depth),
        // vLLM names the process: `(EngineCore_DP0 pid=316) ERROR …`.
        [b'(', ..] => text.split_once(") ").is_some_and(|(who, rest)| who.contains(" pid=") && shape(rest, line, depth + 1)),
        [b'a'..=b'z', ..] => logfmt::read(text, line) || plain::read(text, line),
        [b'A'..=b'Z', ..] => syslog::read(text, line, depth) || leveled::read(text, line) || plain::read(text, line),
        // `minikube start` lists problems from the kubelet's journal.
        [b'-', b' ', b'A'..=b'Z', ..] => text.get(2..).is_some_and(|text| syslog::read(text, line, depth)),
        [] => false,
        _ => plain::read(text, line),
    }
}

/// Parses the text after a recognised prefix: another format, or the message.
pub(crate) fn read_inner<'a>(text: &'a str, line: &mut Line<'a>, depth: u8) {
    if !shape(text, line, depth + 1) {
        line.rest = text;
    }
}

/// Stores what was recognised. The weight only grows, and an unknown level keeps that of the outer format.
fn note<'a>(line: &mut Line<'a>, weight: u8, level: Level, rest: &'a str) {
    line.weight = line.weight.max(weight);
    line.level = if level == Level::Unknown { line.level } else { level };
    line.rest = rest;
}

//! One log line: its time, level and program.

use crate::parse::record::Level;

/// How the message is stored in a line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Body {
    /// As plain text.
    #[default]
    Plain,
    /// As text after a klog header.
    Klog,
    /// In JSON fields.
    Json,
    /// In logfmt fields.
    Logfmt,
}

/// A parsed log line. Missing parts are empty.
#[derive(Clone, Copy, Debug, Default)]
pub struct Line<'a> {
    /// How typical the line is of a log. 2: nothing else looks like this; 1: hardly anything else does; 0: only the time was recognised.
    pub weight: u8,
    pub level: Level,
    /// The time, as written.
    pub time: &'a str,
    /// The text after the time, which may hold the zone.
    pub after_time: &'a str,
    /// The host in a syslog line.
    pub host: &'a str,
    /// The program in a syslog line.
    pub program: &'a str,
    /// Pod and container from `kubectl logs --prefix`.
    pub pod: &'a str,
    /// How to read `rest`.
    pub body: Body,
    /// Everything after the recognised parts.
    pub rest: &'a str,
}

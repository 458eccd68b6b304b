//! Lines recognised by how they begin: banners, crashes, journal entries, BIRD.

use crate::parse::log::clock::matches_pattern;
use crate::parse::log::line::Line;
use crate::parse::log::shapes::{leveled, note};
use crate::parse::record::Level;

/// Beginning, weight (see `Line`), and the program, if known.
const BEGINS: &[(&str, u8, Level, &str)] = &[
    ("bird: ", 1, Level::Unknown, "calico-node"),
    ("bird6: ", 1, Level::Unknown, "calico-node"),
    ("panic: ", 1, Level::Fatal, ""),
    ("fatal error: ", 1, Level::Fatal, ""),
    // The console logger of .NET.
    ("fail: ", 0, Level::Error, ""),
    ("Exception in thread ", 2, Level::Error, ""),
    ("Traceback (most recent call last)", 2, Level::Unknown, ""),
    ("Caused by: ", 1, Level::Unknown, ""),
    ("-- Logs begin at ", 2, Level::Info, ""),
    ("-- Journal begins at ", 2, Level::Info, ""),
    ("-- Boot ", 1, Level::Info, ""),
    // What `journalctl -x` adds.
    ("░░", 1, Level::Info, ""),
    ("CoreDNS-1.", 1, Level::Info, "coredns"),
    ("linux/amd64, go1", 1, Level::Info, "coredns"),
    ("linux/arm64, go1", 1, Level::Info, "coredns"),
    (".:53", 1, Level::Info, "coredns"),
    ("maxprocs: ", 1, Level::Info, ""),
    ("Request log error: ", 1, Level::Unknown, ""),
];

/// Parses such a line.
pub(crate) fn read<'a>(text: &'a str, line: &mut Line<'a>) -> bool {
    if let Some((_, weight, level, program)) = BEGINS.iter().find(|(begin, ..)| text.starts_with(begin)) {
        note(line, *weight, *level, text);
        if line.program.is_empty() {
            line.program = program;
        }
        return true;
    }
    // `postgresql 07:27:57.12 INFO  ==> Starting`, as Bitnami's images write it.
    if let Some((program, rest)) = text.split_once(' ')
        && matches_pattern(rest, "99:99:99.99 ")
    {
        let rest = rest.get(12..).unwrap_or_default();
        let (level, message) = leveled::leading_level(rest).unwrap_or((Level::Info, rest));
        note(line, 1, level, message.trim_start_matches([' ', '=', '>']));
        line.program = if line.program.is_empty() { program } else { line.program };
        return true;
    }
    // `goroutine 1 [running]:`.
    if text.starts_with("goroutine ") && text.ends_with("]:") {
        note(line, 2, Level::Unknown, text);
        return true;
    }
    false
}

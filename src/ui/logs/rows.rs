//! The lines of logs as rows: in the order of time, with repeated lines folded.

use porthole_base::order::SharedSort;
use porthole_base::strings::{hash_of, template_of, truncate};
use porthole_base::time::Stamp;
use porthole_read::parse::log::level::reports_failure;
use porthole_read::parse::log::said::time_of_line;
use porthole_read::parse::log::shapes;
use porthole_read::parse::record::Level;
use serde::{Deserialize, Serialize};

const MAX_CHARS: usize = 2_000;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Row {
    /// Its own time in seconds and nanoseconds, or that of the line before it.
    pub time: Option<(Stamp, u32)>,
    /// The index of its log.
    pub log: usize,
    pub source: u32,
    pub line: u32,
    pub text: String,
    pub is_error: bool,
    /// How many similar lines follow it.
    pub repeats: u32,
}

impl Row {
    /// `before` is the previous line of the same log. The order within a log is evidence, so its times never go back.
    pub(super) fn read(text: &str, before: Option<&Self>) -> Self {
        let line = shapes::line(text).unwrap_or_default();
        let fraction = line.time.rsplit_once(['.', ',']).map_or("", |(_, digits)| digits).bytes().take_while(u8::is_ascii_digit);
        let nanos = fraction.chain(std::iter::repeat(b'0')).take(9).fold(0, |sum, digit| sum * 10 + u32::from(digit - b'0'));
        let time = time_of_line(&line).map(|stamp| (stamp, nanos)).max(before.and_then(|row| row.time));
        // The time that kubectl adds has a column of its own.
        let text = text.split_once(' ').filter(|(first, _)| Stamp::parse(first).is_some()).map_or(text, |(_, rest)| rest);
        let is_error = match line.level {
            Level::Unknown if text.starts_with([' ', '\t']) => before.is_some_and(|row| row.is_error),
            Level::Unknown => reports_failure(text),
            level => level >= Level::Warning,
        };
        Self { time, text: truncate(text, MAX_CHARS), is_error, ..Self::default() }
    }

    /// Lines that differ only in their values are similar, unless those look like HTTP statuses.
    fn shape(&self) -> (u64, u64, bool) {
        let is_status = |word: &&str| word.len() == 3 && word.bytes().all(|byte| byte.is_ascii_digit());
        let words = self.text.split([' ', '=', ':']).map(|word| word.split(',').next().unwrap_or(word).trim_matches(['"', '}']));
        (template_of(&self.text), hash_of(words.filter(is_status)), self.is_error)
    }
}

/// Merges the logs. With `folds`, a run of similar lines of one log keeps its first, and the line `kept`.
pub(super) fn arrange(rows: &mut Vec<Row>, folds: bool, kept: (u32, u32)) {
    if folds {
        let mut last = rows.first().map(Row::shape);
        rows.dedup_by(|row, first| {
            let shape = row.shape();
            let is_repeat = last.replace(shape) == Some(shape) && row.log == first.log && (row.source, row.line) != kept;
            first.repeats += u32::from(is_repeat);
            is_repeat
        });
    }
    if !rows.is_sorted_by_key(|row| row.time) {
        rows.order_by_key(|row| row.time);
    }
}

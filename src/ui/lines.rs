//! A cache of the input lines that the worker has sent.

use std::collections::BTreeMap;
use std::rc::Rc;

/// Lines by source and 1-based number.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lines {
    /// A sorted vector, because the state is cloned for every message.
    by_place: BTreeMap<(u32, u32), Rc<str>>,
}

/// The cache is cleared beyond this size, which is enough for a long scroll.
const MAX_LINES: usize = 20_000;

impl Lines {
    pub fn get(&self, source: u32, line: u32) -> Option<&Rc<str>> {
        self.by_place.get(&(source, line))
    }

    /// Adds consecutive lines, starting at line number `from`.
    pub fn add(&mut self, source: u32, from: u32, lines: Vec<String>) {
        if self.by_place.len() + lines.len() > MAX_LINES {
            self.by_place.clear();
        }
        for (line, text) in (from..).zip(lines) {
            self.by_place.insert((source, line), text.into());
        }
    }
}

/// Merges `(source, line)` pairs into half-open `(source, from, to)` ranges, so that adjacent lines are fetched in one call.
pub(crate) fn ranges(mut wanted: Vec<(u32, u32)>) -> Vec<(u32, u32, u32)> {
    let mut ranges: Vec<(u32, u32, u32)> = Vec::new();
    wanted.sort_unstable();
    wanted.dedup();
    for (source, line) in wanted {
        match ranges.last_mut() {
            Some((last, _, to)) if *last == source && *to == line => *to = line.saturating_add(1),
            _ => ranges.push((source, line, line.saturating_add(1))),
        }
    }
    ranges
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn neighbours_are_one_range() {
        assert_eq!(ranges(vec![(0, 3), (1, 9), (0, 2), (0, 3), (0, 5), (1, 8)]), [(0, 2, 4), (0, 5, 6), (1, 8, 10)]);
        assert_eq!(ranges(Vec::new()), []);
    }

    #[test]
    fn the_cache_stays_small() {
        let mut lines = Lines::default();
        for start in 0..30 {
            lines.add(0, start * 1_000 + 1, vec![String::new(); 1_000]);
        }
        assert!(lines.by_place.len() <= MAX_LINES);
        assert!(lines.get(0, 29_500).is_some());
    }
}

//! Lines that begin with keys, as in YAML, JSON and descriptions: the keys once, and the values of one key beside each other. Of a hundred
//! objects of one shape the keys then cost next to nothing.

use crate::ingest::link_format::number;

/// Codes of a line's key: one that is new, the one that followed its predecessor last time, or else its number from here on.
const NEW: usize = 0;
const NEXT: usize = 1;
const KNOWN: usize = 2;

/// Appends lines.
pub fn write(lines: &[&str], out: &mut Vec<u8>) {
    number::write(lines.len(), out);
    let mut keys = Keys::default();
    let mut values: Vec<Vec<u8>> = Vec::new();
    let mut names = Vec::new();
    for line in lines {
        let (key, value) = line.split_at(key(line));
        let known = keys.find(key);
        let at = known.unwrap_or(values.len());
        let code = match known {
            None => NEW,
            Some(at) if keys.expected() == Some(at) => NEXT,
            Some(at) => at + KNOWN,
        };
        number::write(code, out);
        if known.is_none() {
            keys.add(key);
            names.extend_from_slice(key.as_bytes());
            names.push(b'\n');
            values.push(Vec::new());
        }
        keys.step(at);
        if let Some(values) = values.get_mut(at) {
            values.extend_from_slice(value.as_bytes());
            values.push(b'\n');
        }
    }
    out.append(&mut names);
    for mut of_key in values {
        out.append(&mut of_key);
    }
}

/// Appends the lines as they were; `None` if there are none.
pub fn read(from: &mut &[u8], text: &mut String) -> Option<()> {
    let count = number::read(from)?;
    if count > from.len() {
        return None;
    }
    let (mut keys, mut order, mut uses) = (Keys::default(), Vec::with_capacity(count), Vec::<usize>::new());
    for _ in 0..count {
        let at = match number::read(from)? {
            NEW => {
                uses.push(0);
                uses.len() - 1
            }
            NEXT => keys.expected()?,
            known => known - KNOWN,
        };
        *uses.get_mut(at)? += 1;
        keys.step(at);
        order.push(at);
    }
    let mut names = Vec::with_capacity(uses.len());
    for _ in &uses {
        names.push(super::weave::line(from)?);
    }
    let mut values = Vec::with_capacity(uses.len());
    for count in uses {
        let mut of_key = Vec::with_capacity(count);
        for _ in 0..count {
            of_key.push(super::weave::line(from)?);
        }
        values.push(of_key.into_iter());
    }
    for at in order {
        text.push_str(names.get(at)?);
        text.push_str(values.get_mut(at)?.next()?);
        text.push('\n');
    }
    Some(())
}

/// How much of a line is its key: the spaces before it, and all up to `: `, or the dash of a list.
fn key(line: &str) -> usize {
    let inside = line.trim_start_matches(' ');
    let indent = line.len() - inside.len();
    let dash = if inside.starts_with("- ") { 2 } else { 0 };
    let end = inside.find(": ").map(|at| at + 2).or_else(|| inside.ends_with(':').then_some(inside.len()));
    indent + end.unwrap_or(dash)
}

/// The keys so far, and which followed which.
#[derive(Default)]
struct Keys<'a> {
    known: crate::base::order::Map<&'a str, usize>,
    after: Vec<Option<usize>>,
    last: Option<usize>,
}

impl<'a> Keys<'a> {
    fn find(&self, key: &str) -> Option<usize> {
        self.known.get(key).copied()
    }

    fn add(&mut self, key: &'a str) {
        let at = self.known.len();
        self.known.insert(key, at);
    }

    /// The key that followed the last one when that stood there before.
    fn expected(&self) -> Option<usize> {
        self.after.get(self.last?).copied().flatten()
    }

    fn step(&mut self, at: usize) {
        if let Some(last) = self.last {
            if self.after.len() <= last {
                self.after.resize(last + 1, None);
            }
            if let Some(after) = self.after.get_mut(last) {
                *after = Some(at);
            }
        }
        self.last = Some(at);
    }
}

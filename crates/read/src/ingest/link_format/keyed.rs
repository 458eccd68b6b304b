//! Encodes YAML, JSON and `describe` lines by storing each key once and grouping its values. Keys that repeat across objects then cost
//! almost nothing.

use std::collections::BTreeMap;

use porthole_base::scan;

use crate::ingest::link_format::number;

/// Codes for a line's key: a new key, the key that followed the previous one last time, or `KNOWN` plus the key's index.
const NEW: usize = 0;
const NEXT: usize = 1;
const KNOWN: usize = 2;

/// Encodes lines into `out`.
pub(crate) fn write(lines: &[&str], out: &mut Vec<u8>) {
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

/// Decodes lines into `text`; `None` if the data is malformed.
pub(crate) fn read(from: &mut &[u8], text: &mut String) -> Option<()> {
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

/// The length of a line's key: the indentation, plus the text through `: ` or a list dash.
fn key(line: &str) -> usize {
    let inside = scan::skip_spaces(line);
    let indent = line.len() - inside.len();
    let dash = if inside.starts_with("- ") { 2 } else { 0 };
    let mut after_colons = memchr::memchr_iter(b':', inside.as_bytes()).map(|at| at + 1);
    let end = after_colons.find(|at| matches!(inside.as_bytes().get(*at), None | Some(b' '))).map(|at| inside.len().min(at + 1));
    indent + end.unwrap_or(dash)
}

/// The keys seen so far, and the latest successor of each.
#[derive(Default)]
struct Keys<'a> {
    known: BTreeMap<&'a str, usize>,
    in_order: Vec<&'a str>,
    after: Vec<Option<usize>>,
    last: Option<usize>,
}

impl<'a> Keys<'a> {
    fn find(&self, key: &str) -> Option<usize> {
        self.expected().filter(|at| self.in_order.get(*at) == Some(&key)).or_else(|| self.known.get(key).copied())
    }

    fn add(&mut self, key: &'a str) {
        let at = self.known.len();
        self.known.insert(key, at);
        self.in_order.push(key);
    }

    /// The key that followed the previous key last time.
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

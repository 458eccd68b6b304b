//! Finds secrets in streamed text. Lines without a trigger word are skipped.

use memchr::{memchr, memrchr};

use crate::hit::Found;
use crate::masker::Masker;
use crate::triggers::Triggers;

/// Longer lines are scanned in parts, because a whole cluster can be one line of JSON.
const MAX_LINE_LEN: usize = 1024 * 1024;

/// An incremental scan of one text.
#[derive(Debug)]
pub struct Scan {
    masker: Masker,
    found: Vec<Found>,
    /// The incomplete last line; `at` is its offset.
    rest: String,
    at: usize,
    /// The number of the next line.
    line: u32,
}

impl Default for Scan {
    fn default() -> Self {
        Self { masker: Masker::default(), found: Vec::new(), rest: String::new(), at: 0, line: 1 }
    }
}

impl Scan {
    /// Scans the next chunk.
    pub fn push(&mut self, text: &str) {
        let Some(last) = memrchr(b'\n', text.as_bytes()) else { return self.buffer(text) };
        let (whole, rest) = text.split_at_checked(last + 1).unwrap_or_default();
        let mut whole = whole;
        if !self.rest.is_empty()
            && let Some((first, more)) = memchr(b'\n', whole.as_bytes()).and_then(|end| whole.split_at_checked(end + 1))
        {
            let mut line = std::mem::take(&mut self.rest);
            line.push_str(first);
            self.lines(&line);
            line.clear();
            self.rest = line;
            whole = more;
        }
        self.lines(whole);
        self.buffer(rest);
    }

    /// Returns all secrets, in order.
    pub fn finish(mut self) -> Vec<Found> {
        let rest = std::mem::take(&mut self.rest);
        self.lines(&rest);
        self.found
    }

    fn buffer(&mut self, text: &str) {
        self.rest.push_str(text);
        if self.rest.len() > MAX_LINE_LEN {
            let read = self.masker.part(&self.rest, self.at, self.line, &mut self.found);
            self.rest.drain(..read);
            self.at += read;
        }
    }

    /// Scans complete lines.
    fn lines(&mut self, text: &str) {
        let bytes = text.as_bytes();
        let mut triggers = Triggers::new(text);
        // Always scan the first line: some trigger words start with a newline, which was in the previous chunk.
        let (mut at, mut forced_lines) = (0, 1);
        while at < text.len() {
            if forced_lines == 0 && self.masker.idle() {
                // A trigger word that starts with a newline refers to the following line.
                let Some(next) = triggers.next(text, at.saturating_sub(1)) else { break };
                forced_lines = 1 + u8::from(next >= at && bytes.get(next) == Some(&b'\n'));
                let begins = bytes.get(at..next).and_then(|passed| memrchr(b'\n', passed)).map_or(at, |end| at + end + 1);
                self.line += lines(bytes.get(at..begins).unwrap_or_default());
                at = begins;
            }
            forced_lines = forced_lines.saturating_sub(1);
            let end = bytes.get(at..).and_then(|rest| memchr(b'\n', rest)).map_or(text.len(), |end| at + end + 1);
            self.masker.find(text.get(at..end).unwrap_or_default(), self.at + at, self.line, &mut self.found);
            self.line += 1;
            at = end;
        }
        self.line += lines(bytes.get(at..).unwrap_or_default());
        self.at += text.len();
    }
}

fn lines(bytes: &[u8]) -> u32 {
    u32::try_from(bytecount::count(bytes, b'\n')).unwrap_or(u32::MAX)
}

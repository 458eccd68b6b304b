//! Streams the objects of JSON documents: a document itself, or the items of a list. Only one object needs to be in memory.

use crate::tree::json::{Fault, Filter, blank, read, skip, strings};
use crate::tree::node::Tree;

/// An incremental parser. Offsets are relative to the start of the current buffer.
#[derive(Clone, Debug)]
pub struct Documents {
    at: usize,
    line: usize,
    state: State,
    head: Head,
}

/// The fields of a document other than its items, as far as they have been read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Head {
    /// `kind` of the document.
    pub kind: Option<String>,
    /// Whether this is one page of a paginated list, and more pages follow.
    pub goes_on: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum State {
    /// Between documents.
    Between,
    /// Inside the top-level map of the document that begins at `start`.
    Document { start: usize, line: usize, list: bool },
    /// Inside the items of a list; `array` if the document is a bare array.
    Items { array: bool },
}

/// The result of one parsing step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// An object was parsed into the tree.
    Object {
        /// First byte.
        start: usize,
        /// One past its last byte.
        end: usize,
        /// Number of newlines before it.
        line: usize,
        /// Whether it is an item of a list rather than a document.
        item: bool,
        /// The offset of a syntax error, after which the object was not parsed.
        broken: Option<usize>,
    },
    /// The buffer is exhausted; supply more text.
    More,
    /// A list has ended.
    ListEnd,
    /// The following text is not a JSON document.
    Done,
    /// A syntax error; the rest of the document is lost.
    Bad,
}

impl Documents {
    /// Starts at byte `at`, which is preceded by `line` newlines.
    pub fn new(at: usize, line: usize) -> Self {
        Self { at, line, state: State::Between, head: Head::default() }
    }

    /// The offset at which parsing continues.
    pub fn at(&self) -> usize {
        self.at
    }

    /// Number of newlines before [`at`](Self::at).
    pub fn line(&self) -> usize {
        self.line
    }

    /// The fields read so far of the current document.
    pub fn head(&self) -> &Head {
        &self.head
    }

    /// Whether the parser is inside a list.
    pub fn in_list(&self) -> bool {
        matches!(self.state, State::Items { .. } | State::Document { list: true, .. })
    }

    /// The first byte that must stay in the buffer, and the number of newlines before it.
    pub fn needed(&self) -> (usize, usize) {
        match self.state {
            State::Document { start, line, list: false } => (start, line),
            _ => (self.at, self.line),
        }
    }

    /// The start of the incomplete object at the end of the buffer, and the number of newlines before it.
    pub fn unfinished(&self, text: &str) -> Option<(usize, usize)> {
        match self.state {
            State::Between => None,
            State::Document { start, line, list } => (!list).then_some((start, line)),
            State::Items { .. } => {
                let mut line = self.line;
                let at = blank(text.as_bytes(), self.at, &mut line);
                (text.as_bytes().get(at) == Some(&b'{')).then_some((at, line))
            }
        }
    }

    /// Adjusts the offsets after `bytes` and `lines` were dropped from the front of the buffer.
    pub fn shift(&mut self, bytes: usize, lines: usize) {
        self.at -= bytes;
        self.line -= lines;
        if let State::Document { start, line, .. } = &mut self.state {
            *start = start.saturating_sub(bytes);
            *line = line.saturating_sub(lines);
        }
    }

    /// Parses up to the next event. An object is stored in `tree`.
    pub fn next(&mut self, text: &str, filter: Filter, tree: &mut Tree) -> Step {
        let bytes = text.as_bytes();
        loop {
            let mut line = self.line;
            let at = blank(bytes, self.at, &mut line);
            let Some(byte) = bytes.get(at) else { return Step::More };
            match self.state {
                State::Between => {
                    let state = match byte {
                        b'{' => State::Document { start: at, line, list: false },
                        b'[' => State::Items { array: true },
                        _ => return Step::Done,
                    };
                    self.head = Head::default();
                    self.go(at + 1, line, state);
                }
                State::Document { start, line: first, list } => match byte {
                    b',' => self.go(at + 1, line, self.state),
                    b'}' => {
                        self.go(at + 1, line, State::Between);
                        if list {
                            return Step::ListEnd;
                        }
                        let broken = match read(text, start, first, filter, tree) {
                            Err(Fault::Bad(at)) => Some(at),
                            _ => None,
                        };
                        return Step::Object { start, end: at + 1, line: first, item: false, broken };
                    }
                    b'"' => match self.field(bytes, at, line) {
                        Ok(()) => {}
                        Err(Fault::Cut) => return Step::More,
                        Err(Fault::Bad(_)) => return self.bad(),
                    },
                    // A second brace in place of a key is a typo. Restart the document here.
                    b'{' if !list => self.go(at + 1, line, State::Document { start: at, line, list: false }),
                    _ => return self.bad(),
                },
                State::Items { array } => match byte {
                    b',' => self.go(at + 1, line, self.state),
                    b']' => {
                        let state = if array { State::Between } else { State::Document { start: at, line, list: true } };
                        self.go(at + 1, line, state);
                        if array {
                            return Step::ListEnd;
                        }
                    }
                    b'{' => return self.item(text, at, line, filter, tree),
                    _ => match skip::skip(bytes, at) {
                        Ok((end, lines)) => self.go(end, line + lines, self.state),
                        Err(Fault::Cut) => return Step::More,
                        Err(Fault::Bad(_)) => return self.bad(),
                    },
                },
            }
        }
    }

    /// Parses the list item at `at`. After a syntax error, its end is found by matching brackets.
    fn item(&mut self, text: &str, at: usize, line: usize, filter: Filter, tree: &mut Tree) -> Step {
        let (end, last, broken) = match read(text, at, line, filter, tree) {
            Ok((end, last)) => (end, last, None),
            Err(Fault::Bad(byte)) => match skip::skip(text.as_bytes(), at) {
                Ok((end, lines)) => (end, line + lines, Some(byte)),
                Err(_) => return Step::More,
            },
            // Either the buffer ends inside the item or a quote is missing. In the latter case, the indentation still shows the end.
            Err(Fault::Cut) => match skip::by_indent(text.as_bytes(), at) {
                Some((end, lines)) => (end, line + lines, None),
                None => return Step::More,
            },
        };
        self.go(end, last, self.state);
        Step::Object { start: at, end, line, item: true, broken }
    }

    fn go(&mut self, at: usize, line: usize, state: State) {
        (self.at, self.line, self.state) = (at, line, state);
    }

    fn bad(&mut self) -> Step {
        self.state = State::Between;
        Step::Bad
    }

    /// Parses a top-level field. Enters `items` and skips any other value.
    fn field(&mut self, bytes: &[u8], at: usize, line: usize) -> Result<(), Fault> {
        let mut line = line;
        let (end, _) = strings::closing_quote(bytes, at + 1)?;
        let key = bytes.get(at + 1..end).unwrap_or_default();
        let colon = blank(bytes, end + 1, &mut line);
        if *bytes.get(colon).ok_or(Fault::Cut)? != b':' {
            return Err(Fault::Bad(colon));
        }
        let value = blank(bytes, colon + 1, &mut line);
        if key.eq_ignore_ascii_case(b"items") && *bytes.get(value).ok_or(Fault::Cut)? == b'[' {
            self.go(value + 1, line, State::Items { array: false });
            return Ok(());
        }
        let (end, lines) = skip::skip(bytes, value)?;
        let text = || bytes.get(value + 1..end - 1).and_then(|it| std::str::from_utf8(it).ok()).map(str::to_owned);
        match key {
            b"kind" => self.head.kind = text(),
            b"metadata" => {
                let empty =
                    |at: usize| bytes.get(at..end).is_none_or(|rest| rest.split(|byte| *byte == b'"').nth(1).is_none_or(<[u8]>::is_empty));
                let found = memchr::memmem::find(bytes.get(value..end).unwrap_or_default(), b"\"continue\":");
                self.head.goes_on = found.is_some_and(|at| !empty(value + at + 11));
            }
            _ => {}
        }
        self.go(end, line + lines, self.state);
        Ok(())
    }
}

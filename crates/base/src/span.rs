//! Locations in the user's input.

use serde::{Deserialize, Serialize};

/// An index into the sources of a session.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct SourceId(pub u32);

/// A half-open byte range in the decoded text of one source. It includes line numbers, because the text is not kept in memory.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Span {
    pub source: SourceId,
    /// The 1-based line of the first byte.
    pub line: u32,
    /// The line of the last byte, if known. For a field of an object, its first line.
    pub last: u32,
    pub start: u32,
    /// One past the last byte.
    pub end: u32,
}

impl Span {
    /// Whether it stands for the last lines of a log. Their offsets are not kept, so it has no bytes.
    #[doc(hidden)]
    pub const fn is_end_of_log(self) -> bool {
        self.start == self.end && self.end > 0
    }

    /// Whether another span begins on one of its lines.
    #[doc(hidden)]
    pub fn has_line(self, other: Self) -> bool {
        self.source == other.source && (self.line..=self.last).contains(&other.line)
    }

    /// The smallest span that covers both; `self` if they are in different sources.
    pub fn to(self, other: Self) -> Self {
        if self.source != other.source {
            return self;
        }
        let first = if other.start < self.start { other } else { self };
        Self { end: self.end.max(other.end), last: self.last.max(other.last), ..first }
    }
}

/// A value with the location it was read from.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Seen<T> {
    pub value: T,
    /// Where it was read.
    pub span: Span,
}

impl<T> Seen<T> {
    pub fn new(value: T, span: Span) -> Self {
        Self { value, span }
    }
}

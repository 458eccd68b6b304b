//! The source position of a value.

/// A byte range, and the line it begins on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Place {
    /// First byte.
    pub start: usize,
    /// One past the last byte.
    pub end: usize,
    /// Number of newlines before it, counted from where parsing began.
    pub line: usize,
}

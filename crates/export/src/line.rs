//! A quoted line of the user's text.

use porthole_base::span::Span;

/// The line at which a span begins.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// The input's name.
    pub source: String,
    /// 1-based.
    pub number: u32,
    /// The whole line, without its end.
    pub text: String,
}

/// Finds the line of a span.
pub type Quote<'a> = &'a dyn Fn(Span) -> Line;

impl From<(String, u32, String)> for Line {
    fn from((source, number, text): (String, u32, String)) -> Self {
        Self { source, number, text }
    }
}

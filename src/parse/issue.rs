//! A line that was not recognised.

pub(crate) mod damage;

use crate::base::i18n::Phrase;
use crate::base::span::Span;

/// What was expected at a line, and what to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Issue {
    /// The line.
    pub span: Span,
    /// In words.
    pub message: Phrase,
}

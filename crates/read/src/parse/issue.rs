//! A line that was not recognised.

pub mod damage;

use porthole_base::i18n::Phrase;
use porthole_base::span::Span;

/// A problem with a line: what was expected there, and what to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Issue {
    pub span: Span,
    pub message: Phrase,
}

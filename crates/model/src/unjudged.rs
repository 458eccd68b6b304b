//! Something that the user chose to give, and that no format reads.

use porthole_base::span::Span;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unjudged {
    pub kind: UnjudgedKind,
    /// Its first lines. They can hold anything, such as a password, so they are shown to the user and never shared.
    pub lines: Vec<Span>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum UnjudgedKind {
    /// The output of the program with this name.
    Output(String),
    /// Lines without a command, or below kubectl's own output.
    Text,
    /// A log in which no line is known to show a success.
    Log,
    /// A file that was skipped or could not be opened.
    File,
}
